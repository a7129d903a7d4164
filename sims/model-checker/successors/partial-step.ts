/** The middle of a step: what has changed so far, and what is still to be done. */
import type { PropertySet } from '../../../properties/property-set.ts';
import type { Caller } from '../assembly.ts';
import type { Said, Side } from '../observer.ts';
import type { CompositePart, GlobalState, LocalState } from '../state/state.ts';

/** In the middle of a step. */
export interface PartialStep {
  readonly whole: GlobalState;
  /** The tuple of the child that the step is about; meaningless if there is none. */
  readonly tuple: LocalState;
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
  /** A fault has kept an answer of the log from its caller. A log that answers "unknown" by itself is no fault. */
  readonly isUnanswered: boolean;
}

/** In the order of their numbers. */
export const ROLES = ['head', 'leg', 'child', 'log', 'operator'] as const;
export type RoleName = (typeof ROLES)[number];

export const headOf = (side: Side): number => (side === 2 ? 1 : 0);
export const sideOfHead = (head: number): Side => (head === 0 ? 0 : 2);
export const callerOf = (side: Side): Caller => (side === 1 ? 'child' : side === 3 ? 'operator' : 'head');

/** Copies are written out member by member: one shape for all of them is several times faster than spreading. */
export const changed = (at: PartialStep, change: Partial<PartialStep>): PartialStep => ({
  whole: change.whole ?? at.whole,
  tuple: change.tuple ?? at.tuple,
  composite: change.composite ?? at.composite,
  program: change.program ?? at.program,
  when: change.when ?? at.when,
  exercised: change.exercised ?? at.exercised,
  violated: change.violated ?? at.violated,
  unjudged: change.unjudged ?? at.unjudged,
  violatedAt: change.violatedAt ?? at.violatedAt,
  said: change.said ?? at.said,
  took: change.took ?? at.took,
  isUnanswered: change.isUnanswered ?? at.isUnanswered,
});

const moved = (at: PartialStep, whole: GlobalState, tuple: LocalState): PartialStep => ({
  whole,
  tuple,
  composite: at.composite,
  program: at.program,
  when: at.when,
  exercised: at.exercised,
  violated: at.violated,
  unjudged: at.unjudged,
  violatedAt: at.violatedAt,
  said: at.said,
  took: at.took,
  isUnanswered: at.isUnanswered,
});

export const withTuple = (at: PartialStep, change: Partial<Omit<LocalState, 'kind'>>): PartialStep =>
  moved(at, at.whole, {
    kind: at.tuple.kind,
    legs: change.legs ?? at.tuple.legs,
    child: change.child ?? at.tuple.child,
    toChild: change.toChild ?? at.tuple.toChild,
    toLeg: change.toLeg ?? at.tuple.toLeg,
    timers: change.timers ?? at.tuple.timers,
    pending: change.pending ?? at.tuple.pending,
    down: change.down ?? at.tuple.down,
    revoked: change.revoked ?? at.tuple.revoked,
    memory: change.memory ?? at.tuple.memory,
  });

export const withWhole = (at: PartialStep, change: Partial<GlobalState>): PartialStep =>
  moved(
    at,
    {
      heads: change.heads ?? at.whole.heads,
      composites: change.composites ?? at.whole.composites,
      operator: change.operator ?? at.whole.operator,
      strays: change.strays ?? at.whole.strays,
      used: change.used ?? at.whole.used,
      logDown: change.logDown ?? at.whole.logDown,
    },
    at.tuple,
  );

/** The same step, now about another composite. */
export const about = (at: PartialStep, composite: number): PartialStep =>
  at.composite === composite ? at : changed(at, { composite });
export const partOf = ({ whole, composite }: PartialStep): CompositePart => {
  const part = whole.composites[composite];
  if (part === undefined) throw new RangeError(`no composite ${composite}`);
  return part;
};
export const withPart = (at: PartialStep, change: Partial<CompositePart>): PartialStep => {
  const part = partOf(at);
  const { log = part.log, revoked = part.revoked, memory = part.memory } = change;
  if (log === part.log && revoked === part.revoked && memory === part.memory) return at;
  return withWhole(at, { composites: at.whole.composites.with(at.composite, { log, revoked, memory }) });
};

/** Packs a fact, its composite and its sign into one number. */
export const conditionOf = (fact: number, composite: number, mustHold: boolean): number =>
  (composite * 32 + fact + 1) * (mustHold ? 1 : -1);

export const withLeg = (at: PartialStep, head: number, state: number): PartialStep =>
  withTuple(at, { legs: at.tuple.legs.with(head, state) });
export const withHead = (at: PartialStep, head: number, change: Partial<GlobalState['heads'][number]>): PartialStep => {
  const { heads } = at.whole;
  const part = heads[head];
  if (part === undefined) throw new RangeError(`no head ${head}`);
  const { state = part.state, timers = part.timers, pending = part.pending } = change;
  const { down = part.down, started = part.started } = change;
  const isSame = state === part.state && timers === part.timers && pending === part.pending;
  if (isSame && down === part.down && started === part.started) return at;
  return withWhole(at, { heads: heads.with(head, { state, timers, pending, down, started }) });
};
