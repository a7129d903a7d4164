/** The middle of a step: what has changed so far, and what is still to be done. */
import type { PropertySet } from '../../properties/property-set.ts';
import type { Caller } from './assembly.ts';
import type { Said, Side } from './observer.ts';
import type { CompositePart, Tuple, Whole } from './parties.ts';

/** In the middle of a step. */
export interface At {
  readonly whole: Whole;
  /** The tuple of the child that the step is about; meaningless if there is none. */
  readonly tuple: Tuple;
  /** The composite of the current event. */
  readonly composite: number;
  /** What must wait until the legs have carried out an order: further orders, or observations as `-1 - letter`. */
  readonly program: readonly number[];
  /** A fact of the composite that must hold, or must not hold, before the step, as given by `conditionOf`; 0: none. */
  readonly when: number;
  readonly exercised: PropertySet;
  readonly violated: PropertySet;
  readonly unjudged: PropertySet;
  /** Registry steps up to the end of the first violation. */
  readonly violatedAt: number;
  readonly said: readonly Said[];
  /** Rows of the machines' tables that the step used, as `ROLES.length * row + role`. */
  readonly took: readonly number[];
}

/** In the order of their numbers. */
export const ROLES = ['head', 'leg', 'child', 'log', 'operator'] as const;
export type RoleName = (typeof ROLES)[number];

export const headOf = (side: Side): number => (side === 2 ? 1 : 0);
export const sideOfHead = (head: number): Side => (head === 0 ? 0 : 2);
export const callerOf = (side: Side): Caller => (side === 1 ? 'child' : side === 3 ? 'operator' : 'head');

export const withTuple = (at: At, change: Partial<Tuple>): At => ({ ...at, tuple: { ...at.tuple, ...change } });
export const withWhole = (at: At, change: Partial<Whole>): At => ({ ...at, whole: { ...at.whole, ...change } });
/** The same step, now about another composite. */
export const about = (at: At, composite: number): At => (at.composite === composite ? at : { ...at, composite });
export const partOf = ({ whole, composite }: At): CompositePart => {
  const part = whole.composites[composite];
  if (part === undefined) throw new RangeError(`no composite ${composite}`);
  return part;
};
export const withPart = (at: At, change: Partial<CompositePart>): At =>
  withWhole(at, { composites: at.whole.composites.with(at.composite, { ...partOf(at), ...change }) });

/** Packs a fact, its composite and its sign into one number. */
export const conditionOf = (fact: number, composite: number, mustHold: boolean): number =>
  (composite * 32 + fact + 1) * (mustHold ? 1 : -1);

export const withLeg = (at: At, head: number, state: number): At =>
  withTuple(at, { legs: at.tuple.legs.with(head, state) });
export const withHead = (at: At, head: number, change: Partial<Whole['heads'][number]>): At => {
  const { heads } = at.whole;
  const part = heads[head];
  if (part === undefined) throw new RangeError(`no head ${head}`);
  return withWhole(at, { heads: heads.with(head, { ...part, ...change }) });
};
