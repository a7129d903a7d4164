/**
 * A part of the table in `causes.ts`: the reasons for which a program fails even without faults. The mistake is then most likely in
 * the effects file, so each fix names the field to change.
 */

const TURNED_AWAY = '{request} was {reply}';
const NEVER_CARRIED_OUT = '{request} was {reply}, and was not carried out afterwards';

export const EFFECTS_FILE_REASONS = {
  'works/refused': {
    cause: TURNED_AWAY,
    fix: 'check "body" (or "form"), "headers" and "id" in the file, and the answers of the mock',
  },
  'works/hold-left': {
    cause: '{request} was {reply} at every try, and {effects} is left held',
    fix: 'release the hold before the program gives the request up, and respond with a 4xx to a request that can never succeed. If this one should succeed, check its "call", "body", "headers" and "after"',
  },
  'works/no-route': { cause: TURNED_AWAY, fix: 'check the method and path in "call", and that what it names exists' },
  'works/too-early': {
    cause: TURNED_AWAY,
    fix: 'if it needs another action first, name that under "after"; it is then never sent before that action. Otherwise check its "call", "body" and "headers"',
  },
  'works/paid': {
    cause: `${TURNED_AWAY}, after the customer had paid`,
    fix: 'if it is meant for an order that is not paid yet, give it "unpaid": true. Otherwise check its "body" and "headers"',
  },
  'works/no-key': { cause: TURNED_AWAY, fix: 'say where the client sends its key: "key": "header:Idempotency-Key"' },
  'works/login': {
    cause: TURNED_AWAY,
    fix: 'put a fixed token into the "headers" of the server, or log in by a step of "given" (docs/extras/effects/applications.md)',
  },
  'works/signature': {
    cause: TURNED_AWAY,
    fix: 'give the server the field "sign", with "env:{secret}" as its "secret". If the signature is not a plain HMAC in the header Signature, name its kind there too (docs/extras/effects/providers.md)',
  },
  'works/no-object': {
    cause: `${TURNED_AWAY}, after {call} had named something that {service} does not have`,
    fix: 'if it must exist before, make it by a step of "given" with "at": "{service}", and "keep" its id, which is new in every run (docs/extras/effects/applications.md)',
  },
  'works/exit': {
    cause: 'it {said}',
    fix: 'if it misses something in an answer of the mock, add that under "answer"; if it misses a variable, under "env"; check "outcome"',
  },
  'works/many-calls': {
    cause: 'it made more than {calls} calls, and was ended',
    fix: 'if it needs so many, raise limits.calls in the file: "limits": { "calls": … }',
  },
  'served/unfinished': { cause: '{request} was {reply}, and the work that followed has not made the effect', fix: '' },
  'served/pending': {
    cause: NEVER_CARRIED_OUT,
    fix: 'if the program waits for an event, give its provider "webhook": { "to": "POST /…" }. If the work only takes longer than the horizon, lengthen that by "clock"',
  },
  'served/accepted': {
    cause: NEVER_CARRIED_OUT,
    fix: 'if that is an event, give the provider "webhook": { "to": "POST /…" }, and the request "pending": { "status": 202 }. If it is a job, name it as "recover"; if it only takes longer than the horizon, lengthen that by "clock"',
  },
} as const;
