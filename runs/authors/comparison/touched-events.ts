/**
 * Decides which clauses of the specification a part of a run touches, so that `affected-clauses.ts` blames only those. The registry (`model/registry/`) lists
 * for each clause the events that it is about, under short names such as `prepReq`. This file maps our observations to those names.
 */

import type { Observation } from '../../../model/observation.ts';
import { clause } from '../../../model/registry/index.ts';

/**
 * The registry's names for the observations of a composite. `Req` and `Rsp` are request and response, `tm` is a timer, `cp` a compensation, and `casLin` the
 * moment at which a write takes effect.
 */
const REGISTRY_EVENTS: Readonly<Partial<Record<Observation['type'], readonly string[]>>> = {
  'prepare.sent': ['prepReq'],
  'prepare.received': ['prepReq'],
  'prepare.failed': ['prepRsp'],
  reserved: ['reserve'],
  prepared: ['prepRsp'],
  rejected: ['recon', 'verify', 'prepRsp'],
  'vote.received': ['prepRsp'],
  'handle.checked': ['ehcChk'],
  revoked: ['revoke'],
  'log.invoked': ['read', 'casInv'],
  'log.effective': ['casLin'],
  'log.answered': ['read', 'casRsp'],
  'decision.sent': ['decSend'],
  'decision.received': ['decSend'],
  'timer.armed': ['tmSet'],
  'timer.fired': ['tmFire'],
  held: ['holdIn'],
  'hold.left': ['holdOut'],
  posted: ['post'],
  released: ['drop'],
  dropped: ['drop'],
  'cannot.post': ['noPost'],
  'child.receipt': ['childRcpt'],
  receipt: ['compRcpt'],
  'compensation.issued': ['cpIssue'],
  'compensation.posted': ['cpVerify', 'cpPost'],
  'compensation.answered': ['cpRcpt'],
  crashed: ['crash'],
  restarted: ['restart'],
  'log.down': ['logDown'],
  'log.up': ['logUp'],
  alert: ['alert'],
  'operator.act': ['opAct'],
};
const OBSERVABLE = new Set(Object.values(REGISTRY_EVENTS).flat());

const codesOf = (observation: Observation): readonly string[] =>
  'code' in observation && typeof observation.code === 'string' ? [observation.code] : [];

/** The registry's events and the error codes that occur among the observations. */
export const eventNamesAndCodesIn = (observations: readonly Observation[]): readonly string[] =>
  [...new Set(observations.flatMap((each) => [...(REGISTRY_EVENTS[each.type] ?? []), ...codesOf(each)]))].sort();

/** A theorem is untrue whenever its property is violated. A clause that defines an error code is about that code. A clause without events that a run can show counts as touched. */
export function isClauseAboutAny(id: string, touched: readonly string[]): boolean {
  if (id.startsWith('CEF-THM-')) return true;
  const { statement = '', events = '' } = clause(id) ?? {};
  const code = /^\*\*(EF-\d+)\*\*/.exec(statement)?.[1];
  if (code !== undefined) return touched.includes(code);
  const own = events.split(/\W+/).filter((name) => OBSERVABLE.has(name));
  return own.length === 0 || own.some((name) => touched.includes(name));
}
