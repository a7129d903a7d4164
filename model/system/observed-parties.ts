/** Puts observers into a model. Each is one more party, which the others call at the end of a step that it has a handler for. */
import { nearestText } from '../nearest-name.ts';
import { Chart } from './chart.ts';
import type { SystemDefinition } from './definition.ts';
import { type Behaviour, type Party, type PartyOutput, type Reaction, type StateView, SystemRefused } from './model.ts';
import { bundled, eventsOfStep, eventTypesOf, type ObservedStep } from './observed-events.ts';
import { Observer } from './observer.ts';

export const chartsOf = ({ roles }: SystemDefinition): ReadonlyMap<string, Chart> =>
  new Map(Object.entries(roles).map(([role, { machine }]) => [role, new Chart(machine)]));

/** Throws `SystemRefused`. */
export const observersOf = ({ observers = {} }: SystemDefinition, keepsOrder: boolean): readonly Observer[] =>
  Object.entries(observers).map(([name, machine]) => new Observer(name, machine, keepsOrder));

export function refuseUnknownEvents(observer: Observer, definition: SystemDefinition): void {
  const { id, chart } = observer;
  const charts = chartsOf(definition);
  const coming = [...[...charts.keys()].flatMap((role) => eventTypesOf(role, charts)), ...chart.raises];
  const known = observer.handlersFor(coming);
  const mayBeRaised = (handler: string): boolean => chart.computed.some((source) => source.includes(handler));
  const unknown = [...chart.handlers.keys()].find((handler) => !known.includes(handler) && !mayBeRaised(handler));
  if (unknown === undefined) return;
  const meant = coming.find((type) => type.endsWith(`.${unknown}`));
  const advice = meant === undefined ? nearestText(unknown, coming) : `write "${meant}"`;
  throw new SystemRefused(`${id} handles "${unknown}", which no step causes: ${advice}`);
}

type Occasion = Pick<ObservedStep, 'event' | 'restarts' | 'crashes'>;

function observed({ id, role, behaviour }: Party, observers: readonly Observer[]): Behaviour {
  const inner = behaviour as Required<Behaviour>;
  const viewOf = (state: unknown, isDown = false): StateView => {
    const view = inner.view(state);
    return isDown ? view : (view.started?.() ?? view);
  };
  const told = (state: unknown, reaction: Reaction<unknown>, occasion: Occasion): Reaction<unknown> => {
    const step: ObservedStep = {
      ...occasion,
      party: id,
      role,
      before: viewOf(state, occasion.restarts),
      after: viewOf(reaction.state, occasion.crashes),
      sends: reaction.outputs.filter((output) => output.type === 'send'),
    };
    const calls = observers.flatMap(({ id: to, chart }): readonly PartyOutput[] => {
      const events = eventsOfStep(step, chart);
      return events.length === 0 ? [] : [{ type: 'send', to, event: bundled(events), isCall: true }];
    });
    const torn = reaction.torn?.map((each) => told(state, each, { ...occasion, crashes: true }));
    return { ...reaction, outputs: [...reaction.outputs, ...calls], ...(torn && { torn }) };
  };
  return {
    start: () => told(inner.start().state, inner.start(), {}),
    react: (state, event) => {
      const reaction = inner.react(state, event);
      return reaction && told(state, reaction, { event });
    },
    crash: (state) => told(state, inner.crash(state), { crashes: true }),
    restart: (state) => told(state, inner.restart(state), { restarts: true }),
    defers: (state, event) => inner.defers(state, event),
    key: (state) => inner.key(state),
    view: (state) => inner.view(state),
    renamed: (state, names) => inner.renamed(state, names),
    coverage: () => inner.coverage(),
  };
}

export function withObservers(parties: readonly Party[], observers: readonly Observer[]): readonly Party[] {
  if (observers.length === 0) return parties;
  return [
    ...parties.map((party) => ({ ...party, behaviour: observed(party, observers) })),
    ...observers.map((each): Party => ({ id: each.id, role: each.id, behaviour: each, isObserver: true })),
  ];
}
