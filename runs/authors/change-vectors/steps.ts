/**
 * Lists the steps of which the search builds scripts, and says which step may follow which script. The order of `stepsFor` decides which of two equivalent
 * scripts is found.
 */

import type { VectorStep } from '../../../properties/results/result.ts';
import { TTL_MS } from './child-machine.ts';
import type { VectorFault } from './situation.ts';

export const MOST_STEPS = 8;

/** A script has at most one step that is not plain, and is then this short. */
export const MOST_STEPS_WITH_A_FAULT = 5;

export const DECISIONS = ['COMMIT', 'ABORT'] as const;

/** These faults write to the log or answer in its place, so they cannot be combined with an outage of the log. */
const FAULTS_AT_THE_LOG: readonly VectorFault[] = [
  'COMMIT before the write',
  'ABORT before the write',
  'write lost',
  'reply to the write lost',
  'ABORT before the reservation',
];
const FAULTS_AT_THE_PROVIDER: readonly VectorFault[] = ['reservation refused', 'post refused'];

const PLAIN: readonly VectorStep['do'][] = ['prepare', 'tell', 'decide', 'advance', 'log away', 'log back'];

/** A plain step needs no capability of the sink, no kill, and no fault at a single call. */
export const isPlain = (step: VectorStep): boolean => PLAIN.includes(step.do);

const isFaultAtTheLog = (step: VectorStep): boolean => step.do === 'fault' && FAULTS_AT_THE_LOG.includes(step.fault);

/** A wait that ends well before a reservation timer that has just been started. */
export const SHORT_WAIT_MS: number = 0.6 * TTL_MS;

/**
 * One wait ends before the reservation timer fires, and two such waits end after it. Each timer also gets a wait that ends just after
 * it: so soon that a timer of another length has not fired yet.
 */
function waitsFor(addedTimersMs: readonly number[]): readonly number[] {
  const lengths = [...new Set([TTL_MS, ...addedTimersMs])].sort((a, b) => a - b);
  const smallestGap = Math.min(...lengths.map((ms, index) => ms - (lengths[index - 1] ?? 0)));
  const margin = Math.max(1, Math.floor(Math.min(0.2 * TTL_MS, smallestGap / 4)));
  return [...new Set([SHORT_WAIT_MS, ...lengths.map((ms) => ms + margin)])];
}

/** A wait that outlasts every timer that has just been started. */
export const longWaitFor = (addedTimersMs: readonly number[]): VectorStep => ({
  do: 'advance',
  ms: Math.max(...waitsFor(addedTimersMs)),
});

/** Plain steps come first, so that the search finds a plain script before another of the same length. */
export const stepsFor = (addedTimersMs: readonly number[]): readonly VectorStep[] => [
  { do: 'prepare' },
  ...DECISIONS.map((value) => ({ do: 'decide', value }) as const),
  ...DECISIONS.map((value) => ({ do: 'tell', value }) as const),
  ...waitsFor(addedTimersMs).map((ms) => ({ do: 'advance', ms }) as const),
  { do: 'log away' },
  { do: 'log back' },
  { do: 'crash' },
  ...[...FAULTS_AT_THE_LOG, ...FAULTS_AT_THE_PROVIDER].map((fault) => ({ do: 'fault', fault }) as const),
  { do: 'revoke' },
  { do: 'stage another act' },
];

export function mayFollow(script: readonly VectorStep[], step: VectorStep): boolean {
  const longer = [...script, step];
  const [unusual, ...furtherUnusual] = longer.filter((each) => !isPlain(each));
  if (unusual === undefined) return true;
  if (furtherUnusual.length > 0 || longer.length > MOST_STEPS_WITH_A_FAULT) return false;
  return !(isFaultAtTheLog(unusual) && longer.some((each) => each.do === 'log away'));
}

/** Scripts with equal limits may be continued with the same steps. A short script without limits may be continued with any step. */
export function limitsOnNextSteps(script: readonly VectorStep[]): string {
  const unusual = script.find((step) => !isPlain(step));
  if (unusual !== undefined) return isFaultAtTheLog(unusual) ? 'only plain steps, and no outage' : 'only plain steps';
  const hasRoomForAFault = script.length < MOST_STEPS_WITH_A_FAULT;
  return hasRoomForAFault && script.some((step) => step.do === 'log away') ? 'no fault at the log' : 'none';
}
