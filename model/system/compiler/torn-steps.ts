/**
 * Lists how far a step may have got if its party crashes inside it, for roles with `atomic: false`. After `assign` and a send to two parties, for
 * example, the crash may leave nothing, the assignment alone, or that with either or both messages. Saved schedules name a crash by its index, so
 * keep the order.
 *
 * INVOKED, ABANDONED and ASSIGNED are the recorded start of a promise, its cancellation, and an assignment with the context after it.
 */

import type { PartyOutput } from '../../../model/system/model.ts';
import { AFTER_EVENT_PREFIX, type MachineParty, outputsOf } from './action-outputs.ts';
import { ABANDONED, ASSIGNED, INVOKED, type RecordedAction } from './recording-machine.ts';

export interface Prefix {
  readonly context: object;
  /** The messages that have gone out. */
  readonly outputs: readonly PartyOutput[];
  /** True once an action of the machine's author has run, so that the event which began the step is used up. */
  readonly hasActed: boolean;
}

/** With more receivers of one action, not every subset is tried: a crash leaves the first ones, one alone, or all but one. */
const MAX_FOR_ANY_RECEIVERS = 10;
/** With more receivers than this, release 0.4.0 knew only the first ones. The other subsets stand last, so that its saved schedules keep their meaning. */
const MAX_IN_STORED_SCHEDULES = 6;

/** XState starts and stops the timers of `after` and the invoked promises by actions of its own. */
const isImplied = ({ type, params }: RecordedAction): boolean =>
  type === INVOKED || type === ABANDONED || String(params?.id ?? params?.sendId).startsWith(AFTER_EVENT_PREFIX);

type Sends = readonly PartyOutput[];

const beginningsOf = (sends: Sends): readonly Sends[] => sends.map((_, index) => sends.slice(0, index + 1));

const subsetsOf = (sends: Sends): readonly Sends[] =>
  Array.from({ length: 2 ** sends.length - 1 }, (_, set) => sends.filter((_send, bit) => ((set + 1) >> bit) & 1));

/** Returns the subsets of one action's messages that may have gone out. */
function partsOf(sends: Sends, { seen }: MachineParty): readonly Sends[] {
  if (sends.length <= MAX_FOR_ANY_RECEIVERS) return subsetsOf(sends);
  seen.widestSend = Math.max(seen.widestSend, sends.length);
  return [...sends.map((only) => [only]), ...sends.map((_, missing) => sends.toSpliced(missing, 1))];
}

/** Returns what has been done if a step ends after some of its actions. `first` is the context before the step. */
export function prefixesOf(first: object, actions: readonly RecordedAction[], party: MachineParty): readonly Prefix[] {
  let last: Prefix = { context: first, outputs: [], hasActed: false };
  const [all, behind]: [Prefix[], Prefix[]] = [[last], []];
  for (const action of actions.filter((each) => !isImplied(each))) {
    const sends = outputsOf(action, party).filter(({ type }) => type === 'send');
    const context = action.type === ASSIGNED ? (action.params.context as object) : last.context;
    const after = (part: Sends): Prefix => ({ context, outputs: [...last.outputs, ...part], hasActed: true });
    const parts = partsOf(sends, party).map(after);
    if (sends.length <= MAX_IN_STORED_SCHEDULES) all.push(...parts);
    else {
      all.push(...beginningsOf(sends).map(after));
      behind.push(...parts);
    }
    last = after(sends);
    all.push(last);
  }
  return [...all, ...behind];
}
