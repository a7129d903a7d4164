/**
 * The first step of the advice. It looks for one response that explains a violation, such as a 500 after which the program sent
 * its call again under a new key. It hands each rule to the `why-*.ts` file for it. If no response explains the violation, the
 * reason is `unexplained`, and `why-seen.ts` then retells the run. So a new rule needs nothing here.
 *
 * An `account` sets what happened to one effect of one order beside what the client expects, and its `promise` says why the client expects that. An invariant
 * with `eventually` must hold only after the horizon. An effect with `harmlessHold` may be left held.
 */

import { EVENTS_PATH, formOf, hasWorker, routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { type Account, accountsOf, changesAt } from '../check/accounts.ts';
import type { Violation } from '../check/check.ts';
import { countsOf } from '../history/counts.ts';
import { isLastingWrite } from '../history/edges.ts';
import type { RunHistory } from '../history/history.ts';
import { adviceOnReusedKeyIn, Evidence, isAbortOrUndo, isDoOrPrepare, replyTextOf, requestText } from './evidence.ts';
import type { Finding } from './finding.ts';
import { advise, adviseByCode, type FailureAdvice, UNEXPLAINED } from './reasons.ts';
import { whyLeftOver } from './why-left.ts';
import { whyProviderWasMisread } from './why-misread.ts';
import { whyMissing, whyPhantom } from './why-missing.ts';
import { whyRefused } from './why-refused.ts';
import { whyStuck } from './why-stuck.ts';
import { whyTwice } from './why-twice.ts';

const IF_IT_WAITS_FOR_TIME =
  'it held again once time had passed. If it is meant to hold only then, give it "eventually": true';
/** With `eventually`, a delayed job would not be waited for, and its statements would get no faults. */
const IF_IT_WAITS_FOR_JOB_OR_TIME = [
  'it held again once time had passed. If a delayed job mends it, raise "limits.repairMs" above that delay, so that the job gets faults.',
  'If it is meant to hold only once something has expired, give it "eventually": true',
].join(' ');

export function diagnose(violation: Violation, spec: Spec, history: RunHistory): Finding {
  const { rule, name, text, order, account } = violation;
  const isServer = formOf(spec) !== 'script';
  const mayWaitForTime = rule === 'EFFECT-INVARIANT' && history.isFaultless && violation.seenIn !== undefined;
  return {
    rule,
    effect: name,
    harm: text,
    harmKind: violation.harmKind,
    subject: isServer ? (order?.name ?? undefined) : undefined,
    order: account === undefined ? undefined : order?.stableName,
    isAtProvider: account?.isAtProvider,
    ...adviceFor(violation, spec, history),
    ...(mayWaitForTime && { fix: !hasWorker(spec) ? IF_IT_WAITS_FOR_TIME : IF_IT_WAITS_FOR_JOB_OR_TIME }),
  };
}

function adviceFor(violation: Violation, spec: Spec, history: RunHistory): FailureAdvice {
  const { rule, name, seen, seenIn, order, account } = violation;
  if (seen !== undefined) return adviseByCode(seen.code, seen.facts);
  const evidence = new Evidence({
    events: account?.events ?? [],
    all: history.events,
    order: order?.name ?? null,
    service: spec.services.find((service) => service.name === account?.effect.at),
    said: account?.promise ?? '',
    wasPending: history.operations.some((operation) => operation.wasPending),
    hasWorkerOrWebhook: hasWorker(spec) || spec.services.some(({ webhook }) => webhook !== undefined),
    isRecovered: history.hasRecovered && account?.isExpectedByList === true,
    ...(formOf(spec) !== 'script' && { client: { fault: history.clientFault } }),
  });
  if (account !== undefined) {
    const changes = seenIn === undefined ? account.changes : changesAt(seenIn, account.order, account.effect, history);
    return whyCountIsWrong(rule, { changes }, evidence);
  }
  if (rule === 'EFFECT-WORKS') return whyFailsWithoutFaults(spec, history, evidence);
  if (rule === 'EFFECT-ENDS') return whyNoOutcome(spec, history);
  if (rule === 'EFFECT-EXCLUSIVE' && mayBeEvents(name, spec))
    return { ...UNEXPLAINED, fix: 'if the two are events, give the abort "event": true' };
  return UNEXPLAINED;
}

/** Explains an effect that is duplicated, missing, left over, or undone without having happened. */
export function whyCountIsWrong(
  rule: string,
  { changes }: Pick<Account, 'changes'>,
  evidence: Evidence,
): FailureAdvice {
  if (evidence.context.service === undefined) return whyRecordIsWrong(rule, evidence);
  const sagaRule = rule === 'EFFECT-HINT' ? 'SAGA-DOUBLE' : rule;
  const misread = whyProviderWasMisread(sagaRule, evidence);
  if (misread !== undefined) return misread;
  const { held, stands } = countsOf(changes);
  switch (sagaRule) {
    case 'SAGA-DOUBLE': {
      const isUndoDoubled = held + stands < 2;
      return whyTwice(evidence, isUndoDoubled ? isAbortOrUndo : isDoOrPrepare);
    }
    case 'SAGA-PHANTOM':
      return whyPhantom(evidence);
    case 'SAGA-LEAK':
      return whyLeftOver(evidence);
    case 'SAGA-SUCCESS':
      return whyMissing(evidence);
    default:
      return UNEXPLAINED;
  }
}

/** These reason codes mean that an effect is missing after a 202, although no fault was injected. */
export const CODES_OF_202_WITHOUT_EFFECT: readonly string[] = [
  'served/accepted',
  'served/pending',
  'served/unfinished',
];

/**
 * The program's own records have no calls to go by, so only one reason is known. If the response was 202 and the effect is missing
 * even without faults, the work was left for later. The file is suspected only if nothing has followed the response.
 */
function whyRecordIsWrong(rule: string, evidence: Evidence): FailureAdvice {
  const { all, hasWorkerOrWebhook = false, wasPending = false } = evidence.context;
  const last = evidence.requests.at(-1);
  if (rule !== 'EFFECT-ACK' || !evidence.isFaultless || last?.status !== 202) return UNEXPLAINED;
  const facts = { request: requestText(last), reply: replyTextOf(last) };
  const isWork = (call: CallEvent) => call.changes.length > 0 || isLastingWrite(call, all);
  const hasWorked = evidence.callsBetween(last).some((call) => call.phase === 'background' && isWork(call));
  if (hasWorked || hasWorkerOrWebhook) return advise('served/unfinished', facts);
  return advise(wasPending ? 'served/pending' : 'served/accepted', facts);
}

const exitOfScript = ({ operations }: RunHistory): string => operations[0]?.exit ?? '';

function whyFailsWithoutFaults(spec: Spec, history: RunHistory, evidence: Evidence): FailureAdvice {
  if (history.limit?.kind === 'calls') return advise('works/many-calls', spec.limits);
  const clash = adviceOnReusedKeyIn(history.events);
  if (clash !== undefined) return clash;
  if (formOf(spec) === 'script') return advise('works/exit', { said: exitOfScript(history) });
  const failedRequest = evidence.requests.findLast(({ outcome }) => outcome !== 'ok');
  return whyRefused(spec, evidence, failedRequest, effectsLeftHeld(evidence.context.order, spec, history));
}

function effectsLeftHeld(order: string | null, spec: Spec, history: RunHistory): readonly string[] {
  const isLeftHeld = ({ effect, changes }: Account) => effect.harmlessHold !== true && countsOf(changes).held > 0;
  const accounts = accountsOf(spec, history).filter((account) => account.order.name === order && isLeftHeld(account));
  return [...new Set(accounts.map(({ effect }) => effect.name))];
}

/** A run without faults violates EFFECT-ENDS only at the limit of calls. If it reaches its time limit, it gets no verdict at all. */
function whyNoOutcome(spec: Spec, history: RunHistory): FailureAdvice {
  if (history.isFaultless) return advise('works/many-calls', spec.limits);
  return whyStuck(history.events, spec, history.limit, exitOfScript(history));
}

/** Whether the commit and the abort of a resource may really be webhook events: they have the same path, or one like `/events`. */
function mayBeEvents(name: string | null, { effects }: Spec): boolean {
  const resource = effects.find((effect) => effect.name === name && effect.at === undefined);
  if (resource === undefined) return false;
  const [commit = '', abort = ''] = [routeOf(resource, 'commit')?.path, routeOf(resource, 'abort')?.path];
  return commit === abort || EVENTS_PATH.test(commit) || EVENTS_PATH.test(abort);
}
