/**
 * A pattern for `why-seen.ts`. It explains an effect that is missing in the program's own records by a write or a message that never arrived, and that the
 * program has not sent again. For example, an UPDATE got an error, and the request still reported success. A *port call* is a message at a raw TCP port, and a
 * `push` is one that the server there sends to the program.
 */
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { isToStoreOrOwnService, isUnknownProtocolCall } from '../history/calls.ts';
import { hasFailed } from '../history/statements.ts';
import type { FailureContext } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { advise } from './reasons.ts';

const isLostOnTheWay = (call: CallEvent): boolean =>
  call.exchange === 'push' ? call.fault !== null : call.fault === 'request-lost' || call.fault === 'error-before';

export function lostWritePattern(failure: FailureContext): Explanation | undefined {
  const { calls, finding } = failure;
  if (!failure.isMissingEffect || finding.isAtProvider === true) return undefined;
  const lost = calls.findLast((call) => isToStoreOrOwnService(call) && isLostOnTheWay(call));
  if (lost === undefined) return undefined;
  const later = calls.slice(calls.indexOf(lost) + 1);
  if (later.some((call) => call.label === lost.label && !hasFailed(call))) return undefined;

  const origin = failure.originOf(lost);
  const who = failure.name(origin);
  if (lost.exchange === 'push') return advise('lost/push', { seen: `${who} ${failure.describe(lost)}` });
  /** A request that has failed claims nothing. Then its retry is to blame, which another pattern explains. */
  if (origin.request === undefined ? !isUnknownProtocolCall(lost) : origin.request.outcome !== 'ok') return undefined;
  const seen = `${who} ${failure.describeAll([lost], origin.request)}`;
  return advise(isUnknownProtocolCall(lost) ? 'lost/message' : 'lost/write', { seen });
}
