/**
 * A `Walk` takes one schedule through a `Space` step by step, and collects its trace and its violations. A search keeps only states, so
 * counterexamples, replays and `finality explore` use a walk to get the steps in words. A step's lines reach the walk through the space's `listener`,
 * while `expand` takes that one step. The walk's methods overwrite the successor buffers of the space.
 */

import type { Observation } from '../../model/observation.ts';
import { isAddedMessage } from '../../model/observation.ts';
import type { PropertyId } from '../../properties/property.ts';
import { storedPhraseOf } from '../../properties/stored-words.ts';
import type { SavedStep } from '../model-checker/explorer/saved-path.ts';
import type { CachedClaim } from './conditions.ts';
import { withTimeInText } from './narration.ts';
import type { GenericSearch } from './search.ts';
import { CHANGED, CUT, type Space } from './space.ts';
import type { GenericStep } from './steps.ts';
import type { ReactionRow } from './tables.ts';
import type { ClockedStep } from './time/clocks.ts';

export interface PossibleStep {
  readonly step: GenericStep;
  readonly next: Int32Array;
  readonly changes: boolean;
}

/** Returns the steps that are possible in a state, in an order that is the same in every process. */
export function possibleStepsAt(space: Space, state: Int32Array): readonly PossibleStep[] {
  space.successorCount = 0;
  space.expand(state);
  const { successorCount: count, steps, results, states, width } = space;
  return Array.from({ length: count }, (_, each) => each)
    .filter((each) => results[each] !== CUT)
    .map((each) => ({
      step: steps[each] as GenericStep,
      next: states.slice(each * width, (each + 1) * width),
      changes: results[each] === CHANGED,
    }))
    .sort((a, b) => a.step.party - b.step.party || (a.step.name < b.step.name ? -1 : 1));
}

export class Walk {
  readonly space: Space;
  state: Int32Array;
  readonly trace: Observation[] = [];
  /** Each step's lines are those of the trace from index `from` up to, but without, `to`. The notes that a lasso adds belong to no step. */
  readonly steps: { readonly step: GenericStep; readonly from: number; readonly to: number }[] = [];
  /** The first violation of each property, in order, with its index in the trace. */
  readonly violations: { readonly property: PropertyId; readonly at: number }[] = [];
  /** The `leadsTo` claims whose first condition has held, and whose second has not since. */
  readonly dueClaims = new Set<CachedClaim>();
  /** For each message, the index of the line that sent it last. */
  private readonly sentAt = new Map<number, number>();
  /** The deliveries so far, each as its message and the line that sent it. A second delivery of the same pair is shown as a duplicate. */
  private readonly delivered = new Set<string>();
  private readonly clocked: ClockedStep[] = [];
  private row: ReactionRow | undefined;
  private cause = -1;

  constructor(space: Space) {
    this.space = space;
    this.state = this.recording(() => space.start().state, true);
    this.checkClaims();
  }

  take(step: GenericStep): void {
    const { space } = this;
    const { kind, what } = step.interruptedStep ?? step;
    const before = this.state[space.zoneIndex] as number;
    const isOfMessage = kind === 'deliver' || kind === 'repeat' || kind === 'lose';
    this.row = undefined;
    this.cause = isOfMessage ? (this.sentAt.get(what) ?? -1) : -1;
    const taken = { step, from: this.trace.length, to: this.trace.length };
    this.steps.push(taken);
    const delivery = `${step.what} ${this.cause}`;
    const stays =
      !space.isExact && space.compiled.model.network.order === 'none' && space.compiled.model.network.repeats;
    if (step.kind === 'deliver' && stays && this.delivered.has(delivery))
      this.add(space.compiled.narration.networkFault(step.what, 'repeated'));
    if (step.kind === 'deliver') this.delivered.add(delivery);
    this.state = this.recording(() => {
      space.successorCount = 0;
      space.expand(this.state, step);
      if (space.successorCount === 0) throw new RangeError(`"${step.name}" is not possible`);
      return space.states.slice(0, space.width);
    });
    taken.to = this.trace.length;
    this.clocked.push({ step, row: this.row, before, after: this.state[space.zoneIndex] as number });
    if (kind === 'late') this.violate(space.conditions.claims[what]?.propertyIndex as number);
    this.checkClaims();
  }

  /** Under the option `time`, returns the ms at which each of the first steps is taken. */
  times(steps = this.steps.length): readonly number[] | undefined {
    return this.space.clocks?.timesOf(this.clocked.slice(0, steps));
  }

  /** Returns the trace up to and including this line. Under `time`, each line gets the time of its step. */
  traceTo(last: number): readonly Observation[] {
    const lines = this.trace.slice(0, last + 1);
    const times = this.times(lines.at(-1)?.at);
    return times === undefined ? lines : lines.map((line) => withTimeInText(line, times[(line.at ?? 0) - 1] ?? 0));
  }

  /**
   * Takes the steps between these states of a search. With symmetry, each stored state is a renaming of the real one, so the swaps are undone.
   * Returns a function that turns a step from the last stored state into the real step.
   */
  follow({ space, visited }: GenericSearch, chain: readonly number[]): (step: GenericStep) => GenericStep {
    const { symmetry } = space;
    const swaps: number[] = [];
    let sorted: Int32Array = this.state.slice();
    symmetry?.sort(sorted, 0, swaps);
    const real = ({ step, next }: PossibleStep): GenericStep => {
      const state = next.slice();
      for (const swap of swaps.toReversed()) symmetry?.swap(state, 0, swap);
      const alike = possibleStepsAt(space, this.state).filter((each) => each.step.kind === step.kind);
      const same = alike.filter((each) => each.next.join() === state.join());
      const found = same.find((each) => each.step === step) ?? same[0];
      if (found === undefined) throw new RangeError(`no step is the renaming of "${step.name}"`);
      return found.step;
    };
    for (const number of chain.slice(1)) {
      const wanted = visited.state(number).join();
      const candidates = possibleStepsAt(space, sorted).map((possible) => {
        const [state, made]: [Int32Array, number[]] = [possible.next.slice(), []];
        symmetry?.sort(state, 0, made);
        return { possible, state, made };
      });
      const leading = candidates.filter(({ state }) => state.join() === wanted);
      const taken = leading.find(({ possible }) => !possible.step.isFault) ?? leading[0];
      if (taken === undefined) throw new RangeError(`no step leads to state ${number}`);
      this.take(real(taken.possible));
      swaps.push(...taken.made);
      sorted = taken.state;
    }
    return (step) => real(possibleStepsAt(space, sorted).find((each) => each.step === step) as PossibleStep);
  }

  /** Where a lost message just never arrives, adds a line of loss for each message that has not arrived, and does not arrive in these steps. */
  reportUndeliveredAsLost(steps: readonly GenericStep[]): void {
    const { losesWithoutStep: impliesLoss, nodes, compiled } = this.space;
    for (const party of impliesLoss ? nodes.all.keys() : [])
      for (const message of new Set(this.space.inboxOf(this.state, party).messages)) {
        this.cause = this.sentAt.get(message) ?? -1;
        const arrives = steps.some(({ kind, what }) => kind === 'deliver' && what === message);
        const { state } = nodes.at(party, this.state[party] as number);
        const waits = compiled.tables.defers(party, state, compiled.tables.messages.at(message).event);
        if (!arrives && !waits && !this.delivered.has(`${message} ${this.cause}`))
          this.add(compiled.narration.networkFault(message, 'lost'));
      }
  }

  note(text: string): void {
    this.cause = -1;
    this.add(this.space.compiled.narration.note(text));
  }

  /** Ends the trace with a line that says that a claim is violated. */
  endWithViolation(claim: CachedClaim, lead?: string): void {
    this.cause = -1;
    this.add(this.space.compiled.narration.violation(claim, this.space.partyStatesOf(this.state), lead));
    this.violate(claim.propertyIndex);
  }

  /** Ends the trace with the violation of a property that the model itself does not have. */
  endWith(property: PropertyId, text: string): void {
    this.cause = -1;
    this.add(this.space.compiled.narration.violationOf(property, text));
    this.violations.push({ property, at: this.trace.length - 1 });
  }

  /** Ends the trace as one in which nothing more happens, for the monitors. */
  end(): void {
    const line = this.space.compiled.endOfRunLine(this.space.partyStatesOf(this.state));
    if (line === undefined) return;
    this.add(line);
    for (const propertyIndex of this.space.verdictIfRunEnds(this.state)?.violated ?? []) this.violate(propertyIndex);
  }

  /** Returns the steps in the form that a failure file stores. */
  savedSteps(): readonly SavedStep[] {
    return this.steps.map(({ step, from, to }) => {
      const lines = this.trace.slice(from, to);
      const shows = lines
        .filter((each) => !isAddedMessage(each))
        .map((each) => `${each.role === 'engine' ? '' : `${each.party}: `}${storedPhraseOf(each)}`);
      return { step: step.name, child: null, shows: shows.join('; ').slice(0, 4_000) };
    });
  }

  /** Runs `work` while listening to the space, so that its lines and violations are recorded. */
  private recording(work: () => Int32Array, isStart = false): Int32Array {
    this.space.listener = {
      line: (line, effect) => {
        if (isStart) this.cause = -1;
        this.add(line);
        for (const propertyIndex of effect?.violated ?? []) this.violate(propertyIndex);
      },
      took: (row) => {
        this.row = row;
      },
      sent: (message) => void this.sentAt.set(message, this.cause),
    };
    try {
      return work();
    } finally {
      this.space.listener = undefined;
    }
  }

  private add(line: number): void {
    this.trace.push(this.space.compiled.narration.observation(line, this.trace.length, this.steps.length, this.cause));
    this.cause = this.trace.length - 1;
  }

  private checkClaims(): void {
    for (const claim of this.space.conditions.claims) {
      const partyStates = this.space.partyStatesOf(this.state);
      const isNew = !this.violations.some(({ property }) => property === claim.id);
      if (claim.kind === 'always' && isNew && !claim.holds.holds(partyStates)) this.endWithViolation(claim);
      if (claim.from?.holds(partyStates) === true) this.dueClaims.add(claim);
      if (this.dueClaims.has(claim) && claim.holds.holds(partyStates)) this.dueClaims.delete(claim);
    }
  }

  private violate(propertyIndex: number): void {
    const property = this.space.compiled.properties[propertyIndex]?.id as PropertyId;
    if (!this.violations.some((each) => each.property === property))
      this.violations.push({ property, at: this.trace.length - 1 });
  }
}
