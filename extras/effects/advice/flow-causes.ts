/**
 * A part of the table in `causes.ts`: the reasons that only applications have, such as races, wrong books and broken invariants.
 * Where the cause is just `{seen}`, `races.ts` or `sequences.ts` has written the whole sentence from the trace.
 */

export const FIX_FOR_RACES =
  'check the state and change it in one atomic step on every path that leads here, and before any provider is called: by a unique key, a write with a condition, or a lock that is taken before the read';

export const APPLICATION_REASONS = {
  'seen/sequence': { cause: '{seen}', fix: '' },
  'seen/overlap': { cause: '{seen}', fix: '', follows: 'twice/repeated' },
  'seen/paid-late': {
    cause: '{seen}',
    fix: 'cancel the payment at {service} when its order is closed, or refund or honour one that comes all the same',
  },
  'seen/swallowed': {
    cause: '{seen}',
    fix: 'answer an event with an error if its work has failed, so that it comes again',
  },
  /** Two concurrent requests have both acted: two different ones, or (`copy`) a request and its duplicate. */
  'met/rival': { cause: '{seen}', fix: FIX_FOR_RACES, follows: 'twice/repeated' },
  'met/copy': { cause: '{seen}', fix: FIX_FOR_RACES, follows: 'twice/repeated' },
  'redis/lock-left': {
    cause: 'an earlier try has left its lock, which never expires, so every later one was turned away at "{statement}"',
    fix: 'take the lock and give it an expiry in one command (SET … NX PX), and release it on every path',
  },
  'left/prepared': {
    cause: 'a branch was left in doubt: {seen}, and it was neither committed nor rolled back',
    fix: 'write the decision to a log before the first commit, and repeat each commit until it succeeds. Decide by that log what pg_prepared_xacts or XA RECOVER lists: when the program starts, or in a job that the file names as "recover"',
  },
  'left/misnamed-branch': {
    cause: 'a branch was left in doubt: {seen}. That statement has another name than the branch',
    fix: 'decide a branch under the very name with which it was prepared, and keep it in the log until that statement has succeeded',
  },
  'left/decision-failed': { cause: 'a branch was left in doubt: {seen}', fix: '' },
  'branches/split': {
    cause: 'one branch committed and another rolled back: {seen}',
    fix: 'commit only if every branch is prepared, and write that decision to a log before the first commit. After that, never roll a branch back: a recovery must follow the log',
  },
  'lost/write': {
    cause: '{seen}; that write was never made',
    fix: 'an error does not say that a write was made: repeat it until it succeeds, or respond with an error',
  },
  'lost/message': {
    cause: '{seen}, and never sent it again',
    fix: "a write to a socket does not say that it has arrived: wait for the server's confirmation before you count a message as sent, and repeat it otherwise",
  },
  'lost/push': {
    cause: '{seen}, and it never came again',
    fix: 'acknowledge a message only after its work is done, and subscribe again when the connection breaks',
  },
  'books/amount': {
    cause: 'the program records another amount than the one that it has sent',
    fix: 'record the amount that {service} confirms, and in its unit',
  },
  'amount/other-sum': {
    cause: 'the amounts in the requests to {service} are not those that the file gives its actions',
    fix: '',
  },
  'invariant/changed': {
    cause: 'gave {before} before the first action, and after {action} it gives {now}',
    fix: '',
  },
} as const;
