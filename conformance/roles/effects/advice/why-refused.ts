/** Why a server turns a request away although no fault was injected. Most often the file lacks a member. */
import type { Spec } from '../file/spec.ts';
import type { CallEvent } from '../history/events.ts';
import { type Evidence, replyOf, requestText } from './evidence.ts';
import { type Advice, advise } from './reasons.ts';

/** The variable that most likely has the secret of a webhook. */
function secretOf({ env, server, passEnv = [] }: Spec): string | undefined {
  const names = [...Object.keys({ ...env, ...server?.env }), ...passEnv];
  return names.find((name) => /HOOK|SIGN|HMAC/i.test(name)) ?? names.find((name) => /SECRET$/i.test(name));
}

export function whyRefused(spec: Spec, evidence: Evidence, failed: CallEvent | undefined): Advice {
  const facts = { request: failed?.label ?? requestText(failed), reply: replyOf(failed) };
  const calls = evidence.callsBetween(failed);
  const missed = calls.find(({ failure }) => failure === 'not_found');
  if (missed !== undefined) return advise('works/no-object', { ...facts, call: missed.label, service: missed.to });
  const { status = 0, demands } = failed ?? {};
  const secret = secretOf(spec);
  const isAtDoor = [400, 401, 403].includes(status) && calls.every(({ effect }) => effect === null);
  if (demands === 'signature' || (isAtDoor && secret !== undefined && /hook/i.test(facts.request)))
    return advise('works/signature', { ...facts, secret: secret ?? 'WEBHOOK_SECRET' });
  if (demands === 'key' && spec.key === undefined) return advise('works/no-key', facts);
  if ([401, 403, 419].includes(status)) return advise('works/login', facts);
  const action = spec.actions.find(({ name }) => name === failed?.effect);
  const isPaid = evidence.context.all.some((each) => each.type === 'late' && each.call.isPage === true);
  if (action !== undefined && action.after.length > 0 && isPaid && status !== 404) return advise('works/paid', facts);
  if (action?.after.length === 0 && spec.actions.length > 1) return advise('works/too-early', facts);
  return advise([404, 405].includes(status) ? 'works/no-route' : 'works/refused', facts);
}
