/** Writes calls and responses to the log of messages that a failed case keeps. A URL of the vendor's service may have a secret in it. */
import type { Transcript } from '../../harness/process/transcript.ts';
import { formOfHookCall, type HookResponse } from '../../kit/hooks/wire.ts';
import type { HookCall, Hooks } from '../../kit/sink/hooks.ts';

/** Returns the text without its secrets. */
type Hide = (text: string) => string;

/** Hides the secrets in each string that the hooks have put into the response. The reference stays, since later calls need it. */
export function responseWithoutSecrets(returned: HookResponse, hide: Hide): HookResponse {
  const { why, response, thrown } = returned;
  return {
    ...returned,
    ...(why !== undefined && { why: hide(why) }),
    ...(response !== undefined && { response: hide(response) }),
    ...(thrown !== undefined && { thrown: { ...thrown, message: hide(thrown.message) } }),
  };
}

/** Logs a call. The secrets in its references are hidden, since a reference may be a link to the service. */
export function logCall(transcript: Transcript | undefined, hook: keyof Hooks, call: HookCall, hide: Hide): void {
  const shown = { ...call, reservationReference: hide(call.reservationReference) };
  if (call.parentReference) shown.parentReference = hide(call.parentReference);
  transcript?.note('>', {
    hook,
    /** Most calls are never shown, so the fields are only worked out on demand. */
    get fields() {
      return Object.fromEntries(new URLSearchParams(formOfHookCall(shown)));
    },
  });
}

export function logResponse(
  transcript: Transcript | undefined,
  hook: keyof Hooks,
  response: HookResponse,
  hide: Hide,
): void {
  const shownReference = response.reference && { reference: hide(response.reference) };
  transcript?.note('<', { hook, ...response, ...shownReference });
}
