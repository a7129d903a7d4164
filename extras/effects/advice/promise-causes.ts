/**
 * A part of the table in `causes.ts`: why a program has refused the commit of its own reservation. `../check/rules/promise.ts` chooses the code, and supplies
 * the facts: `{prepare}` and `{commit}` are the two requests, `{reply}` is the response to the commit, `{length}` the time between them, and `{service}` the
 * service that took the prepare. A brace that a space follows is literal JSON.
 */

export const REFUSED_COMMIT_REASONS = {
  'promise/expired': {
    cause: '{prepare} succeeded, {length} passed, and {commit} was {reply}, although no abort was sent',
    fix: 'keep a reservation until its commit or its abort arrives, since the other participants may have committed. If your contract lets reservations expire, state the time that you promise in "expires.hold" of the service {service}, as in "expires": { "hold": "15m" }',
  },
  'promise/forgotten': {
    cause: '{prepare} succeeded, the program was restarted, and {commit} was {reply}, although no abort was sent',
    fix: 'write a reservation to a store before you say yes, and keep open reservations at a start',
  },
  'promise/refused': {
    cause: '{prepare} succeeded, and {commit} was {reply}, although no abort was sent and no provider declined',
    fix: 'if a commit meets an error, keep the reservation and respond with 503, so that the client tries again',
  },
} as const;
