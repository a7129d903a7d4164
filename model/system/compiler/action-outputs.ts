/**
 * Translates the recorded actions of an XState machine into outputs for the engine. `send` becomes messages, and `after` and a delayed `raise` become
 * timers. A plain action, which is any function of the user, is never run. Events are `frozenDataCopy`, which means deeply copied and frozen.
 *
 * INVOKED, ABANDONED and ASSIGNED are the actions by which `recording-machine.ts` records the start of a promise, its cancellation, and an
 * assignment. A timer that `stacks` runs beside its earlier starts, and one that `isNameless` cannot be cancelled.
 */
import type { Chart } from '../../../model/system/chart.ts';
import { dataText, eventText, frozenDataCopy } from '../../../model/system/data.ts';
import type { EmittedSend } from '../../../model/system/messages.ts';
import type { PartyEvent, PartyOutput } from '../../../model/system/model.ts';
import { ABANDONED, ASSIGNED, INVOKED, type RecordedAction } from './recording-machine.ts';
import type { RoleWarnings } from './role-warnings.ts';

/** The settings of one party. `seen` collects warnings for its role, and `waits` says that it lets unhandled messages wait. */
export interface MachineParty {
  readonly id: string;
  readonly chart: Chart;
  readonly seen: RoleWarnings;
  readonly input: unknown;
  readonly durable: true | readonly string[];
  /** What the role says of a crash inside a step: false tries such crashes, and undefined only warns of them. It is true if the party cannot crash. */
  readonly atomic: boolean | undefined;
  readonly waits: boolean;
  /** If true, Sets, Maps and keys keep the order in which they were filled. */
  readonly keepsOrder: boolean;
  /** Returns the ids behind an address. It throws if the address is unknown, or if the receivers have no handler for the message. */
  readonly addressees: (address: string, message: string) => readonly string[];
}

export const AFTER_EVENT_PREFIX = 'xstate.after.';

const isPlainAction = ({ type, exec }: RecordedAction): boolean => exec !== undefined && !type.startsWith('xstate.');

/** Whatever else a machine emits is for the listeners of its application. */
const isSending = (emitted: PartyEvent | undefined): boolean =>
  emitted?.type === 'send' && 'to' in emitted && 'event' in emitted;

/** Returns the name of an action whose effect lies outside the system, and which is therefore not run. For any other action it returns undefined. */
export function skippedAction(action: RecordedAction): string | undefined {
  if (action.type !== 'xstate.emit') return isPlainAction(action) ? action.type : undefined;
  return isSending(action.params.event) ? undefined : `emit(${action.params.event?.type})`;
}

/** Matches the source of a plain action that writes to the context, or sends its own actor an event. Skipping such an action would change the model. */
const CHANGES_OWN_MACHINE =
  /\bself\.send\(|(\+\+|--|delete )context\.|\bcontext\.[\w.[\]]+(\s*(\+\+|--|[-+*|&?]{0,2}=(?![=>]))|\.(push|pop|shift|splice|add|set|delete|clear)\()/;

export function outputsOf(
  action: RecordedAction,
  { id, chart, addressees, keepsOrder }: MachineParty,
): readonly PartyOutput[] {
  const { type, params } = action;
  switch (type) {
    case 'xstate.emit': {
      if (!isSending(params.event)) return [];
      const emitted = params.event as unknown as EmittedSend;
      const { from = id } = emitted.event;
      if (from !== id)
        throw new TypeError(
          `${emitted.event.type} has a field \`from\`, which is the engine's for the sender: rename it`,
        );
      const event = { ...emitted.event, from };
      dataText(event);
      const ids = emitted.to.flatMap((address) => addressees(address, event.type));
      const message = frozenDataCopy(event, keepsOrder);
      return ids.map((to) => ({ type: 'send', to, event: message }));
    }
    case 'xstate.raise': {
      const { event = { type: '' }, delay, id: name } = params;
      if (delay === undefined) return [];
      if (!(delay >= 0 && delay < Number.POSITIVE_INFINITY)) throw new TypeError(`${delay} is no length of a timer`);
      const timer = timerName(name ?? eventText(event), chart);
      const start = {
        type: 'arm',
        timer,
        ms: Math.round(delay),
        event: frozenDataCopy(event, keepsOrder),
        stacks: true,
      } as const;
      return [name === undefined ? { ...start, isNameless: true } : start];
    }
    case 'xstate.cancel':
      return [{ type: 'disarm', timer: timerName(params.sendId ?? '', chart) }];
    case 'xstate.log':
    case INVOKED:
    case ABANDONED:
    case ASSIGNED:
      return [];
    default:
      if (isPlainAction(action) && CHANGES_OWN_MACHINE.test(String(action.exec)))
        throw new TypeError(
          `the plain action ${type} changes its own machine, and is not run: use assign() or raise()`,
        );
      if (isPlainAction(action)) return [];
      throw new TypeError(`the action ${type} cannot be played`);
  }
}

/** Makes a timer's id readable: `xstate.after.500.(machine).waiting` becomes `500 ms of waiting`. */
function timerName(id: string, { nodes }: Chart): string {
  if (!id.startsWith(AFTER_EVENT_PREFIX)) return id;
  const owner = nodes.find((node) => node.after.some(({ eventType }) => eventType === id));
  const delay = owner?.after.find(({ eventType }) => eventType === id)?.delay;
  const length = typeof delay === 'number' ? `${delay} ms` : String(delay);
  return owner === undefined || owner.path.length === 0 ? length : `${length} of ${owner.path.join('.')}`;
}
