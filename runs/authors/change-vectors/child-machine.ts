/**
 * Reads the child of a draft as one transition table, so that the search for vectors can run it and compare it with the other draft's child. The draft may be
 * built in, a file that edits the charts, or a file that adds roles.
 *
 * A machine's *alphabet* is the list of events that it receives. The child's responses are the events of a leg. The output `arm` starts a timer, and `observe`
 * reports to the monitors.
 */

import { CHILD_ALPHABET } from '../../../model/composite/child-events.ts';
import { LEG_ALPHABET } from '../../../model/composite/coordinator-leg.ts';
import { effectiveOutputs } from '../../../model/composite/crash.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { chartOf } from '../../../model/composite/generic-part.ts';
import { machineOf } from '../../../model/composite/machines.ts';
import { legEventOfMessage } from '../../../model/composite/received-events.ts';
import { withoutRetryFlag } from '../../../model/composite/retries.ts';
import { eventsHandledBy } from '../../../model/machine/handlers.ts';
import { type EventObject, eventKey } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { BACK_TO_SENDER, type Output } from '../../../model/outputs.ts';
import type { ChangeVector } from '../../../properties/results/result.ts';

export type Position = ChangeVector['position'];

/** The TTL of the promise in every vector. */
export const TTL_MS = 10_000;

const CHART_AT = { any: 'child', first: 'firstChild', middle: 'child', last: 'lastChild' } as const;

const EVENTS_ON_THE_WIRE: ReadonlySet<string> = new Set(CHILD_ALPHABET.map(eventKey));
const RESPONSES_ON_THE_WIRE: ReadonlySet<string> = new Set(LEG_ALPHABET.map(eventKey));

/** What a child does in one state on one event. */
export interface ChildReaction {
  readonly next: number;
  readonly outputs: readonly Output[];
}

/** The positions at which the drafts may have different children. */
export function positionsIn(drafts: readonly Draft[]): readonly Position[] {
  const hasChart = (name: 'firstChild' | 'lastChild'): boolean =>
    drafts.some(({ written, open }) => written?.starts?.[name] !== undefined || open?.charts[name] !== undefined);
  const special = (['first', 'last'] as const).filter((position) => hasChart(CHART_AT[position]));
  return special.length === 0 ? ['any'] : ['middle', ...special];
}

/** The name of the message that this output sends, if the adapter contract has no such message. */
export function missingMessageOf(output: Output): string | undefined {
  if (output.type !== 'send') return undefined;
  const name = eventKey(legEventOfMessage(output.message));
  if (output.to !== undefined && output.to !== BACK_TO_SENDER) return `${name} to ${output.to}`;
  return RESPONSES_ON_THE_WIRE.has(name) ? undefined : name;
}

/**
 * Builds the table for a draft with added roles, which has only charts. `heard` lists the events that the file adds to the child. They are left out of the
 * table, since no step of a script can send them.
 */
function tableOfChart(draft: Draft, position: Position): { table: MachineTable; heard: readonly EventObject[] } {
  const chart = chartOf(draft, CHART_AT[position]);
  const isBuiltIn = (type: string): boolean => CHILD_ALPHABET.some((event) => event.type === type);
  const added = eventsHandledBy(chart.machine)
    .filter((type) => !isBuiltIn(type) && !type.includes('*') && !type.startsWith('xstate.'))
    .map((type) => ({ type }));
  const timers = Object.keys(draft.written?.timers ?? {}).map((name) => ({ type: `TIMER.${name}` }));
  return { table: new MachineTable({ ...chart, alphabet: [...CHILD_ALPHABET, ...timers] }), heard: added };
}

/** The constructor visits every reachable state of the child. It throws `MachineRefused` if there are endlessly many. */
export class ChildMachine {
  readonly initial: number;
  /** The length in ms of each timer that follows the clock: the reservation timer, and those that the draft adds to the child. */
  readonly timerLengths = new Map([['reservation', TTL_MS]]);
  /** The timers that the child resumes. Their deadlines matter even while they are stopped. */
  readonly resumedTimers = new Set<string>();
  /** The messages that the child sends or receives, and that the adapter contract lacks. */
  readonly missingMessages = new Set<string>();
  /** By the value of a state, then by its context: the number of every state that the child can reach. */
  private readonly states = new Map<string, Map<string, number>>();
  private readonly valuesAndContexts: (readonly [string, string])[] = [];
  private readonly table: MachineTable;
  private readonly eventKeys: ReadonlySet<string>;

  constructor(draft: Draft, position: Position) {
    // `written` is what a draft file adds. Such a file `isOpen` if it has roles, and its `starts` has the initial
    // states of a first or last child with a machine of its own.
    const chart = CHART_AT[position];
    const ofChart = draft.written?.isOpen === true ? tableOfChart(draft, position) : undefined;
    this.table = ofChart?.table ?? new MachineTable(machineOf(draft, 'child'));
    this.eventKeys = new Set(this.table.events.map(eventKey));
    this.initial = ofChart !== undefined || chart === 'child' ? 0 : (draft.written?.starts?.[chart] ?? 0);
    for (const event of ofChart?.heard ?? this.table.events) {
      const name = eventKey(withoutRetryFlag(event));
      if (!EVENTS_ON_THE_WIRE.has(name) && !name.startsWith('TIMER.')) this.missingMessages.add(name);
    }
    const reached = new Set([this.initial]);
    for (const state of reached) {
      const [value, context] = this.valueAndContextOf(state);
      this.states.set(value, (this.states.get(value) ?? new Map<string, number>()).set(context, state));
      for (const event of this.table.events) {
        const { next, outputs } = this.reaction(state, event);
        reached.add(next);
        for (const output of outputs) this.note(output, draft);
      }
    }
  }

  reaction(state: number, event: EventObject): ChildReaction {
    const row = this.table.row(state, this.table.event(event));
    const outputs = effectiveOutputs(event.type, this.table.outputs[row] ?? []);
    return { next: this.table.next[row] as number, outputs };
  }

  isInHold(state: number): boolean {
    return this.table.tags[state]?.has('in_hold') === true;
  }

  /** Whether both children have the same states, and react alike in each of them. */
  isLike(other: ChildMachine): boolean {
    const reactsAlike = (one: ChildMachine, another: ChildMachine): boolean =>
      [...one.states.values()]
        .flatMap((byContext) => [...byContext.values()])
        .every((state) => one.table.events.every((event) => one.reactsUnlike(another, state, event) === false));
    return reactsAlike(this, other) && reactsAlike(other, this);
  }

  /**
   * Whether the other child reacts differently to the event. Undefined if it has no such state. If it has the state only with other
   * contexts, as when a draft adds a field, one context in which it reacts alike is enough.
   */
  reactsUnlike(other: ChildMachine, state: number, event: EventObject): boolean | undefined {
    const [value, context] = this.valueAndContextOf(state);
    const byContext = other.states.get(value);
    if (byContext === undefined) return undefined;
    const sameState = byContext.get(context);
    const own = this.reactionText(state, event, sameState !== undefined);
    const alike = sameState === undefined ? [...byContext.values()] : [sameState];
    return !alike.some((each) => other.reactionText(each, event, sameState !== undefined) === own);
  }

  /** All reactions that an author has written as one transition have one name. Only the two decisions are kept apart. */
  transitionName(state: number, event: EventObject): string {
    const [value] = this.valueAndContextOf(state);
    return `${value} on ${event.type}${'value' in event ? ` ${event.value}` : ''}`;
  }

  /** The key of a state is a JSON list that begins with XState's state value and context. */
  private valueAndContextOf(state: number): readonly [value: string, context: string] {
    const known = this.valuesAndContexts[state];
    if (known !== undefined) return known;
    const [value, context]: readonly unknown[] = JSON.parse(this.table.keys[state] as string);
    const texts = [JSON.stringify(value), JSON.stringify(context)] as const;
    this.valuesAndContexts[state] = texts;
    return texts;
  }

  /** A timer's length counts as a part of the reaction to that timer. The details of an observation do not count. */
  private reactionText(state: number, event: EventObject, withContext: boolean): string {
    const isKnown = this.eventKeys.has(eventKey(event));
    const { next, outputs } = isKnown ? this.reaction(state, event) : { next: state, outputs: [] };
    const [value, context] = this.valueAndContextOf(next);
    const shown = outputs.map((output) => (output.type === 'observe' ? output.observation.type : output));
    const hasEffect = next !== state || outputs.length > 0;
    const length = hasEffect ? this.timerLengths.get(event.type.replace(/^TIMER\./, '')) : undefined;
    return JSON.stringify([value, withContext && context, shown, length]);
  }

  /** Records the missing message or the timer that an output reveals. */
  private note(output: Output, draft: Draft): void {
    const missing = missingMessageOf(output);
    if (missing !== undefined) this.missingMessages.add(missing);
    if (output.type !== 'arm') return;
    if (output.mode === 'resume') this.resumedTimers.add(output.timer);
    const length = draft.written?.timers?.[output.timer];
    if (length === undefined) return;
    const ms = typeof length === 'number' ? length : Math.max(1, Math.round(length.ttls * TTL_MS));
    this.timerLengths.set(output.timer, ms);
  }
}
