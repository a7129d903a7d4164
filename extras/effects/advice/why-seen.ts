/**
 * The second step of the advice. `diagnosis.ts` has looked at single responses. This file looks at the parts of the program (the
 * origins): which of them made the wrong write or call, and what it had read or been told.
 * - If the diagnosis is enough, its cause only gets the name of the origin (`parties.ts`).
 * - Otherwise the first pattern of `races.ts` or `sequences.ts` that fits gives the cause.
 *
 * Only recorded events count, and never which fault the schedule has. A fix is given only if the trace shows the mistake that it repairs.
 */
import { retryWindowOf } from '../../../conformance/harness/effects-file/lifetimes.ts';
import { type CallEvent, isCrash } from '../../../conformance/harness/events/events.ts';
import { type CallOrigin, GIVEN } from '../history/origins.ts';
import { isClockStep, isDelay, msPassedIn, timeOf } from '../history/time.ts';
import { isAbortOrUndo } from './evidence.ts';
import { type FailureContext, isFaultedOrFailed, isReading } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { lostWritePattern } from './lost-writes.ts';
import { causeWithCaller, causeWithConcurrentRequests, outboxWritersText } from './parties.ts';
import { hasNoFailureOrDelay } from './patterns.ts';
import { firstOverlap, overlapPattern, staleReadPattern } from './races.ts';
import {
  duplicateCarriedOutPattern,
  paidAfterClosingPattern,
  retellWithoutPattern,
  skippedByRetryPattern,
  swallowedErrorPattern,
} from './sequences.ts';

/** This matches the reason codes that speak of the program's calls to a provider, apart from those that blame the file. */
const ABOUT_CALLS = /^(twice|left|missing|phantom)\/(?!key-elsewhere|mock|no-fault-)/;

/** A program may pass every repeat on, and leave it to its provider to refuse it. The mock does so only if it is told. */
const IF_PROVIDER_REFUSES =
  'If the real provider refuses such a repeat, say so in the file: by its "key", or by "unique" or "balance" of the effect';

/** For a diagnosis about idempotency keys: the sentence that keeps its point when a pattern replaces its cause. */
const ABOUT_KEYS: Readonly<Record<string, string>> = {
  'twice/new-key': 'The two calls had different idempotency keys',
  'twice/no-key': 'Neither call had an idempotency key',
  'twice/same-key': 'The provider carried out both, although they had the same key',
};

export function explainByOrigins(failure: FailureContext): Explanation {
  const { finding } = failure;
  const { code } = finding.reason;
  const needsPattern = code === 'unexplained' || code === 'invariant/changed' || isDiagnosisTooNarrow(failure);
  if (needsPattern) return combined(failure, withUnsentUndo(failure, byPattern(failure)));
  const cause = ABOUT_CALLS.test(code) ? causeWithOrigins(failure) : finding.cause;
  const mayComeFromOutbox = failure.isDuplicatedEffect && !failure.calls.some(isFaultedOrFailed);
  return { ...finding, cause: mayComeFromOutbox ? cause + outboxWritersText(failure) : cause };
}

const causeWithOrigins = (failure: FailureContext): string =>
  failure.isDuplicatedEffect ? causeWithConcurrentRequests(failure) : causeWithCaller(failure);

/** Returns the first pattern that fits. The order matters: a specific pattern goes before a general one. */
const byPattern = (failure: FailureContext): Explanation =>
  lostWritePattern(failure) ??
  staleReadPattern(failure) ??
  paidAfterClosingPattern(failure) ??
  swallowedErrorPattern(failure) ??
  overlapPattern(failure) ??
  duplicateCarriedOutPattern(failure) ??
  skippedByRetryPattern(failure) ??
  retellWithoutPattern(failure);

/** A reason about single calls is too narrow if several origins, or time, had a part in them. */
function isDiagnosisTooNarrow(failure: FailureContext): boolean {
  const { finding, affectingWrites: writes, calls, events, origins, spec } = failure;
  const { code } = finding.reason;
  if (!ABOUT_CALLS.test(code)) return false;
  const writingOrigins = new Set(writes.map((call) => failure.originOf(call)));
  const haveSeveralOriginsWritten = writingOrigins.size > 1 && !calls.some(isFaultedOrFailed);
  /** A provider may rightly refuse what a concurrent request has made pointless. */
  const mayBeDueToOverlap =
    /^(left|missing)/.test(code) &&
    origins.length > 1 &&
    calls.every(({ fault }) => fault === null) &&
    firstOverlap(failure) !== undefined;
  const mayHaveForgottenKey = code === 'twice/same-key' && spec.clock !== undefined && events.some(isClockStep);
  const hasTimePassed = events.some(isDelay) || mayHaveForgottenKey;
  return haveSeveralOriginsWritten || mayBeDueToOverlap || hasTimePassed;
}

/** Joins the pattern with what the diagnosis (the `finding`) knew and the pattern does not say. */
function combined(failure: FailureContext, pattern: Explanation): Explanation {
  const { finding, events } = failure;
  const { code } = finding.reason;
  if (code === 'invariant/changed') return { ...finding, cause: `${pattern.cause}. The query ${finding.cause}` };
  if (code === 'unexplained') return finding.fix === '' ? pattern : { ...pattern, fix: finding.fix };
  if (code === 'twice/confirmed-no-keys' && pattern.reason.code === 'twice/repeated')
    return { ...pattern, fix: `${pattern.fix}. ${IF_PROVIDER_REFUSES}` };

  const aboutKeys = ABOUT_KEYS[code];
  const cause = aboutKeys === undefined ? pattern.cause : `${pattern.cause}. ${aboutKeys}`;
  if (pattern.fix !== '') return { ...pattern, cause };
  /** The pattern has no fix. That of the diagnosis, a stable key, may not help after a delay, since providers forget keys. */
  if (aboutKeys !== undefined && !events.some(isDelay)) return { ...finding, cause };
  return { ...pattern, cause, fix: wouldKeyOutlastDowntime(failure) ? finding.fix : '' };
}

/** Whether the call was sent again after a kill, and the downtime was so short that the provider would still have known a stable key. */
function wouldKeyOutlastDowntime({ finding, events, affectingWrites: writes, spec }: FailureContext): boolean {
  const [first, second] = writes;
  const lacksKey = ['twice/new-key', 'twice/no-key', 'twice/no-lookup'].includes(finding.reason.code);
  if (!lacksKey || first === undefined || second === undefined) return false;
  const between = events.slice(events.indexOf(first), events.indexOf(second));
  const passedMs = between.reduce((sum, event) => sum + msPassedIn(event), 0);
  return between.some(isCrash) && passedMs <= retryWindowOf(spec);
}

/** If an effect is left at a provider and nothing has tried to take it back, the cause ends with "No undo (ROUTE) was sent". */
function withUnsentUndo(failure: FailureContext, explanation: Explanation): Explanation {
  const { finding, calls, affectingWrites: writes, routes } = failure;
  const isLeftAtProvider = finding.rule === 'SAGA-LEAK' && finding.isAtProvider === true;
  const wasUndoTried = calls.some((call) => isAbortOrUndo(call) && call.effect === finding.effect);
  if (!isLeftAtProvider || wasUndoTried || explanation.fix !== '') return explanation;

  const made = writes.findLast((call) => failure.mayBeForAffectedOrder(call));
  const verb = made?.changes.at(-1)?.to === 'held' ? 'abort' : 'undo';
  const [route, ...otherRoutes] = routes.filter((each) => each.verb === verb);
  if (made === undefined || route === undefined) return explanation;

  const whichRoute = otherRoutes.length === 0 && route.call ? ` (${route.call})` : '';
  const seen = `${loneRefusalText(made, failure) ?? explanation.cause}. No ${verb}${whichRoute} was sent`;
  return {
    ...explanation,
    cause: seen,
    reason: { ...explanation.reason, facts: { ...explanation.reason.facts, seen } },
  };
}

/** If the request that made the effect then refused its client, and nothing else concerns the order, this describes only that request. */
function loneRefusalText(made: CallEvent, failure: FailureContext): string | undefined {
  const origin = failure.originOf(made);
  const isUnrelated = ({ name, request }: CallOrigin) =>
    name === GIVEN || (request !== undefined && !failure.mayBeForAffectedOrder(request));
  const isOnlyRelatedOrigin = failure.origins.every((each) => each === origin || isUnrelated(each));
  const hasNothingElseFailed = hasNoFailureOrDelay(failure) && !failure.events.some(isCrash);
  if (origin.request?.outcome !== 'refused' || !isOnlyRelatedOrigin || !hasNothingElseFailed) return undefined;
  const writesSince = origin.calls.filter((call) => timeOf(call) >= timeOf(made) && !isReading(call));
  return `${failure.name(origin)} ${failure.describeAll(writesSince, origin.request)}`;
}
