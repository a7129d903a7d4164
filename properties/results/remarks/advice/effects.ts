/**
 * The advice that `finality explain ID` and the generated reference print for each remark of `test effects`. The keys are the ids of
 * `../effects.ts`. `tried` says what the run did and saw, `why` what that can cost in production, and `repair` what to change. Names in
 * backticks are mostly fields of the effects file.
 */
import type { AdviceTable } from '../definition.ts';

export const EFFECTS_ADVICE = {
  'no-outcome': {
    tried:
      'The test client sent a request under faults, and retried it after the last fault had ended. No response said clearly that the request had succeeded or failed.',
    why: 'The client cannot learn the outcome, so a customer may be charged for an order that looks failed, or may order again.',
    repair:
      'Let a retry finish the interrupted work or return its stored result, and let a lock on an idempotency key expire. If the response is clear, add a `done` or `failed` matcher for it; accept the warning only if clients learn the outcome in another way.',
  },
  'repeat-refused': {
    tried:
      'The test client sent a request that had succeeded a second time. The duplicate got an error, and not the first result.',
    why: 'A client retries when it has missed the first response. It takes the error for a failure, although the effect exists.',
    repair:
      'Store the result under the idempotency key, and return it for every duplicate. If your clients know that this error means "already done", add a `done` matcher for it to the route.',
  },
  'unsafe-repeat': {
    tried:
      "The test client sent a request twice, although neither `key`, `idempotent` nor an MCP tool's `idempotentHint` made that retry safe. The duplicate broke a rule.",
    why: 'A client, proxy or agent that retries after a timeout causes the same violation, such as a second charge.',
    repair:
      "Deduplicate requests by an idempotency key, and say where it goes in the file's field `key`. Accept the warning only if no client ever retries this request.",
  },
  'doubtful-violation': {
    tried:
      'A run broke a rule, but another action may explain that, and the file does not say what that action may do. For example, an action of another customer names no order, so it may be meant to act on all orders.',
    why: 'If the other action is not meant to have that result, the violation is real, such as a seat that is sold twice or a hold that is never released.',
    repair:
      'Say what the action in the message does, by its fields `makes`, `undoes` and `leaves`, and put `{order}` into its request if it concerns one order. Accept the warning if the message describes what you intend.',
  },
  'undone-double': {
    tried:
      'Under a fault, the program made an effect twice at its provider for one request. Only one of the two was left in the end.',
    why: 'The customer sees two charges or holds for a while, and keeps both if the program crashes before it has undone one.',
    repair:
      'Retry the call under the idempotency key of its first try, or look the first try up before you call again. Accept the warning if the provider offers neither, and a short-lived duplicate does no harm.',
  },
  'retry-without-key': {
    tried:
      'A call to a provider that takes idempotency keys met a fault. The program sent the call again with another key, or with none.',
    why: 'The provider cannot recognise the retry. Whenever the first try has taken effect and only its response was lost, the effect happens twice.',
    repair:
      'Derive the key from the order, or store the key before the first try, and send the same key with every retry. If duplicates do no harm, give the effect `atLeastOnce: true`.',
  },
  'acted-while-unknown': {
    tried:
      'A call to a provider ended without a clear response, as after a timeout. The program then undid the effect or reported an outcome, before a retry, a lookup or a webhook had told it what had happened.',
    why: 'The call may still take effect afterwards, and leave a charge or a hold that the program does not know of.',
    repair:
      'Retry the call under the same key, or look it up, until its outcome is clear, and report the order as pending meanwhile. Accept the warning if a reconciliation outside the test settles such orders.',
  },
  'job-not-done': {
    tried:
      'The program accepted a job, and the job met faults. Its effect never came, and the test saw no record that shows the job as failed.',
    why: 'The customer has been told that the work is accepted, and perhaps nobody learns that it was dropped.',
    repair:
      'Retry the job, or record its failure where a query under `books` reads it; if the retry comes later than the test waits, raise `clock`. Accept the warning if the job goes to a dead-letter queue that somebody watches.',
  },
  'pending-not-done': {
    tried:
      "The test let time pass before an action, and the program's response to the action matched `pending`. The program never called the provider for an effect of that action.",
    why: 'If clients take that response for a promise, the order is lost without notice, for example because a hold or a session has expired meanwhile.',
    repair:
      'Refuse a request that comes too late, or carry it out. If the response is a promise, remove its `pending` matcher, so that the missing effect fails the test; accept the warning if the program may decline later and tells the customer.',
  },
  'next-action-refused': {
    tried:
      'An action succeeded in spite of a fault. The program then refused an action that comes `after` it, and that succeeds in a run without faults.',
    why: 'The refusal breaks no rule, but the order may be stuck: for example, it is paid, and can be neither shipped nor refunded.',
    repair:
      "Look for a write that the fault has skipped, such as the order's new state, and let the retry complete that write. Accept the warning if the refusal is temporary, and clients try again.",
  },
  'hold-expired': {
    tried:
      "The program made a hold at a provider, and neither captured nor released it. The hold ended when the test moved the clock past the provider's `expires.hold`.",
    why: "The customer's money or the stock stays blocked until the expiry, which takes days for a card.",
    repair:
      "Release the hold when its order fails or is abandoned, also after a crash. Accept the warning if you rely on the provider's expiry on purpose.",
  },
  'second-payment-page': {
    tried:
      'The program gave the customer more than one payment page for an order. The customer paid on one page, and another stayed open.',
    why: 'A customer with two browser tabs or an old link can pay twice.',
    repair:
      'Create the page under an idempotency key of the order, return the stored page for a duplicate request, or close the old page when you make a new one. Accept the warning if you refund a second payment automatically.',
  },
  'invariant-awaits-poll': {
    tried:
      "In a run without faults, an invariant under `always` stayed false for longer than `limits.repairMs`. It became true only at the worker's next poll.",
    why: 'Whoever reads the data in that interval sees a state that your invariant forbids.',
    repair:
      'If the invariant may lag until the worker runs, give it `eventually: true`, or raise `limits.repairMs`. Otherwise make the related writes in one transaction.',
  },
  'fails-for-slow-client': {
    tried:
      "In a run without faults, the test client waited for the program's background work before it sent its next request. A rule was then broken.",
    why: 'Real customers pause between requests. A late request may rightly have no effect, but the program may also confirm an order whose hold a job has released meanwhile.',
    repair:
      'Let the late request check the present state of its order, and refuse it if the order has expired. Accept the warning if the late request is meant to have no effect.',
  },
  'store-not-used': {
    tried:
      'The harness started the database or the Redis that the file names, and watched its connections. The program neither read nor wrote there in any run.',
    why: 'The program may keep its data in another store, such as that of your development set-up. Its statements then get no faults, so a lost write would pass.',
    repair:
      "Check that the program takes the store's address from the variable or the host name that the file gives it. If the tested actions do not need the store, remove the store from the file. Accept the id with its subject if the program needs the store only to start.",
  },
  'process-died': {
    tried:
      'A server or a worker ended during a run, although the test had not killed it. The message has its exit status and its last output.',
    why: 'A crash ends all open work of that process, so one bad response or lost connection hits other customers too.',
    repair:
      'Handle the error that the output shows, which is often an unhandled rejection or an error event of a database connection. Accept the warning if the process exits on purpose, and a supervisor restarts it.',
  },
  'later-order-fails': {
    tried:
      'The test sent an order without faults to processes that had served earlier orders. That order failed, although such an order succeeds after a new start.',
    why: 'Something in memory outlives an order, such as a stale cache, a leaked connection or a lock, and harms later customers until a restart.',
    repair:
      'Find what the earlier order leaves behind, and free it on every error path. If the program only cannot bear that the test resets its stores and providers between runs, give its service `fresh: true`.',
  },
  'doubled-once': {
    tried:
      'One run made an effect twice, sold more than there was, or let two exclusive actions both succeed. The same schedule passed on a new start.',
    why: 'A slow machine does not make a right program create a surplus effect. The usual cause is a rare race, which production traffic will hit.',
    repair:
      'Read the steps of that run with `--verbose`, and look for a check and a write that are not atomic, or a retry without its key. Do not accept the warning until you have found a cause outside the program.',
  },
  'failed-once': {
    tried: 'One run broke a rule that a timeout alone cannot break. The same schedule passed on a new start.',
    why: 'The violation has happened, so it can happen in production. It may come from a rare race, a late timer, or state that earlier orders have left.',
    repair:
      'Read the steps of that run with `--verbose`, and repair what they show. If the cause is only that the test resets the stores under a running process, give its service `fresh: true`.',
  },
  'late-once': {
    tried:
      'One run got no verdict, or a request in it did not end or succeed in time. The same schedule passed on a new start.',
    why: 'A busy machine can cause this, and the run has shown no wrong effect. If the same schedule is named again and again, the program may sometimes hang.',
    repair:
      'Run the test again on a quieter machine, or with fewer `--jobs`. If the program is just slow, raise `limits.runMs`.',
  },
  'stored-error': {
    tried:
      "The fault `error-stored` let a call take effect and return status 500, and the provider repeated that response for every retry under the same key. The order's outcome stayed unknown.",
    why: 'No retry can settle such a call, so the test does not blame the program. In production the order stays open until something else settles it.',
    repair:
      'Keep the key, since a new key would repeat the effect. Make sure that a webhook, a reconciliation or a person settles such orders.',
  },
  escalated: {
    tried:
      'The program ended with an exit code or an output that the file lists under `outcome.escalated`. So it claimed neither success nor failure.',
    why: "The test has no claim to compare with the effects, and each such order costs a person's time in production.",
    repair:
      'Nothing needs to change if a person really gets these orders. If the program escalates after a passing fault, let it retry under the same key first.',
  },
  'effects-not-compared': {
    tried:
      'The test tried to assign each effect to its order. Either a call to a provider named neither of two open orders, or an effect under `allOrNone` shared no value of `same` with another effect.',
    why: 'A duplicate or missing effect among those calls would pass.',
    repair:
      "Let each call carry the order's name or a value from `keep`. Set `same` of each effect to the request field that has this value.",
  },
  'request-not-sent': {
    tried:
      'The test paused a request or a job in order to run a concurrent one. The concurrent one never began: an earlier step was refused, its webhook never came, or the program did not take it up meanwhile.',
    why: 'That race was not tested. A lock in memory or a single connection hides races that two processes will have in production.',
    repair:
      'If a step was refused, let `given` provide enough stock or funds for two customers. If the program serves one request at a time, give its service `replicas: 2`; if a second worker starts slowly, raise `limits.repairMs`.',
  },
  'faults-left-out': {
    tried:
      'The calls or statements in the message got none or only some of their faults. The test spares polls and housekeeping, and cannot inject a fault into a call that comes only in some runs.',
    why: 'That is harmless for a health check or an idle poll. If such a call moves money or takes a job, a bug in its error handling would pass.',
    repair:
      'Check whether any of those calls belongs to an order, and cover such a call with a test of your own. If the message concerns a saved failure, run the whole search again.',
  },
  'path-not-reached': {
    tried:
      'The program retried a call until the injected outage ended, so it never gave up. Or a step under `given` made the payment page, so no run had a customer who pays and never returns.',
    why: "The code that gives up and compensates, or that learns of a payment without the customer's return, was not tested.",
    repair:
      "For an outage, raise `limits.outageTries` and `limits.outageMs` above the program's own retry limits, unless it retries for ever on purpose. For a payment page, move that request from `given` to `actions`.",
  },
  'real-time': {
    tried:
      "The test moves the program's clock, so that timeouts pass at once. A run went wrong only on that clock, or time could not be skipped far enough to judge the program.",
    why: 'A bug that needs a long wait, such as a hold that is released on a timeout, could pass in those runs.',
    repair:
      'Look for a wait on something that does not follow the clock, such as a server that is running already. Let the test start that server, as a service with `run` or `kind`.',
  },
  'field-never-seen': {
    tried:
      'The file names something, such as a route or a field of a request or response, that no run has seen. The message gives its place in the file.',
    why: 'A check that depends on that name has seen nothing, so a misspelt name can hide a bug.',
    repair:
      'Compare the name with what the program really sends, and correct it. If the program needs another request to get there, add that request to `actions`; otherwise delete the field.',
  },
  'refused-after-other-action': {
    tried:
      'A customer took several actions in turn, without faults. The program refused the last one, which succeeds if only the actions under its `after` come before it.',
    why: 'The refusal may be meant, as when a shipped order cannot be cancelled. If it is not, the order is stuck, and no retry helps.',
    repair:
      'If the refusal is not meant, look at what the further action has left behind, such as a second row of the order. Otherwise nothing needs to change.',
  },
  'effects-file': {
    tried:
      'The test compared the file with the runs. A field had no effect, or the program read a route of a mock that the file does not describe.',
    why: 'The file does not say what you may think it says. On an unknown route, the mock cannot respond as the real provider would.',
    repair:
      'Correct or delete the field in the message. Add an unknown route as `read` or `list` of its effect, or to the `routes` of its provider.',
  },
  'database-server': {
    tried:
      'The test used the database server that the field `server` names. It noticed a change outside its own copies, refused a statement of the set-up, ignored a parameter of the URL, or had to give the program your own login.',
    why: 'The verdicts stand, but other databases, roles or settings of that server may be affected by the test.',
    repair:
      'Check what the message names, and use a server that is only for tests. Remove `server` to let the test start its own, or remove `useServerLogin` to restrict the program to its copy.',
  },
  'failure-moved': {
    tried:
      'A saved failure passed with its faults at the saved points. The test then tried the same faults at neighbouring occurrences of those calls, and the same rule was broken again.',
    why: 'The bug is not repaired. A change of the program has only altered how often a call comes before the one that matters.',
    repair:
      'Repair the failure that the report shows. To keep a regression test, save the schedule that the message names in place of the old one.',
  },
} as const satisfies AdviceTable;
