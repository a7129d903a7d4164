/** What observers are told of one step of a party. The search, the simulator and the check of logs share this. */
import type { Chart } from './chart.ts';
import { dataText } from './data.ts';
import { type PartyEvent, type StateView, SystemRefused } from './model.ts';

export interface ObservedStep {
  readonly party: string;
  readonly role: string;
  /** The message or event that it has acted on. */
  readonly event?: PartyEvent | undefined;
  readonly restarts?: boolean;
  /** It ends with a crash, or is one. */
  readonly crashes?: boolean;
  readonly before: Pick<StateView, 'name' | 'context'>;
  readonly after: Pick<StateView, 'name' | 'context'>;
  readonly sends: readonly { readonly to: string; readonly event: PartyEvent }[];
}

/** The events of a step that an observer with this chart handles, in their order. Throws `SystemRefused`. */
export function eventsOfStep(step: ObservedStep, observer: Chart): readonly PartyEvent[] {
  const { party, role, event, before, after } = step;
  const ofMessage = (verb: string, message: PartyEvent, to: string): readonly PartyEvent[] => {
    const type = `${verb}.${message.type}`;
    if (message.type.startsWith('xstate.') || !observer.hears(type)) return [];
    if ('to' in message && message.to !== to)
      throw new SystemRefused(`${message.type} has a field \`to\`, in which an observer gets the receiver: rename it`);
    return [{ ...message, type, to }];
  };
  const ofParty = (kind: string, fields: object = {}): readonly PartyEvent[] =>
    observer.hears(`${kind}.${role}`) ? [{ type: `${kind}.${role}`, party, ...fields }] : [];
  const showsContext = observer.hears(`context.${role}`) && dataText(before.context) !== dataText(after.context);
  const cause = [...(step.restarts ? ofParty('restart') : []), ...(event ? ofMessage('got', event, party) : [])];
  const changes = [
    ...(before.name === after.name ? [] : ofParty('step', { before: before.name, after: after.name })),
    ...(showsContext ? ofParty('context', { before: { ...before.context }, after: { ...after.context } }) : []),
  ];
  const sent = step.sends.flatMap(({ to, event: message }) => ofMessage('sent', message, to));
  return step.crashes ? [...cause, ...sent, ...ofParty('crash'), ...changes] : [...cause, ...changes, ...sent];
}

/** The types of the events that the steps of a role may cause, going by the charts of all roles. Some may be wildcards. */
export function eventTypesOf(role: string, charts: ReadonlyMap<string, Chart>): readonly string[] {
  const { sends, computed, handlers } = charts.get(role) as Chart;
  const heardAnywhere = [...charts.values()].flatMap((chart) => [...chart.handlers.keys()]);
  const sent = [...sends.map(({ message }) => message), ...(computed.length > 0 ? heardAnywhere : [])];
  return [
    ...sent.map((type) => `sent.${type}`),
    ...[...handlers.keys()].map((type) => `got.${type}`),
    ...['step', 'context', 'crash', 'restart'].map((kind) => `${kind}.${role}`),
  ];
}

type Batches = readonly ReadonlySet<PartyEvent>[];

/**
 * The events of a step as one event. The copies of a message to several parties form a Set, so that it stays the same event when
 * symmetric parties change places.
 */
export function bundled(events: readonly PartyEvent[]): PartyEvent {
  const batches: PartyEvent[][] = [];
  for (const event of events) {
    const last = batches.at(-1);
    if (last?.every(({ type, to }) => type === event.type && to !== event.to)) last.push(event);
    else batches.push([event]);
  }
  return { type: 'a step', shows: batches.map((batch) => new Set(batch)) satisfies Batches };
}

export const unbundled = ({ shows }: PartyEvent): readonly PartyEvent[] =>
  (shows as Batches).flatMap((batch) => [...batch].sort((a, b) => (String(a.to) < String(b.to) ? -1 : 1)));
