/**
 * The advice that `finality explain ID` and the generated reference print for each remark of the suites for hooks, sinks and other roles. The
 * keys are the ids of `../suites.ts`. `tried` says what the run did and saw, `why` what that can cost in production, and `repair` what to
 * change. The *subject* of a remark is the part after the colon in an id such as `clock-not-moved:store`.
 */
import type { AdviceTable } from '../definition.ts';

export const SUITE_ADVICE = {
  'balance-after-many-orders': {
    tried:
      'The case `hooks-many-orders` made many payments on one account, 110 by default. Afterwards `ledger.balance` differed from what those orders should have left.',
    why: 'Code that reads only the first page of a list, or only the latest orders, books wrong amounts for your busiest customers.',
    repair:
      'Check that the hooks and `ledger.balance` read every page. If you charge a fee or give a reward, let `ledger.balance` allow for it, or accept the warning.',
  },
  'no-outcome-after-many-orders': {
    tried:
      'The case `hooks-many-orders` made many payments on one account. A hook then threw, timed out or asked for a later try at every retry.',
    why: 'The kit retries such a call without end, so the transaction stays open and its funds stay blocked.',
    repair:
      "Look for a leaked connection, or work that grows with the account's history. If a rate limit is the cause, raise it for the test or lower `ledger.pastOrders`.",
  },
  'forgets-keys': {
    tried:
      'Days or weeks after an order had ended, the suite looked its key up, sent a late `reserve`, or read the balance. The payment was absent, a new hold was made, or `paid` had fallen.',
    why: 'A transaction that is resumed so late is paid twice, or keeps a hold that nothing ends.',
    repair:
      'Let every hook read the archive too, or keep the keys. Accept the warning only if you delete old keys on purpose, and no transaction stays open for that long.',
  },
  'received-differs': {
    tried:
      'The suite read `ledger.received` before and after the payments and refunds of a case, and the sum had changed by another amount.',
    why: "Unless others have paid meanwhile, the payees get more or less than the payers' accounts have lost.",
    repair:
      'Let the test start the service and its stores. It is then the only payer and can move every clock, so a wrong sum fails with its steps.',
  },
  'obeys-any-caller': {
    tried:
      'The suite repeated calls of your hooks without the header `Finality-Secret`, and with a wrong value in it. A hook responded with an outcome.',
    why: 'Anyone who can reach the port, such as any user of the machine, can reserve, post or release money.',
    repair:
      'Respond with status 401 unless that header equals the environment variable `FINALITY_HOOKS_SECRET`, as the starters do. Accept the warning only if something else, such as a proxy, authenticates every caller in production.',
  },
  'clock-not-moved': {
    tried:
      'The test moves clocks forward, so that timers, expiries and clean-up jobs run early. It could not move the clock that the subject names, was not allowed to skip weeks there, or had to keep the program from a server outside the test, and the message says why.',
    why: 'A program that frees a reservation on a timeout would pass. In production it then refuses the payment of a transaction that has been committed.',
    repair:
      'Let the test start the program and its servers (`provider: { run }` and `database: { kind, setup }`, or `run` and `kind` in a file) on Linux with a C compiler, and give a whole sink the capability `virtualClock`. `longSkips: true` allows a skip of weeks on a store or service that runs already, but removes the protection of all your data, so that your jobs may really delete it. If a clock cannot be moved, check yourself that nothing ends a reservation early, and accept the id with its subject.',
  },
  'violated-behind-fence': {
    tried:
      'Once the clock of a program has led by more than ten minutes, the test ignores its changes to files outside the test, and keeps it from other servers. The program has got an error, or could have read such a change back, and a check has failed afterwards.',
    why: 'The violation is a real bug, unless the program needs the data that it could not change. The test cannot tell the two apart.',
    repair:
      'Repair the violation. Or let the program write its logs and other files into `dataDir` (FINALITY_DATA_DIR), and use only servers that the test starts: the run then passes, or fails with a cause. For hooks and `test effects`, `longSkips: true` lifts the fence. That removes the protection of your data, so that your jobs may really delete it.',
  },
  'power-not-cut': {
    tried:
      'The program keeps files in its data folder, so the test wanted to cut the power after each kind of response. The supervisor that does so cannot run on this machine, and the message says why.',
    why: 'A program that responds before its data is synced would pass. In production, a power cut then takes back a reservation or a payment that it has confirmed.',
    repair:
      'Run the test on Linux 5.19 or later with a C compiler. If no such machine is at hand, check yourself that each write is synced before the response, and accept the id.',
  },
  'hold-length-not-stated': {
    tried:
      'The case `hooks-time` made a hold through the routes of your API, let days pass, and could not post the hold. The routes are not told how long a hold must last.',
    why: 'The kit would promise a payment for longer than your API keeps its hold. In production, the API then refuses the payment of a transaction that has been committed.',
    repair:
      'State the length in the service of the effects file, as in `expires: { hold: 7d }`. The suite tests that length, and the kit refuses to promise more.',
  },
  'books-not-seen': {
    tried:
      'The hooks keep the funds themselves, and the test has no `ledger`. The case `hooks-balance` could not measure the free funds by reservations either.',
    why: 'The suite sees no balance, so an overdraft, a lost update or a wrong amount would pass.',
    repair:
      'Add the option `ledger`, whose `open` makes an account with given funds, and whose `balance` reads it; neither `list` nor `always` takes its place. Accept the warning only if your service has no balances or stock.',
  },
  'currency-ignored': {
    tried:
      'The case `hooks-acts` opened an account in EUR, and sent an order in JPY for it. The hooks accepted the order, and `free` fell by exactly its amount.',
    why: 'An order for 1,900 yen then takes 19 euros, and one for 19 pounds does too.',
    repair:
      'Let `reserve`, or the `post` of post-only hooks, refuse an act whose `currency` is not that of its account, or convert the amount. Accept the warning only if no other currency can reach your hooks.',
  },
  'service-not-killed': {
    tried:
      'The suite restarted your service once, to see whether it may kill it. The service did not start again, or had lost its payments, so no case killed it.',
    why: 'No crash of the service was tested. If the real service loses its books in a restart, every deployment loses holds and payments.',
    repair:
      'Let the service keep its books across a start; `kills: true` in `provider`, or in its service of the effects file, fails the test and shows what it loses. If the service is a test double, write `kills: false` there.',
  },
  'needs-one-replica': {
    tried:
      'With a `database` and a `ledger`, the suite runs two processes of the hooks or of your service. A case failed twice with two and passed twice with one, or the second process did not start.',
    why: 'A mutex or a cache in memory protects only one process. With a second one, also during a rolling deployment, the same funds can be spent twice.',
    repair:
      'Set `replicas: 2` to see the failure with its cause, and move the lock or the state into the database. If production never runs two processes, set `replicas: 1`: as an option for the hooks, and in `provider` for the service.',
  },
  'failed-on-moved-clock': {
    tried:
      'The suite left a request without a response, and moved the clock of the hooks some seconds ahead so that their timeout came at once. A rule was broken, and the same case then passed in real time.',
    why: 'Either the hooks have a race that does not show in every run, or they rely on their clock agreeing with that of their service or store.',
    repair:
      "Read the failure in the message, and let one clock, such as the database's, decide every deadline. Accept the warning only if clock skew is the cause, and production rules out a skew of some seconds.",
  },
  'violated-once': {
    tried:
      'A case broke a rule in a way that a slow machine cannot explain. The case passed when the suite repeated it on a new process, with longer timeouts or with the same replicas.',
    why: 'The violation has happened, so it can happen in production. The usual cause is a race that does not show in every run.',
    repair:
      'Read the failure in the message, and repeat its case with `--case ID` or the option `cases`. Do not accept the warning until you have found a cause outside the program.',
  },
  'money-missing-once': {
    tried:
      'After a fault in a store, an account had a wrong balance. The suite ran the case again to see whether a background job moves the money later, and saw neither such a job nor the wrong balance.',
    why: 'Money that goes missing in one run out of two points to a race in the handling of store errors.',
    repair:
      'Check that each hook moves the money and marks its key in one transaction, and that it never responds "done" after an error of the store. Accept the warning only if a job that the test does not start corrects such balances.',
  },
  'balance-after-restart': {
    tried:
      'The suite restarted your service in order to put relays between it and its stores. The service still worked, but an account with an earlier payment or reservation had a wrong balance.',
    why: 'Every deployment or crash would change balances in the same way.',
    repair:
      'Look for start-up code that frees open holds or books entries again, and for amounts that exist only in memory. Do not accept the warning for a service that keeps real funds.',
  },
  'webhook-refused': {
    tried:
      'The mock of your provider sent a webhook to the route in `webhook.to`, and retried it while no hook was running. No try got a status of 2xx.',
    why: 'A provider gives a webhook up in the end, so your service never learns of that payment or expiry.',
    repair:
      'Check that `to`, `secret` and `signature` under `webhook` fit your handler. Let the handler acknowledge events that it does not need, or list only the needed ones in `webhook.events`.',
  },
  'outside-contract': {
    tried:
      'The program sent something that the contract of its role does not define, such as a line on stdout that is no message, or a response to no open request. The warning quotes it.',
    why: 'The test ignores such a message, but a real peer may fail on it. It can also be a garbled form of a message that was meant to count.',
    repair:
      'Write logs to stderr, respond to each request exactly once, and compare your messages with what `finality schema adapter` prints for your role. Accept the warning for output that you cannot switch off, such as the banner of a runtime.',
  },
  'foreign-effect': {
    tried:
      'The suite listed the effects and reservations in the real system behind the sink. One of them has an id that this run has not issued.',
    why: 'Either another client uses that system, or the sink has made a payment or a reservation that nobody has ordered.',
    repair:
      'Test on an empty system that nobody else uses, and check that the sink passes on the ids that it is given. Accept the warning if the entry in the message comes from another client or an earlier run.',
  },
  'left-standing': {
    tried:
      "The suite canceled a task of the agent, and then listed the task's effects through the probe. At least one effect was still there.",
    why: 'A2A does not demand that a cancel undoes anything. But a delegator that takes "canceled" for "nothing has happened" leaves a booking or a charge behind.',
    repair:
      "Let the agent undo a task's effects when the task is canceled, and enforce that with `--left-standing fail`. Accept the warning if your delegators know that they must undo the effects themselves.",
  },
  'cancel-error': {
    tried:
      'The suite sent a cancel, and the agent responded with neither the task nor an error that A2A defines for a cancel.',
    why: "The delegator cannot tell whether the task goes on, so it can neither rely on the task's effects nor compensate them.",
    repair:
      "Respond with the task, or with `TaskNotCancelableError` or `TaskNotFoundError`, and catch exceptions in the agent's handler of cancels. Accept the warning if the error is temporary, and your delegators retry a cancel.",
  },
  'card-signature': {
    tried:
      "The suite verified the agent's card with the key of `--card-key`. The signature fits only a serialisation of the card that some SDKs do not use.",
    why: 'A delegator on another SDK takes the card for forged, and refuses the agent.',
    repair:
      'Sign the card in the canonical form of RFC 8785, and leave out empty fields such as `"tags": []`; with the Python SDK, use a version after 1.1.2. Accept the warning if all your delegators verify the card as you sign it.',
  },
  'unknown-effect': {
    tried:
      "The suite compared the agent's statement of a task's effects with what the probe lists. The statement has a reference that the probe does not show.",
    why: 'Either the agent reports an effect that does not exist, or the probe misses effects, and the suite cannot check what becomes of those.',
    repair:
      'Let the program of `--probe` list every kind of effect, under the same `reference` as in the statement. Accept the warning for an effect that no probe can see, such as a sent e-mail.',
  },
  'violated-in-some-order': {
    tried:
      'The check merged the logs of several parties into orders of steps that fit their messages. A property is violated in such an order, but the message gives a reason to doubt that this is a bug of the program.',
    why: 'Timing may rule that order out, or the property may assume bounds, parties or values that this run did not keep to. Otherwise the violation is real.',
    repair:
      'Read the steps, and repair the program if they can happen and the property is meant for such a run. Accept the warning if the reason in the message applies.',
  },
  misdelivered: {
    tried:
      'The check matched each received message in the logs with its sending. A party got a message twice or out of order, which the `network` of the model rules out.',
    why: 'The model was verified for a better network than the real one, so its results do not cover this run.',
    repair:
      'Let `network` allow what has happened, by `repeats` or `order`, and run `finality verify` again. If the party has only logged one receipt twice, correct its logging.',
  },
  'balance-not-read': {
    tried:
      'The case `hooks-many-orders` made many payments on one account. Afterwards `ledger.balance` failed, and the message has its error.',
    why: 'A wrong balance after many orders would pass. The responses of the hooks were still checked.',
    repair:
      'Let `ledger.balance` work on an account with a long history, and let it wait and retry if your service has a rate limit.',
  },
  'reverse-not-tested': {
    tried:
      "The suite called `reverse` for a payment. The amount did not come back to the account's free funds, or the hook failed before it sent any request to the test provider.",
    why: 'A refund that is made twice, or is lost after a fault, would pass.',
    repair:
      'If refunds go back to the account, let `reverse` add its amount to what `ledger.balance` returns as `free`; if the message has an error, repair that first. If refunds go elsewhere, cover them with a test of your own.',
  },
  'passed-with-more-time': {
    tried:
      'A case failed in a way that a late response can explain. It passed when the suite repeated it on a new process with longer timeouts.',
    why: 'A busy machine is the usual cause, and the repetition counts. If the same case is named in every run, the program may be too slow for its own deadlines.',
    repair:
      'Run the test on a quieter machine, or with fewer `--jobs`. If the remark stays, look for the slow call in the failure that the message quotes.',
  },
  'schedules-without-verdict': {
    tried:
      'After its named cases, the suite ran generated schedules of calls and faults. Some of them could not be checked to their end, and the message gives the first reason.',
    why: 'Those schedules have tested nothing. If they are more than a tenth of all, the check `random schedules` has no verdict either.',
    repair:
      'Remove the cause that the message names. If that is a timeout, run with fewer `--jobs`, or raise `--call-timeout`.',
  },
  'call-timed-out': {
    tried:
      'A party did not respond to a call, or an agent did not finish a task, within `--call-timeout`. The test went on without waiting for the end.',
    why: 'What the program does after that time was not seen, such as a late effect of a canceled task.',
    repair:
      'Raise `--call-timeout`, which is in milliseconds, above the time of your slowest call or task. If the call should be quick, find out why it hangs.',
  },
  'changes-ignored': {
    tried:
      'The suite moved the clock of your hooks ahead by more than ten minutes. From then on it answered their changes of files outside the test, and their signals to other processes, as if those had been carried out.',
    why: 'That keeps a clean-up job from deleting real data. The lines that the hooks have logged to such a file are lost.',
    repair:
      'Nothing needs to change. To keep a log, let the hooks write it into `dataDir` (FINALITY_DATA_DIR), or to stderr.',
  },
  'future-in-store': {
    tried:
      'The suite moved the clock of your programs ahead by more than ten minutes. It puts the data of a store that it has started back afterwards, but never changes a store that you give by its URL.',
    why: 'A job may have queued work there, such as "purge what is older than a week". The hooks stay fenced until the process of the test ends, but any other program would carry that work out.',
    repair:
      'Empty the store before another program uses it, or let the test start the store, by `database: { kind, setup }`.',
  },
  'attempt-not-found': {
    tried:
      'The test names one attempt of a case, which interrupts a call before one of its statements, writes or requests.',
    why: 'The call no longer takes that step, as after a change of its SQL. The whole case has all attempts of the present code, but takes longer.',
    repair: 'Name the case in place of the attempt, or leave the test as it is.',
  },
  'late-hold': {
    tried:
      "The suite sent your API's route `abort` for a new key, and then its route `prepare`. The abort succeeded, and the late prepare still made a hold.",
    why: 'Behind the kit this does no harm, since the kit sends a prepare of its own before such an abort. A try-confirm-cancel coordinator sends the abort alone, and nothing ever ends that hold.',
    repair:
      'Let the abort store a mark for its key even if there is no hold, and let the prepare refuse a marked key. Nothing needs to change if only the kit calls these routes.',
  },
  'lower-level': {
    tried:
      "A case failed, but it broke only a clause that is weaker than the run's level, such as a SHOULD at the default level `must`.",
    why: 'The program still conforms at this level. The clause recommends behaviour from which other parties gain.',
    repair:
      'Read the clause with `finality explain CLAUSE`. To make it count, give `--level should` or `--level may`, or the option `level`.',
  },
  'unknown-capability': {
    tried:
      'The program declared its capabilities when it started. One of the names is not in the contract of its role, so the suite ignored that name.',
    why: 'If the name is misspelt, the cases for the intended capability are skipped.',
    repair: 'Compare the name with what `finality schema adapter` prints for your role, and correct or remove it.',
  },
  'unknown-field': {
    tried:
      'The test compared the state that a party reports with the state of its model. The party reports a field of its context that the model lacks.',
    why: 'The field is not compared. That is harmless for a detail of the implementation, but a misspelt name leaves the intended field unchecked.',
    repair: 'Give the field the name that it has in the model, or leave it out of `state.context`.',
  },
  'system-file': {
    tried:
      'The test read the file of `test system`, and found something that looks like a slip: an unknown placeholder, a field of `altered` that the act lacks, or a dollar sign before `{name}`.',
    why: 'The file is used as it is written, so the parties may get other values than you intend.',
    repair: 'Correct the line that the message names. Nothing needs to change if the text is meant literally.',
  },
} as const satisfies AdviceTable;
