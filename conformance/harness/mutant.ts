/**
 * Mutants, for every role. A *reference* is a correct built-in program whose steps are methods. A mutant wraps some steps of
 * one instance from outside, before that instance starts, so the reference needs no flag and mutants compose.
 */
import { type Parsed, parsed, refused } from '../../model/input.ts';

export interface Mutant<Reference> {
  /** One sentence that says what the mutant does differently. */
  readonly does: string;
  /** True for a variant: an unusual design that keeps every clause, and that the suite must pass. */
  readonly isRight: boolean;
  /** Runs at every start. `memory` belongs to the target, so it outlasts restarts and cases. */
  apply(reference: Reference, memory: Map<string, unknown>): void;
}

export type Mutants<Reference, Name extends string = string> = Readonly<Record<Name, Mutant<Reference>>>;

export const mutant = <R>(does: string, apply: Mutant<R>['apply']): Mutant<R> => ({ does, isRight: false, apply });
export const variant = <R>(does: string, apply: Mutant<R>['apply']): Mutant<R> => ({ does, isRight: true, apply });

type Step = (...args: never[]) => unknown;
type StepName<Part> = { [K in keyof Part]: Part[K] extends Step ? K : never }[keyof Part];
type Around<S> = S extends (...args: infer A) => infer R ? (original: (...args: A) => R, ...args: A) => R : never;

/** Replaces one step of `part`. `around` gets the step as it was, then the arguments of the call. */
export function wrap<Part, Name extends StepName<Part>>(part: Part, name: Name, around: Around<Part[Name]>): void {
  const original = (part[name] as (...args: unknown[]) => unknown).bind(part);
  part[name] = ((...args: never[]) => around(original, ...args)) as Part[Name];
}

/** Returns a function that says how often it has been called with a key, for mutants that act only at the nth time. */
export function counter(): (key: string) => number {
  const counts = new Map<string, number>();
  return (key) => counts.set(key, (counts.get(key) ?? 0) + 1).get(key) ?? 0;
}

/** Returns a function that applies the named mutants to an instance, once each and in the order of the table: `A+B` is `B+A`. */
export function mutator<R, Name extends string>(
  table: Mutants<R, Name>,
  names: readonly NoInfer<Name>[],
): (reference: R) => R {
  const chosen = (Object.keys(table) as Name[]).filter((name) => names.includes(name));
  const memory = new Map<string, unknown>();
  return (reference) => {
    for (const name of chosen) table[name].apply(reference, memory);
    return reference;
  };
}

/** Checks the names that a user typed, and passes them to `create`. `owner` is for the message: "the built-in sink". */
export function withMutants<Name extends string, T>(
  table: Mutants<never, Name>,
  names: readonly string[],
  owner: string,
  create: (...names: NoInfer<Name>[]) => T,
): Parsed<T> {
  const unknown = names.find((name) => !Object.hasOwn(table, name));
  if (unknown === undefined) return parsed(create(...(names as Name[])));
  return refused('', `${owner} has no mutant "${unknown}"`, `it has: ${Object.keys(table).join(', ')}`);
}

/** A mutant as a role lists it. `name` is what follows `builtin:`. */
export interface MutantRow extends Pick<Mutant<never>, 'does' | 'isRight'> {
  readonly name: string;
}

export const mutantRows = (prefix: string, table: Mutants<never>): readonly MutantRow[] =>
  Object.entries(table).map(([name, { does, isRight }]) => ({ name: prefix + name, does, isRight }));
