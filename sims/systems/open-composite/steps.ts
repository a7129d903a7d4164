/**
 * Steps the XState chart of a built-in role, such as the child, for `party.ts` and `log-party.ts`. On the generic engine an event may carry any data,
 * so events are numbered as they come, and the chart's list of events (its `alphabet`) grows. Reactions are cached by those numbers.
 *
 * `dottedPathOfStateKey` turns the key of a state into its dotted name. `anyOf` lets `hasTag` and `matches` take several arguments. `computed` offers sample
 * steps to the check that a machine keeps no state outside its context.
 */

import { REFERENCE } from '../../../model/composite/draft.ts';
import { MACHINE_BUILDERS, type MachineKind } from '../../../model/composite/machines.ts';
import { ALLOWED_OBSERVATIONS } from '../../../model/composite/observable.ts';
import { checkOutput } from '../../../model/composite/output-checks.ts';
import { messageText } from '../../../model/composite/received-events.ts';
import { causeOf, isOutputAllowed } from '../../../model/machine/allowed-observations.ts';
import {
  type ChartReaction,
  type ChartState,
  type ChartStates,
  chartStatesOf,
} from '../../../model/machine/chart-states.ts';
import { hasHandlerForEvent } from '../../../model/machine/handlers.ts';
import type { ComputedMachine } from '../../../model/machine/hidden-state.ts';
import { type ChartStateConfig, statesWithPathsIn } from '../../../model/machine/redraw.ts';
import type { EventObject, RoleMachine } from '../../../model/machine/setup.ts';
import { dottedPathOfStateKey } from '../../../model/machine/statechart.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { BACK_TO_SENDER, type Output } from '../../../model/outputs.ts';
import { anyOf } from '../../../model/system/compiler/state-view.ts';
import { type PartyEvent, type StateView, SystemRefused } from '../../../model/system/model.ts';

/** For each machine, a copy whose alphabet has all events so far. Instances share it, so that they share its cached reactions. */
const grown = new WeakMap<RoleMachine, RoleMachine & { readonly alphabet: EventObject[] }>();

const taken = new WeakSet<object>();

/** Says whether a search or a run has taken this XState transition. A draft's charts are made anew whenever its file is read, which resets this. */
export const wasTaken = (transition: object): boolean => taken.has(transition);

/** A message that names its receiver has no observation of its own, so it gets this one. `state` is the receiver's state after it. */
export const observationOfAddressed = ({ type, from }: PartyEvent, state: string): ObservationBody => ({
  type: 'moved',
  event: `${type} from ${from}`,
  state,
  tags: [],
});

/** Returns the address of a message that a party sends in its reaction to `event`. */
export function receiverOf(party: string, to: string, event: PartyEvent): string {
  if (to !== BACK_TO_SENDER) return to;
  if (typeof event.from === 'string') return event.from;
  throw new SystemRefused(`${party} replies to ${event.type}, which has no sender: use send() or sendTo()`);
}

export class ChartStepper {
  readonly initial: ChartState;
  private readonly kind: MachineKind;
  private readonly role: RoleMachine & { readonly alphabet: EventObject[] };
  private readonly given: RoleMachine;
  private readonly builtInEvents: readonly EventObject[];
  private readonly chart: ChartStates;
  private readonly numbers: Map<string, number>;
  private readonly checked = new WeakSet<ChartReaction>();
  private readonly paths: readonly string[];
  private readonly tags: readonly string[];

  /** `role` is the chart to run, which a draft may have edited. `given` is the built-in chart under the same rules. */
  constructor(kind: MachineKind, role: RoleMachine, given: RoleMachine) {
    this.given = given;
    this.kind = kind;
    this.builtInEvents = MACHINE_BUILDERS[kind](REFERENCE.rules).alphabet;
    this.role = grown.get(role) ?? { ...role, alphabet: [...role.alphabet] };
    grown.set(role, this.role);
    this.chart = chartStatesOf(this.role);
    this.initial = this.chart.initial;
    this.numbers = new Map(this.role.alphabet.map((event, number) => [messageText(event), number]));
    const states = [...statesWithPathsIn(role.machine.config as ChartStateConfig)];
    this.paths = states.slice(1).map(([, path]) => path.join('.'));
    this.tags = states.flatMap(([{ tags = [] }]) => tags);
  }

  computed(): ComputedMachine {
    return this.chart.computed(this.given.machine);
  }

  handles(type: string): boolean {
    return hasHandlerForEvent(this.role.machine, type);
  }

  numberOf(event: EventObject): number {
    const key = messageText(event);
    return this.numbers.getOrInsertComputed(key, () => this.role.alphabet.push(event) - 1);
  }

  /** Returns null if the state ignores the event. */
  take(state: ChartState, event: EventObject): ChartReaction | null {
    const reaction = this.chart.reaction(state, this.numberOf(event));
    if (reaction === null || this.checked.has(reaction)) return reaction;
    this.checked.add(reaction);
    for (const transition of reaction.taken) taken.add(transition);
    for (const output of reaction.outputs) checkOutput(this.kind, event.type, output);
    return reaction;
  }

  /**
   * Returns a reaction's outputs without the observations that its event does not justify, so that an edited chart cannot just claim that something
   * has happened.
   */
  justifiedOutputs(outputs: readonly Output[], event: EventObject, isOrder = false): readonly Output[] {
    const cause = causeOf(event, this.builtInEvents, isOrder);
    return outputs.filter((output) => isOutputAllowed(output, cause, ALLOWED_OBSERVATIONS[this.kind]));
  }

  /**
   * Returns a function that describes what an event can still cause from a state on, if only the `possible` events come. The empty text means
   * nothing, and equal texts mean the same effects.
   */
  futureEffectsKey(possible: readonly EventObject[]): (state: ChartState, event: EventObject) => string {
    const numbers = [...new Set(possible.map((event) => this.numberOf(event)))];
    const closures = new Map<ChartState, readonly ChartState[]>();
    const effects = new Map<ChartReaction, number>();
    const texts = new Map<string, number>();
    const effectOf = (reaction: ChartReaction | null): number => {
      if (reaction === null) return 0;
      if (!effects.has(reaction)) {
        const text = JSON.stringify([reaction.target.key, reaction.outputs]);
        texts.set(text, texts.get(text) ?? texts.size + 1);
        effects.set(reaction, texts.get(text) as number);
      }
      return effects.get(reaction) as number;
    };
    const closure = (state: ChartState): readonly ChartState[] => {
      const found = new Set([state]);
      for (const each of found)
        for (const event of numbers) found.add(this.chart.reaction(each, event)?.target ?? each);
      return [...found];
    };
    return (state, event) => {
      if (!closures.has(state)) closures.set(state, closure(state));
      const number = this.numberOf(event);
      const column = (closures.get(state) ?? []).map((each) => effectOf(this.chart.reaction(each, number)));
      return column.some((effect) => effect !== 0) ? column.join() : '';
    };
  }

  /** Returns the state with this key of a table. */
  stateOfKey(key: string): Pick<ChartState, 'key' | 'snapshot' | 'tags'> {
    const [value, context] = JSON.parse(key);
    const snapshot = this.role.machine.resolveState({ value, context });
    return { key, snapshot, tags: snapshot.tags };
  }

  /** Returns what a property sees of the party. A tag, state or field that no chart of the role has would make a property constant, so reading one throws. */
  view(
    { key, snapshot, tags }: Pick<ChartState, 'key' | 'snapshot' | 'tags'>,
    isDown: boolean,
    others: readonly ChartStepper[] = [],
  ): StateView {
    const all = [this, ...others];
    const refuse = (what: string, name: string, known: readonly string[]): never => {
      throw new TypeError(`a ${this.kind} has no ${what} "${name}": ${nearestNameAdvice(name, known)}`);
    };
    const [allTags, paths] = [all.flatMap((each) => each.tags), all.flatMap((each) => each.paths)];
    const fields = all.flatMap((each) => Object.keys(each.initial.snapshot.context));
    return {
      name: dottedPathOfStateKey(key),
      value: snapshot.value,
      isDown,
      context: new Proxy(snapshot.context, {
        get: (context, field) =>
          typeof field === 'symbol' || field in context || field === 'toJSON' || fields.includes(field)
            ? context[field]
            : refuse('field of its context', field, fields),
      }),
      hasTag: anyOf('hasTag', (tag: string) => (allTags.includes(tag) ? tags.has(tag) : refuse('tag', tag, allTags))),
      matches: anyOf('matches', (value: unknown) => {
        const unknown = dottedPathOfStateKey(JSON.stringify([value]))
          .split(' and ')
          .find(
            (path) => !paths.some((each) => each === path || (typeof value !== 'string' && each.endsWith(`.${path}`))),
          );
        return unknown === undefined ? snapshot.matches(value as never) : refuse('state', unknown, paths);
      }),
    };
  }
}
