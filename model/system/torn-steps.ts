/** How far a step has got if its party crashes inside it. */
import { AFTER, type MachineParty, outputsOf } from './action-outputs.ts';
import type { PartyOutput } from './model.ts';
import { ABANDONED, ASSIGNED, INVOKED, type Played } from './played-machine.ts';

export interface Prefix {
  readonly context: object;
  /** The messages that have gone out. */
  readonly outputs: readonly PartyOutput[];
  /** An action of the machine's author has run, so the event that began the step is used up. */
  readonly hasActed: boolean;
}

/** With more receivers of one action, a crash cuts them off in their order. */
const MAX_FOR_ANY_RECEIVERS = 6;

/** XState starts and stops the timers of `after` and the invoked promises by actions of its own. */
const isImplied = ({ type, params }: Played): boolean =>
  type === INVOKED || type === ABANDONED || String(params?.id ?? params?.sendId).startsWith(AFTER);

/** The messages of one action that may have gone out, with all of them last. */
function partsOf(sends: readonly PartyOutput[]): readonly (readonly PartyOutput[])[] {
  if (sends.length > MAX_FOR_ANY_RECEIVERS) return sends.map((_, index) => sends.slice(0, index + 1));
  return Array.from({ length: 2 ** sends.length - 1 }, (_, set) =>
    sends.filter((_send, bit) => ((set + 1) >> bit) & 1),
  );
}

/** What has been done if a step ends after some of its actions. One that sends to several may have reached any of them. */
export function prefixesOf(first: object, actions: readonly Played[], party: MachineParty): readonly Prefix[] {
  let last: Prefix = { context: first, outputs: [], hasActed: false };
  const all = [last];
  for (const action of actions.filter((each) => !isImplied(each))) {
    const sends = outputsOf(action, party).filter(({ type }) => type === 'send');
    const context = action.type === ASSIGNED ? (action.params.context as object) : last.context;
    for (const part of sends.length === 0 ? [[]] : partsOf(sends))
      all.push({ context, outputs: [...last.outputs, ...part], hasActed: true });
    last = all.at(-1) ?? last;
  }
  return all;
}
