/** Why a run failed whose only fault is that a second request met the first. */
import type { Harm } from '../rules/index.ts';
import type { ActionsRun } from '../verdict/runs.ts';
import { isFault } from './evidence.ts';
import { type Advice, advise } from './reasons.ts';

/** Undefined if there was no meeting, or if another fault may explain the harm. */
export function whyMet({ met, fault, events }: ActionsRun, { reason, rule, effect }: Harm): Advice | undefined {
  if (met === undefined || fault !== null || events.some(isFault) || reason.code.startsWith('key/')) return undefined;
  const { request: action, partner, label: call } = met;
  if (met.copyOf !== undefined) return advise('met/copy', { request: met.copyOf, call });
  const isIgnored =
    met.fault === 'followed' && ['EFFECT-ACK', 'SAGA-SUCCESS'].includes(rule) && met.makes.includes(effect ?? '');
  if (isIgnored) return advise('met/ignored', { action, partner });
  return advise(`met/${met.fault}`, { action, partner, call });
}
