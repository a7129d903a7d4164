/**
 * Checks the observers and the `always` properties of a system along one interleaving of its parties' logs. `verdicts.ts` makes one instance for each
 * order that it tries, calls `follow` once, and reads the public fields. A *claim* is a property. An *observer* is a machine that watches the steps,
 * must never reach the tag `violated`, and must always leave the tag `pending`.
 *
 * `bundleOf` packs the events of a step that an observer handles. A claim with `needsEvent` is exercised only if its observer gets an event. `within`
 * is the author's condition that bounds a search.
 */

import type { MachineState } from '../../../../model/system/compiler/machine-state.ts';
import { bundleOf, type ObservedStep } from '../../../../model/system/compiler/observed-events.ts';
import { type Observer, PENDING, VIOLATED } from '../../../../model/system/compiler/observer.ts';
import { notingReads } from '../../../../model/system/compiler/when-reads.ts';
import type { RoleDefinition, SystemDefinition } from '../../../../model/system/definition.ts';
import {
  type ModelProperty,
  type PartyCondition,
  type PartyView,
  type StateCondition,
  type StateView,
  SystemRefused,
} from '../../../../model/system/model.ts';
import { comparedText } from '../json-form.ts';
import type { HistoryEntry } from './histories.ts';
import { type LoggedGlobalState, LogMissing } from './logged-world.ts';

export interface ShownStep {
  readonly entry: HistoryEntry;
  readonly before: Pick<StateView, 'name' | 'context'>;
  /** The observers that the step has changed. */
  readonly observed: readonly {
    readonly observer: Observer;
    readonly before: MachineState;
    readonly after: MachineState;
  }[];
}

export interface OrderViolation {
  /** The last steps up to the violation. */
  readonly steps: readonly ShownStep[];
  /** True if the run had left the model's bounds (`within`, or an event's `when`) by then. A property may assume those bounds. */
  readonly isBeyondBounds: boolean;
}

interface Watch {
  state: MachineState;
  hasSeenEvent: boolean;
  hasBeenPending: boolean;
  /** The last steps that the observer has seen. */
  readonly recent: ShownStep[];
}

export const SHOWN_STEPS = 20;
/** Real data hardly ever repeats a state, so observers empty their caches of states after this many steps. */
const REMEMBERED_STEPS = 100;

function keep(recent: ShownStep[], step: ShownStep): void {
  if (recent.push(step) > SHOWN_STEPS) recent.shift();
}

export class JudgedOrder {
  /** These four are keyed by a claim's id. `violationsAtEnd` has the invariants that are still false in the last state, and `unjudged` has reasons. */
  readonly violations = new Map<string, OrderViolation>();
  readonly violationsAtEnd = new Map<string, OrderViolation>();
  readonly unjudged = new Map<string, string>();
  readonly exercised = new Set<string>();
  /** True if the `when` of some event has read another party, so that more than messages orders the steps. */
  readsOthers = false;
  /** True if an event, or the output of a promise, is none of those that its role lists. */
  hasUnlistedData = false;
  private readonly system: SystemDefinition;
  private readonly world: LoggedGlobalState;
  private readonly watches = new Map<Observer, Watch>();
  private readonly recent: ShownStep[] = [];
  private isBeyondBounds = false;

  constructor(system: SystemDefinition, world: LoggedGlobalState, observers: readonly Observer[]) {
    this.system = system;
    this.world = world;
    for (const each of observers)
      this.watches.set(each, { state: each.start().state, hasSeenEvent: false, hasBeenPending: false, recent: [] });
  }

  /** Takes the entries in this order. An observer that is pending at the end is among the violations; the caller decides whether that counts. */
  follow(entries: readonly HistoryEntry[], invariants: readonly ModelProperty[]): this {
    for (const [place, entry] of entries.entries()) {
      this.take(entry);
      if (entries[place + 1]?.kind !== 'start') this.checkInvariants(invariants);
      if (place % REMEMBERED_STEPS === 0) for (const observer of this.watches.keys()) observer.forgetStates();
    }
    const atEnd: OrderViolation = { steps: this.recent, isBeyondBounds: this.isBeyondBounds };
    for (const { id, holds } of invariants) {
      this.exercised.add(id);
      if (this.violations.has(id) && this.answerOf(holds) === false) this.violationsAtEnd.set(id, atEnd);
    }
    for (const [observer, watch] of this.watches) for (const claim of observer.claims) this.conclude(claim, watch);
    return this;
  }

  private take(entry: HistoryEntry): void {
    const { history, kind, event, isIgnored, sends } = entry;
    const { id: party, role } = history.seat;
    const earlier = this.world.viewOf(party);
    if (kind === 'event' && !isIgnored) this.checkWhen(entry, earlier);
    if (kind === 'promise') this.noteOutput(entry);
    this.world.take(entry);
    const after = this.world.viewOf(party);
    const before = kind === 'start' ? after : earlier;
    if (isIgnored) return;
    const step = { party, role, event, before, after, sends, crashes: kind === 'crash', restarts: kind === 'restart' };
    const shown = { entry, before, observed: [] };
    if (kind !== 'start' || sends.length > 0) keep(this.recent, shown);
    for (const [observer, watch] of this.watches) this.notifyObserver(observer, watch, step, shown);
  }

  private notifyObserver(observer: Observer, watch: Watch, step: ObservedStep, shown: ShownStep): void {
    const before = watch.state;
    if (before.snapshot.tags.has(VIOLATED)) return;
    try {
      const bundle = bundleOf(step, observer.chart);
      if (bundle === undefined) return;
      const after = observer.react(before, bundle)?.state;
      watch.state = after ?? before;
      watch.hasSeenEvent = true;
      watch.hasBeenPending ||= before.snapshot.tags.has(PENDING);
      keep(watch.recent, { ...shown, observed: after === undefined ? [] : [{ observer, before, after }] });
    } catch (error) {
      if (!(error instanceof SystemRefused)) throw error;
      for (const { id } of observer.claims) this.unjudged.set(id, error.message);
      this.watches.delete(observer);
    }
  }

  private conclude(
    { id, kind, needsEvent }: ModelProperty,
    { state, recent, hasSeenEvent, hasBeenPending }: Watch,
  ): void {
    const isOfSafety = kind === 'always';
    const { tags } = state.snapshot;
    if (isOfSafety ? hasSeenEvent || needsEvent !== true : hasBeenPending) this.exercised.add(id);
    if (!isOfSafety && tags.has(VIOLATED)) this.unjudged.set(id, 'its observer has stopped at a violation');
    else if (tags.has(isOfSafety ? VIOLATED : PENDING))
      this.violations.set(id, { steps: recent, isBeyondBounds: false });
  }

  /** Evaluates the `when` of a logged event. A role lists an event either plainly, or as `{ event, when }`. */
  private checkWhen({ history: { seat }, event }: HistoryEntry, self: PartyView): void {
    const { spontaneous = [], faults = [] } = this.system.roles[seat.role] as RoleDefinition;
    const noteRead = (): void => {
      this.readsOthers = true;
    };
    const ofType = [...spontaneous, ...faults].filter(
      (each) => (Object(each).type ?? Object(each).event.type) === event?.type,
    );
    const exact = ofType.filter((each) => comparedText('type' in each ? each : each.event) === comparedText(event));
    this.hasUnlistedData ||= exact.length === 0;
    const answers = (exact.length > 0 ? exact : ofType).map((each) => {
      if ('type' in each) return true;
      const when = notingReads(each.when as unknown as PartyCondition, seat.role, noteRead);
      return this.answerOf((world) => when(world, { ...self, index: seat.index }));
    });
    this.isBeyondBounds ||= answers.length > 0 && answers.every((answer) => answer === false);
  }

  private noteOutput({ history: { seat }, event }: HistoryEntry): void {
    const listed = Object.values(this.system.roles[seat.role]?.invokes ?? {}).flatMap(({ outputs = [] }) => outputs);
    if (event?.output === undefined || listed.length === 0) return;
    this.hasUnlistedData ||= !listed.map(comparedText).includes(comparedText(event.output));
  }

  private checkInvariants(invariants: readonly ModelProperty[]): void {
    const within = this.system.within as StateCondition | undefined;
    this.isBeyondBounds ||= within !== undefined && this.answerOf(within) === false;
    for (const { id, holds } of invariants) {
      const answer = this.violations.has(id) || this.answerOf(holds);
      if (answer === false) this.violations.set(id, { steps: [...this.recent], isBeyondBounds: this.isBeyondBounds });
      if (typeof answer === 'string' && !this.unjudged.has(id)) this.unjudged.set(id, answer);
    }
  }

  /** Evaluates a condition on the current states. A string says why it has no answer. */
  private answerOf(condition: StateCondition): boolean | string {
    try {
      const answer: unknown = condition(this.world.world);
      return typeof answer === 'boolean' ? answer : `it returns ${String(answer)}, and not true or false`;
    } catch (error) {
      return error instanceof LogMissing ? error.message : `it throws: ${Object(error).message ?? String(error)}`;
    }
  }
}
