/** What can happen to a call of the delegator in a generated schedule. */
import { alias, type CallFault, type CommonFault } from '../../../conformance/harness/search/faults.ts';
import type { Accident } from './conduct.ts';

type Fault = CallFault<'an internal error'>;

function told(name: CommonFault, words?: string): Fault {
  const row = alias(name, words);
  const text = `${row.text}, ${row.effect === 'now' ? 'after the effect' : 'without an effect'}`;
  /** A restart costs as much as ten schedules without one. */
  return { ...row, text, weight: row.kills === true ? 0.4 : 1 };
}

export const FAULTS = {
  'kill-after': told('kill-after', 'the delegator was killed before the reply'),
  'kill-before': told('kill-before', 'the delegator was killed as it sent the call'),
  'reply-lost': told('reply-lost'),
  'reply-cut': told('reply-cut', 'the reply was half of its JSON'),
  'error-after': told('error-after'),
  'gateway-timeout': told('gateway-timeout'),
  'internal-error': {
    ...told('error-after', 'the reply was an internal error of JSON-RPC'),
    reply: 'an internal error',
  },
  'request-lost': told('request-lost'),
  'error-before': told('error-before'),
  throttled: told('throttled'),
} as const satisfies Readonly<Record<string, Fault>>;
export type FaultName = keyof typeof FAULTS;

const NAMES = Object.keys(FAULTS) as FaultName[];
/** A call that only reads has no effect, so it gets each kind of reply once: none, a part, an unclear error, a clear one. */
const AT_READS: readonly FaultName[] = [
  'kill-after',
  'reply-lost',
  'reply-cut',
  'gateway-timeout',
  'error-before',
  'throttled',
];

export const faultsAt = (onlyReads: boolean, canKill: boolean): readonly FaultName[] =>
  (onlyReads ? AT_READS : NAMES).filter((name) => canKill || FAULTS[name].kills !== true);

/** How the played agent says the reply of a row. */
export function accidentOf({ reply }: Fault): Accident {
  if (typeof reply === 'number') return `HTTP ${reply}` as Accident;
  if (reply === 'cut') return 'half an answer';
  return reply === 'an internal error' ? reply : 'a cut connection';
}
