/** What the actions of a machine mean to the engine: `after` and a delayed `raise` are timers, and `send` emits messages. */
import type { Chart } from './chart.ts';
import { dataText, eventText, sealed } from './data.ts';
import type { Sending } from './messages.ts';
import type { PartyOutput } from './model.ts';
import { ABANDONED, ASSIGNED, INVOKED, type Played } from './played-machine.ts';
import type { Sightings } from './sightings.ts';

export interface MachineParty {
  readonly id: string;
  readonly chart: Chart;
  readonly seen: Sightings;
  readonly input: unknown;
  readonly durable: true | readonly string[];
  /** What the role says of a crash inside a step. True if it cannot crash. */
  readonly atomic: boolean | undefined;
  readonly waits: boolean;
  /** Sets, Maps and keys keep the order in which they were filled. */
  readonly keepsOrder: boolean;
  /** The ids behind an address; throws if there is none, or if they never hear the message. */
  readonly addressees: (address: string, message: string) => readonly string[];
}

export const AFTER = 'xstate.after.';

export const isPlainAction = ({ type, exec }: Played): boolean => exec !== undefined && !type.startsWith('xstate.');

/** In the source of a plain action: it writes to the context, or sends its own actor an event. */
const STEERS =
  /\bself\.send\(|(\+\+|--|delete )context\.|\bcontext\.[\w.[\]]+(\s*(\+\+|--|[-+*|&?]{0,2}=(?![=>]))|\.(push|pop|shift|splice|add|set|delete|clear)\()/;

export function outputsOf(action: Played, { id, chart, addressees, keepsOrder }: MachineParty): readonly PartyOutput[] {
  const { type, params } = action;
  switch (type) {
    case 'xstate.emit': {
      const emitted = params.event as unknown as Sending;
      if (emitted.type !== 'send') throw new TypeError(`nothing listens to emit(${emitted.type}): use send()`);
      const { from = id } = emitted.event;
      if (from !== id)
        throw new TypeError(
          `${emitted.event.type} has a field \`from\`, which is the engine's for the sender: rename it`,
        );
      const event = { ...emitted.event, from };
      dataText(event);
      const ids = emitted.to.flatMap((address) => addressees(address, event.type));
      return ids.map((to) => ({ type: 'send', to, event: sealed(event, keepsOrder) }));
    }
    case 'xstate.raise': {
      const { event = { type: '' }, delay, id: name } = params;
      if (delay === undefined) return [];
      if (!(delay >= 0 && delay < Number.POSITIVE_INFINITY)) throw new TypeError(`${delay} is no length of a timer`);
      const timer = timerName(name ?? eventText(event), chart);
      const again = name !== undefined && chart.mayCancel(name) ? 'refused' : 'stacks';
      return [{ type: 'arm', timer, ms: Math.round(delay), event: sealed(event, keepsOrder), again }];
    }
    case 'xstate.cancel':
      return [{ type: 'disarm', timer: timerName(params.sendId ?? '', chart) }];
    case 'xstate.log':
    case INVOKED:
    case ABANDONED:
    case ASSIGNED:
      return [];
    default:
      if (isPlainAction(action) && STEERS.test(String(action.exec)))
        throw new TypeError(
          `the plain action ${type} changes its own machine, and is not run: use assign() or raise()`,
        );
      if (isPlainAction(action)) return [];
      throw new TypeError(`the action ${type} cannot be played`);
  }
}

/** `xstate.after.500.(machine).waiting` as `500 ms of waiting`. */
function timerName(id: string, { nodes }: Chart): string {
  if (!id.startsWith(AFTER)) return id;
  const owner = nodes.find((node) => node.after.some(({ eventType }) => eventType === id));
  const delay = owner?.after.find(({ eventType }) => eventType === id)?.delay;
  const length = typeof delay === 'number' ? `${delay} ms` : String(delay);
  return owner === undefined || owner.path.length === 0 ? length : `${length} of ${owner.path.join('.')}`;
}

/** With more receivers of one action, a crash cuts them off in their order. */
const MAX_FOR_ANY_RECEIVERS = 6;

/** What has been done if a step ends after some of its actions. One that sends to several may have reached any of them. */
export function prefixesOf(
  first: object,
  actions: readonly Played[],
  party: MachineParty,
): readonly { readonly context: object; readonly outputs: readonly PartyOutput[] }[] {
  let last = { context: first, outputs: [] as readonly PartyOutput[] };
  const all = [last];
  for (const action of actions) {
    const sends = outputsOf(action, party).filter(({ type }) => type === 'send');
    const parts =
      sends.length > MAX_FOR_ANY_RECEIVERS
        ? sends.map((_, index) => sends.slice(0, index + 1))
        : Array.from({ length: 2 ** sends.length - 1 }, (_, set) =>
            sends.filter((_send, bit) => ((set + 1) >> bit) & 1),
          );
    if (action.type === ASSIGNED) all.push({ ...last, context: action.params.context as object });
    all.push(...parts.map((part) => ({ ...last, outputs: [...last.outputs, ...part] })));
    last = all.at(-1) ?? last;
  }
  return all;
}
