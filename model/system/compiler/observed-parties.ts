/**
 * Adds a system's observers to its model. An observer is a machine that only watches. It becomes one more party, which the others call at the end of
 * each step that it has a handler for. This file also refuses an observer's handler that no step can trigger. A chart's `computed` lists the source
 * of actions whose sends are not known beforehand.
 *
 * `got.TYPE` tells an observer that a party has acted on an event, and `sent.TYPE` that it has sent one. A send with `isCall` arrives within the same
 * step.
 */
import { handlerMatchesEvent } from '../../../model/machine/handlers.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { Chart, RESTART, transitionsOf } from '../../../model/system/chart.ts';
import type { SystemDefinition } from '../../../model/system/definition.ts';
import {
  type Behaviour,
  type BehaviourReaction,
  type ModelledParty,
  type PartyOutput,
  type StateView,
  SystemRefused,
} from '../../../model/system/model.ts';
import { bundleOf, eventTypesOf, type ObservedStep } from './observed-events.ts';
import { Observer } from './observer.ts';

export const chartsOf = ({ roles }: SystemDefinition): ReadonlyMap<string, Chart> =>
  new Map(Object.entries(roles).map(([role, { machine }]) => [role, new Chart(machine)]));

/** Throws `SystemRefused` for a machine that is unfit to be an observer. */
export const observersOf = ({ observers = {}, roles }: SystemDefinition, keepsOrder: boolean): readonly Observer[] =>
  Object.entries(observers).map(([name, machine]) => new Observer(name, machine, roles, keepsOrder));

/** Returns why no step reports `got.TYPE`, although some role has a handler for it, or undefined if one may. */
function whyNeverGot(type: string, { roles }: SystemDefinition, charts: readonly Chart[]): string | undefined {
  const transitions = charts.flatMap(({ nodes }) => nodes.flatMap(transitionsOf));
  const handling = transitions.filter(
    ({ eventType }) => handlerMatchesEvent(eventType, type) || handlerMatchesEvent(type, eventType),
  );
  if (handling.every(({ target, actions }) => target === undefined && actions.length === 0))
    return `every handler ignores ${type}, so watch "sent.${type}"`;
  const listed = Object.values(roles).flatMap(({ spontaneous = [], faults = [] }) => [...spontaneous, ...faults]);
  const arriving = [
    ...listed.map((each) => ('type' in each ? each.type : each.event.type)),
    ...charts.flatMap(({ sends, delayedRaises }) => [...sends.map(({ message }) => message), ...delayedRaises]),
  ];
  if (arriving.includes(type)) return undefined;
  if (type === RESTART) return 'write "restart.ROLE"';
  const isRaised = charts.some(({ raises }) => raises.includes(type));
  const mayBeSent = charts.some(({ computedActionSources: computed }) => computed.length > 0);
  return isRaised && !mayBeSent
    ? `${type} is only raised inside a step, so watch the state or context that it changes`
    : undefined;
}

export function refuseUnknownEvents(observer: Observer, definition: SystemDefinition): void {
  const { id, chart } = observer;
  const charts = chartsOf(definition);
  const coming = [...[...charts.keys()].flatMap((role) => eventTypesOf(role, charts)), ...chart.raises];
  const known = observer.handlersFor(coming);
  const mayBeRaised = (handler: string): boolean =>
    chart.computedActionSources.some((source) => source.includes(handler));
  const problemOf = (handler: string): string | undefined => {
    if (known.includes(handler))
      return handler.startsWith('got.')
        ? whyNeverGot(handler.slice('got.'.length), definition, [...charts.values()])
        : undefined;
    if (mayBeRaised(handler)) return undefined;
    const meant = coming.find((type) => type.endsWith(`.${handler}`));
    return meant === undefined ? nearestNameAdvice(handler, coming) : `write "${meant}"`;
  };
  for (const handler of chart.handlers.keys()) {
    const problem = problemOf(handler);
    if (problem !== undefined) throw new SystemRefused(`${id} handles "${handler}", which no step causes: ${problem}`);
  }
}

type Occasion = Pick<ObservedStep, 'event' | 'restarts' | 'crashes'>;

/** Wraps a party's behaviour, so that each reaction ends with calls to the observers. That includes the remainders (`torn`) of a step with a crash inside. */
function observed({ id, role, behaviour }: ModelledParty, observers: readonly Observer[]): Behaviour {
  const inner = behaviour as Required<Behaviour>;
  const viewOf = (state: unknown, isDown = false): StateView => {
    const view = inner.view(state);
    return isDown ? view : (view.started?.() ?? view);
  };
  const withObserverCalls = (
    state: unknown,
    reaction: BehaviourReaction<unknown>,
    occasion: Occasion,
  ): BehaviourReaction<unknown> => {
    const step: ObservedStep = {
      ...occasion,
      party: id,
      role,
      before: viewOf(state, occasion.restarts),
      after: viewOf(reaction.state, occasion.crashes),
      sends: reaction.outputs.filter((output) => output.type === 'send'),
    };
    const calls = observers.flatMap(({ id: to, chart }): readonly PartyOutput[] => {
      const event = bundleOf(step, chart);
      return event === undefined ? [] : [{ type: 'send', to, event, isCall: true }];
    });
    const torn = reaction.torn?.map((each) => withObserverCalls(state, each, { ...occasion, crashes: true }));
    return { ...reaction, outputs: [...reaction.outputs, ...calls], ...(torn && { torn }) };
  };
  return {
    start: () => withObserverCalls(inner.start().state, inner.start(), {}),
    react: (state, event) => {
      const reaction = inner.react(state, event);
      return reaction && withObserverCalls(state, reaction, { event });
    },
    crash: (state) => withObserverCalls(state, inner.crash(state), { crashes: true }),
    restart: (state) => withObserverCalls(state, inner.restart(state), { restarts: true }),
    defers: (state, event) => inner.defers(state, event),
    key: (state) => inner.key(state),
    view: (state) => inner.view(state),
    renamed: (state, names) => inner.renamed(state, names),
    coverage: () => inner.coverage(),
  };
}

export function withObservers(
  parties: readonly ModelledParty[],
  observers: readonly Observer[],
): readonly ModelledParty[] {
  if (observers.length === 0) return parties;
  return [
    ...parties.map((party) => ({ ...party, behaviour: observed(party, observers) })),
    ...observers.map((each): ModelledParty => ({ id: each.id, role: each.id, behaviour: each, isObserver: true })),
  ];
}
