/**
 * Carries out one fault at one call, as a sequence of steps that follows from the fault's row in `faults.ts`. For example, `reply-slow` is `carryOut`, `wait`,
 * `answer`, and `kill-before` is `kill`, `answer`. This file knows no protocol: the party that serves the call implements the steps, as a `FaultExchange`.
 */
import type { CallFault } from './faults.ts';

/** One call, and the connection that waits for its answer. Each step reads the row for how it is to be done. */
export interface FaultExchange<Fault> {
  /** Holds the call back for a while. */
  wait(fault: Fault): unknown;
  /** Lets the request take effect, postpones it or declines it, and keeps the true answer. */
  carryOut(fault: Fault): unknown;
  kill(fault: Fault): unknown;
  answer(fault: Fault): unknown;
}
export type ExchangeStep = keyof FaultExchange<unknown>;

/** Returns the steps of a fault in their order. A party on a virtual clock takes them one by one, since it waits by moving the clock. */
export function exchangeStepsOf({ effect, delay, kills, reply }: CallFault<string>): readonly ExchangeStep[] {
  const only = (isSo: boolean, step: ExchangeStep): readonly ExchangeStep[] => (isSo ? [step] : []);
  return [
    ...only(delay === 'request', 'wait'),
    ...only(effect !== 'never', 'carryOut'),
    ...only(delay === 'reply', 'wait'),
    ...only(kills === true && reply === 'none', 'kill'),
    'answer',
    ...only(kills === true && reply !== 'none', 'kill'),
  ];
}

export async function executeFault<Fault extends CallFault<string>>(
  fault: Fault,
  exchange: FaultExchange<Fault>,
): Promise<void> {
  for (const step of exchangeStepsOf(fault)) await exchange[step](fault);
}
