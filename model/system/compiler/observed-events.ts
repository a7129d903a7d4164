/**
 * Derives the events that observers get from one step of a party: `got.TYPE`, `sent.TYPE`, `step.ROLE`, `context.ROLE`, `crash.ROLE` and
 * `restart.ROLE`. All events of a step travel as one *bundle*, which `eventsInBundle` takes apart. The search, the simulator and the check of logs share
 * this file, so they agree.
 */
import type { Chart } from '../../../model/system/chart.ts';
import { dataText } from '../../../model/system/data.ts';
import { type PartyEvent, type StateView, SystemRefused } from '../../../model/system/model.ts';

export interface ObservedStep {
  readonly party: string;
  readonly role: string;
  /** The message or event that the party has acted on. */
  readonly event?: PartyEvent | undefined;
  readonly restarts?: boolean;
  /** True if the step ends with a crash, or is one. */
  readonly crashes?: boolean;
  readonly before: Pick<StateView, 'name' | 'context'>;
  readonly after: Pick<StateView, 'name' | 'context'>;
  readonly sends: readonly { readonly to: string; readonly event: PartyEvent }[];
}

type Sends = ObservedStep['sends'];
type Batches = readonly ReadonlySet<PartyEvent>[];

const roleOf = (id: string): string => id.replace(/ \d+$/, '');

/** Groups the sends, so that each list has the copies that one action sends to one role. Those share their event object. */
function copiesIn(sends: Sends): readonly Sends[] {
  const lists: Sends[number][][] = [];
  for (const send of sends) {
    const last = lists.at(-1);
    const isCopy = last?.every(
      ({ to, event }) => event === send.event && to !== send.to && roleOf(to) === roleOf(send.to),
    );
    if (isCopy) last?.push(send);
    else lists.push([send]);
  }
  return lists;
}

/**
 * Bundles the events of a step that an observer with this chart handles, or returns undefined if there are none. The copies of a message to a role
 * form a Set, so that the bundle stays the same when symmetric parties change places. Throws `SystemRefused`.
 */
export function bundleOf(step: ObservedStep, observer: Chart): PartyEvent | undefined {
  const { party, role, event, before, after } = step;
  const ofMessage = (verb: string, message: PartyEvent, to: string): readonly PartyEvent[] => {
    const type = `${verb}.${message.type}`;
    if (message.type.startsWith('xstate.') || !observer.hasHandlerFor(type)) return [];
    if ('to' in message && message.to !== to)
      throw new SystemRefused(`${message.type} has a field \`to\`, in which an observer gets the receiver: rename it`);
    return [{ ...message, type, to }];
  };
  const ofParty = (kind: string, fields: object = {}): readonly PartyEvent[] =>
    observer.hasHandlerFor(`${kind}.${role}`) ? [{ type: `${kind}.${role}`, party, ...fields }] : [];
  const showsContext =
    observer.hasHandlerFor(`context.${role}`) && dataText(before.context) !== dataText(after.context);
  const cause = [step.restarts ? ofParty('restart') : [], event ? ofMessage('got', event, party) : []];
  const changes = [
    before.name === after.name ? [] : ofParty('step', { before: before.name, after: after.name }),
    showsContext ? ofParty('context', { before: { ...before.context }, after: { ...after.context } }) : [],
  ];
  const sent = copiesIn(step.sends).map((copies) => copies.flatMap((copy) => ofMessage('sent', copy.event, copy.to)));
  const all = step.crashes ? [...cause, ...sent, ofParty('crash'), ...changes] : [...cause, ...changes, ...sent];
  const shows: Batches = all.filter((batch) => batch.length > 0).map((batch) => new Set(batch));
  return shows.length === 0 ? undefined : { type: 'a step', shows };
}

/** Returns the types of the events that the steps of a role may cause, going by the charts of all roles. Some may be wildcards. */
export function eventTypesOf(role: string, charts: ReadonlyMap<string, Chart>): readonly string[] {
  const { sends, computedActionSources: computed, handlers } = charts.get(role) as Chart;
  const heardAnywhere = [...charts.values()].flatMap((chart) => [...chart.handlers.keys()]);
  const sent = [...sends.map(({ message }) => message), ...(computed.length > 0 ? heardAnywhere : [])];
  return [
    ...sent.map((type) => `sent.${type}`),
    ...[...handlers.keys()].map((type) => `got.${type}`),
    ...['step', 'context', 'crash', 'restart'].map((kind) => `${kind}.${role}`),
  ];
}

const numberOfReceiver = ({ to }: PartyEvent): number => Number(String(to).split(' ').at(-1));

export const eventsInBundle = ({ shows }: PartyEvent): readonly PartyEvent[] =>
  (shows as Batches).flatMap((batch) => [...batch].sort((a, b) => numberOfReceiver(a) - numberOfReceiver(b)));
