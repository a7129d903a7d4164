/**
 * Lists the faults that a generated schedule can inject at a call from the delegator to a mock agent. `alias` copies a row of the harness's common faults. In
 * a row, `effect` says whether the agent carries the call out, `reply` what the delegator gets, and `kills` whether it is killed. Saved schedules contain the
 * names, and seeds depend on their order.
 */
import { alias, type CallFault, type CommonFault } from '../../../conformance/harness/search/faults.ts';
import type { CallFailure } from './conduct.ts';

type DelegatorFault = CallFault<'an internal error'>;

function commonFault(name: CommonFault, words?: string): DelegatorFault {
  const row = alias(name, words);
  const text = `${row.text}, ${row.effect === 'now' ? 'after the effect' : 'without an effect'}`;
  /** Kills are drawn less often, since a restart costs as much as ten schedules without one. */
  return { ...row, text, weight: row.kills === true ? 0.4 : 1 };
}

export const FAULTS = {
  'kill-after': commonFault('kill-after', 'the delegator was killed before the reply'),
  'kill-before': commonFault('kill-before', 'the delegator was killed as it sent the call'),
  'reply-lost': commonFault('reply-lost'),
  'reply-cut': commonFault('reply-cut', 'the reply was half of its JSON'),
  'error-after': commonFault('error-after'),
  'gateway-timeout': commonFault('gateway-timeout'),
  'internal-error': {
    ...commonFault('error-after', 'the reply was an internal error of JSON-RPC'),
    reply: 'an internal error',
  },
  'request-lost': commonFault('request-lost'),
  'error-before': commonFault('error-before'),
  throttled: commonFault('throttled'),
} as const satisfies Readonly<Record<string, DelegatorFault>>;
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

/** Translates the `reply` of a fault into the response of the mock agent. */
export function callFailureOf({ reply }: DelegatorFault): CallFailure {
  if (typeof reply === 'number') return `HTTP ${reply}` as CallFailure;
  if (reply === 'cut') return 'half an answer';
  return reply === 'an internal error' ? reply : 'a cut connection';
}
