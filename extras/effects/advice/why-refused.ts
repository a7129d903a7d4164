/**
 * Guesses for `diagnosis.ts` why a server refuses a request although no fault was injected (EFFECT-WORKS). Most often the effects file lacks a field, such as a
 * signature, a login or an earlier action. The guesses are tried from the most specific to the most general, and `file-causes.ts` has their texts.
 */
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, isUnclear } from '../../../conformance/harness/events/events.ts';
import { type Evidence, replyTextOf, requestText } from './evidence.ts';
import { advise, type FailureAdvice } from './reasons.ts';

/** Laravel responds 419 to a request without its CSRF token. */
const NOT_LOGGED_IN = [401, 403, 419];
const NO_SUCH_ROUTE = [404, 405];

/** Returns the name of the environment variable that most likely has the secret of a webhook. */
function secretOf({ env, server, passEnv = [] }: Spec): string | undefined {
  const names = [...Object.keys({ ...env, ...server?.env }), ...passEnv];
  return names.find((name) => /HOOK|SIGN|HMAC/i.test(name)) ?? names.find((name) => /SECRET$/i.test(name));
}

/** `failed` is the last request that did not succeed. `leftHeld` has the effects of which the order still has a hold in the end. */
export function whyRefused(
  spec: Spec,
  evidence: Evidence,
  failed: CallEvent | undefined,
  leftHeld: readonly string[],
): FailureAdvice {
  const facts = { request: failed?.label ?? requestText(failed), reply: replyTextOf(failed) };
  const laterCalls = evidence.callsBetween(failed);
  const notFound = laterCalls.find(({ failure }) => failure === 'not_found');
  if (notFound !== undefined)
    return advise('works/no-object', { ...facts, call: notFound.label, service: notFound.to });

  // `demands` says whether the response asks for a signature or for an idempotency key.
  const { status = 0, demands } = failed ?? {};
  const secret = secretOf(spec);
  const isRefusedAtOnce = [400, 401, 403].includes(status) && laterCalls.every(({ effect }) => effect === null);
  const looksLikeUnsignedWebhook = isRefusedAtOnce && secret !== undefined && /hook/i.test(facts.request);
  if (demands === 'signature' || looksLikeUnsignedWebhook)
    return advise('works/signature', { ...facts, secret: secret ?? 'WEBHOOK_SECRET' });
  if (demands === 'key' && spec.key === undefined) return advise('works/no-key', facts);
  if (NOT_LOGGED_IN.includes(status)) return advise('works/login', facts);

  if (failed !== undefined && isUnclear(failed) && leftHeld.length > 0)
    return advise('works/hold-left', { ...facts, effects: leftHeld.join(' as well as ') });

  const action = spec.actions.find(({ name }) => name === failed?.effect);
  const hasCustomerPaid = evidence.context.all.some((each) => each.type === 'late' && each.call.isPage === true);
  const followsOtherAction = action !== undefined && action.after.length > 0;
  if (followsOtherAction && hasCustomerPaid && status !== 404) return advise('works/paid', facts);
  const mayLackEarlierAction = action?.after.length === 0 && spec.actions.length > 1;
  if (mayLackEarlierAction) return advise('works/too-early', facts);
  return advise(NO_SUCH_ROUTE.includes(status) ? 'works/no-route' : 'works/refused', facts);
}
