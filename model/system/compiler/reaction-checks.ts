/**
 * Checks that only the state and the event decide a machine's reaction, since the engine computes each once and caches it. A sample of reactions is
 * computed again: plainly, with other values of the clock and chance (the *ambient* sources), with Sets and keys in other orders, and with the
 * machine's original objects. A dependence on order throws `OrderMatters`, upon which the model is rebuilt to keep orders. Any other throws
 * `SystemRefused`.
 */
import { type ClockOrRandom, clockOrRandomProblem, watchingClockAndRandom } from '../../../model/machine/ambient.ts';
import { dataText, NotData } from '../../../model/system/data.ts';
import { type BehaviourReaction, OrderMatters, type PartyOutput, SystemRefused } from '../../../model/system/model.ts';
import { IDENTITY_COMPARISON_TEXT } from './object-identity.ts';
import type { RoleWarnings } from './role-warnings.ts';

interface Keyed {
  readonly key: string;
}

/** The ways to compute one reaction. */
export interface Computation<State> {
  /** Describes the step for messages, as in `worker in idle {jobs: 0}, on JOB`. */
  where(): string;
  first(): BehaviourReaction<State> | undefined;
  /** Computes the reaction by XState alone, without the fast path. */
  again(): BehaviourReaction<State> | undefined;
  /** Returns in how many other orders the Sets and keys of the context and the event are tried. Call it after `first`. */
  orders(): number;
  /** `order` counts from 1. */
  reordered(order: number): BehaviourReaction<State> | undefined;
  /** Computes it with the objects that the machine itself has made, in place of copies. It is undefined if the context has no objects. */
  readonly withOriginals: (() => BehaviourReaction<State> | undefined) | undefined;
}

/** The first 100 reactions are repeated 8 times each, and after that every 64th is repeated once. */
const REPEATS = { first: 100, times: 8, thenEvery: 64 };
/** These reactions are computed again with the original objects. */
const IDENTITY_TESTS = { first: 2_000, thenEvery: 16 };
/** Of the reactions that read the clock or chance, these are tried with all other readings, and the rest with a few. */
const THOROUGH_TRIALS = { first: 50, thenEvery: 256 };

/** Equal reactions have equal texts. The order of messages counts only for one receiver. */
export function reactionText(reaction: BehaviourReaction<Keyed> | undefined): string {
  if (reaction === undefined) return '';
  const to = (output: PartyOutput): string =>
    output.type === 'send' ? output.to : 'timer' in output ? ` ${output.timer}` : '';
  const outputs = reaction.outputs.toSorted((a, b) => Number(to(a) > to(b)) - Number(to(a) < to(b)));
  const torn = reaction.torn?.map(reactionText).sort() ?? [];
  return `${reaction.state.key}${dataText(outputs)}${torn.join('\n')}`;
}

const onlyChangesState = (reaction: BehaviourReaction<Keyed> | undefined): boolean =>
  reaction?.outputs.length === 0 && reaction.torn === undefined;

/** Returns a test for equality with this reaction. It builds texts, which are slow, only for reactions that have outputs. */
function equalTo(
  reaction: BehaviourReaction<Keyed> | undefined,
): (other: BehaviourReaction<Keyed> | undefined) => boolean {
  let text: string | undefined;
  return (other) => {
    if (other === reaction) return true;
    if (onlyChangesState(reaction) && onlyChangesState(other)) return reaction?.state.key === other?.state.key;
    text ??= reactionText(reaction);
    return reactionText(other) === text;
  };
}

export class ReactionChecks {
  private readonly seen: RoleWarnings;
  private computed = 0;
  private trials = 0;

  constructor(seen: RoleWarnings) {
    this.seen = seen;
  }

  /** Returns the reaction if it passes the checks. An error names the state and the event. */
  checked<State extends Keyed>(computation: Computation<State>): BehaviourReaction<State> | undefined {
    const isEarly = ++this.computed <= REPEATS.first;
    const repeats = isEarly ? REPEATS.times : Number(this.computed % REPEATS.thenEvery === 0);
    const testsIdentity = this.computed <= IDENTITY_TESTS.first || this.computed % IDENTITY_TESTS.thenEvery === 0;
    const withOriginals = testsIdentity ? computation.withOriginals : undefined;
    let problem: string | undefined;
    try {
      const { value: reaction, read } = watchingClockAndRandom(computation.first);
      const orders = computation.orders();
      if (repeats + orders + read.length === 0 && withOriginals === undefined) return reaction;
      const isSame = equalTo(reaction);
      const differs = (times: number, again: (time: number) => BehaviourReaction<State> | undefined): boolean => {
        for (let time = 1; time <= times; time++) if (!isSame(again(time))) return true;
        return false;
      };
      problem = this.ambientProblem(read, () => !differs(1, computation.again));
      if (problem === undefined && differs(repeats, computation.again))
        problem = 'it does something else each time: leave out chance, the clock and variables outside the context';
      if (problem === undefined && !differs(orders, computation.reordered)) {
        if (withOriginals === undefined || !differs(1, withOriginals)) return reaction;
        /** The originals also keep their insertion order, so identity is blamed only if there are no other orders. */
        if (orders === 0) problem = IDENTITY_COMPARISON_TEXT;
      }
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      problem =
        error instanceof NotData
          ? `a context or message holds ${message}: use plain values, arrays, objects, Sets and Maps`
          : `it throws: ${message}`;
    }
    const where = computation.where();
    throw problem === undefined ? new OrderMatters(where) : new SystemRefused(`${where}: ${problem}`);
  }

  private ambientProblem(read: readonly ClockOrRandom[], isSame: () => boolean): string | undefined {
    if (read.length === 0) return undefined;
    for (const source of read) this.seen.ambientSources.add(source);
    const isThorough = ++this.trials <= THOROUGH_TRIALS.first || this.trials % THOROUGH_TRIALS.thenEvery === 0;
    return clockOrRandomProblem(read, isSame, !isThorough);
  }
}
