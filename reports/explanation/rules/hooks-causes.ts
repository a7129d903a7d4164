/**
 * Causes and fixes for a vendor's hooks (reserve, post, release, lookup, reverse), chosen by the circumstances of the
 * failure. One symptom, such as a wrong balance, has another cause after a race than after a lost reply. The harness
 * names a circumstance only if the same calls go well without it. The first row that fits is taken.
 */
import { type Circumstances, HOOKS_REASONS } from '../../../properties/results/reasons/hooks.ts';
import type { ReasonCode } from '../../../properties/results/reasons/index.ts';
import type { Advice } from './row.ts';

type Facts = Circumstances & { readonly hook: string };
type When = { readonly [Name in keyof Facts]?: readonly NonNullable<Facts[Name]>[] };
type NameOf<Code> = Code extends `hooks/${infer Name}` ? Name : never;

interface CauseRow {
  /**
   * One of these symptoms must have been seen. They are reason codes without their prefix `hooks/`, and the README of
   * this folder says what each means.
   */
  readonly codes: readonly NameOf<ReasonCode>[] | 'any';
  /**
   * Each fact that is named here must have one of the listed values.
   *
   * - `after`: what the failure needs, such as a fault, a repeat or a concurrent call. The README has the values.
   * - `at`: whether the fault hit a request to the payment `provider`, or to the vendor's own `store`.
   * - `job`: which background job the fault hit, if a job moves the money.
   * - `accounts`, `locks`: the concurrent calls were for `different` accounts, or their transactions have `taken` locks.
   * - `hook`: the hook to repair. `interrupted`: the hook whose call the fault hit.
   * - `killed`: the kill hit the vendor's `service`. `needs`: one process of that service does not show the failure.
   * - `hold`: the hold of a post that is done was `given back`, before its time was over.
   * - `rivals`: no other call has run during a slow call. `next`: an unclear reserve was followed by its `release`.
   * - `timer`: a hold beyond the longest delay of a timer has ended at once, so that delay `overflows`.
   * - `startUp`: what the start-up routine of the killed service was seen to do to its databases.
   * - `response`: what the interrupted call returned, or else the last call of the hook to repair.
   * - `moved`: how much money the hook to repair has moved, compared with the amount of the payment.
   *   The value `a new reservation` says that the hook has made one more reservation.
   */
  readonly when: When;
  /** In the cause and the fix, `{hook}` and the like stand for those facts. */
  readonly cause: string;
  readonly fix: string;
}

const ALL_CODES = Object.keys(HOOKS_REASONS) as readonly (keyof typeof HOOKS_REASONS)[];

const UNINTERRUPTED = ['plain call', 'repeat', 'late reserve', 'release without reservation'] as const;
/** A concurrent call: the same call again, another hook for the same payment (key), or a call for another payment. */
const RIVALS = ['concurrent copy', 'rival of its key', 'rival of another key'] as const;
/** After these faults, the request has had no effect by the time that the hook returns. */
const WITHOUT_EFFECT = ['lost request', 'late request', 'error'] as const;
const FAULTS = [...WITHOUT_EFFECT, 'lost reply'] as const;
const FAULTS_AND_KILLS = [...FAULTS, 'kill'] as const;

const ONE_STEP = 'one atomic step, such as a transaction, a script or a single update';
const SHARED_LOCK = 'A lock must be one that all hooks and all replicas take';
const KEEP_OR_REFUSE =
  'let each timer, sweeper and TTL wait for at least `seconds`, and check the unit in which that time is passed on. If a hold cannot last so long, let reserve refuse it, or lower `expires.hold` in the file of an existing API';

const WITHOUT_INTERRUPTION: readonly CauseRow[] = [
  {
    codes: ['wrong-balance'],
    when: { after: UNINTERRUPTED, moved: ['another amount'] },
    cause:
      '{hook} moves another amount than the act has, without any race or fault: the amount is rounded, has another unit, or includes a fee',
    fix: 'let {hook} compute in whole minor units, and move exactly the amount of the act. If the difference is a fee, let `ledger.balance` add the expected fees to `free`',
  },
  {
    codes: ['wrong-balance'],
    when: { after: UNINTERRUPTED, moved: ['more than the funds'] },
    cause: '{hook} answers done for an order that the funds do not cover, without any race or fault',
    fix: 'let {hook} answer refused, also on a repeat, unless the funds less all open reservations cover the amount',
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['plain call'], moved: ['too much'], response: ['refused', 'not now'] },
    cause: '{hook} has moved the money before it answers {response}, and does not move it back',
    fix: 'let {hook} undo all of its writes before it answers {response}',
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['plain call'], moved: ['too much'] },
    cause: 'one call of {hook} moves the amount more than once, or moves money that reserve has moved already',
    fix: 'let each hook move the amount once: reserve from free to held, post from held to paid, and release from held to free',
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['plain call'], moved: ['too little'] },
    cause: '{hook} answers done without moving the money, or books it to another account or currency',
    fix: "let {hook} move the amount in the act's account and currency before it answers done",
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['repeat'], moved: ['too much'] },
    cause: 'a repeated {hook} is not recognised, and moves the money again',
    fix: 'let {hook} move money only when it changes the state of `key`. At a service, derive the idempotency key from `key` and the hook alone',
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['late reserve'], hook: ['reserve'], moved: ['too much'] },
    cause: 'reserve takes a key that was posted or released for a new one',
    fix: 'keep the record of each `key` that has ended, and let reserve change nothing for such a key',
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['release without reservation'], moved: ['too much'] },
    cause: 'release gives money back for a key that has no reservation',
    fix: 'let release give back only what the record of `key` holds, and not the amount of the act',
  },
  {
    codes: ['overtaken'],
    when: { after: ['late reserve', 'release without reservation'] },
    cause:
      'a release that finds no reservation leaves no mark that reserve obeys, so the reserve that it overtook still succeeds',
    fix: 'if release finds nothing, close the key for good: store a mark that reserve obeys, or make the reservation under the same idempotency key and void it',
  },
];

const AFTER_RIVALS: readonly CauseRow[] = [
  {
    codes: ['wrong-balance'],
    when: { after: ['rival of another key'], accounts: ['different'] },
    cause:
      'concurrent calls for different accounts share a variable, such as the current order or the connection, or one record that holds all accounts, and one call overwrites it',
    fix: 'keep the key, the act and the connection of each call in variables of that call, and let a call write only the records of its own account',
  },
  {
    codes: ['wrong-balance', 'twice'],
    when: { after: ['rival of another key', 'concurrent copy'], locks: ['taken'] },
    cause:
      'the calls take a lock, but use something that it does not protect: a variable that concurrent calls share, a value that was read before the lock, or a row other than the locked one',
    fix: 'keep the key, the act and the connection of each call in variables of that call. Read each value after the lock is taken, and check that the calls lock the same row',
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['rival of another key'], moved: ['more than the funds'] },
    cause: 'two concurrent calls both check the funds before either has taken its amount',
    fix: `let {hook} check and take the funds in one conditional update, or under one lock on the account. ${SHARED_LOCK}`,
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['rival of another key'] },
    cause:
      'an update is lost: a call writes what it has read earlier, such as the balance, although a call for another order has changed that since, or the store rejects a conditional write and the call does not notice',
    fix: `change the balance by one relative update that also checks the funds, or lock the account from the read to the write, and share no variable between calls. Retry a conditional write that was rejected. ${SHARED_LOCK}`,
  },
  {
    codes: ['wrong-balance', 'twice'],
    when: { after: ['concurrent copy'] },
    cause: 'two copies of {interrupted} both read the state of their key before either has written it',
    fix: `let the write itself decide, by a unique key, a conditional update or an idempotency key, or lock the key before the read. ${SHARED_LOCK}`,
  },
  {
    codes: ['wrong-balance', 'overtaken'],
    when: { after: ['rival of its key'] },
    cause: 'two hooks run for one key at once, and one acts on a state of that key which the other has changed since',
    fix: `let each hook check and change the state of \`key\` in one step, also if the key has no record yet. At a service, let release make the reservation under the idempotency key of reserve, and void it. ${SHARED_LOCK}`,
  },
  {
    codes: ['done-without-effect'],
    when: { after: ['concurrent copy', 'rival of its key'] },
    cause: '{hook} takes a call that is still at work for one that has succeeded',
    fix: 'let {hook} answer done only once the work is confirmed, and unknown until then',
  },
  {
    codes: ['other-act', 'wrong-thing', 'key-shared'],
    when: { after: ['rival of another key'] },
    cause:
      'concurrent calls share a variable, such as the current order or a header of the client, and one overwrites it',
    fix: 'keep the key and the act of each call in variables of that call',
  },
  {
    codes: ['refused-without-reason'],
    when: { after: RIVALS, response: ['refused'] },
    cause: 'a conflict with a concurrent call, such as a duplicate key, a busy lock or a 409, is taken for a refusal',
    fix: 'let {hook} try again or answer unknown after a conflict, and answer refused only if the act itself is declined',
  },
];

const AFTER_FAULTS: readonly CauseRow[] = [
  {
    codes: ['unclear-as-done', 'unclear-as-refusal', 'done-without-effect', 'refused-without-reason'],
    when: { after: ['unusual reply'] },
    cause:
      'the state in a reply is misread: a payment that is pending or has failed counts as made, or one that may still succeed counts as declined',
    fix: 'let {hook} read the state in the reply, and not only its HTTP status. Answer unknown until that state is final',
  },
  {
    codes: ['wrong-balance', 'unclear-as-not-now'],
    when: { after: FAULTS, interrupted: ['reserve'], response: ['not now'] },
    cause: 'reserve answers not now although one of its requests has taken effect, or still can, so no release follows',
    fix: 'let reserve answer unknown if any of its tries may have arrived: the kit then releases',
  },
  {
    codes: ['hold-left'],
    when: { moved: ['a new reservation'] },
    cause:
      'release makes a second reservation, since the provider does not know its idempotency key any more, and ends only that one',
    fix: 'let release first look the reservation up by `key`, and make one only if it finds none',
  },
  {
    codes: ['wrong-balance', 'hold-left'],
    when: { after: ['lost reply', 'kill'], at: ['provider'], hook: ['release'], interrupted: ['reserve'] },
    cause:
      'a reservation whose reply reserve never got is left: release does not find it, or a retry under a new idempotency key has made a second one',
    fix: 'send every try of reserve under one idempotency key, and let release find the reservation at the service by `key`: `reference` and your own record may be missing',
  },
  {
    codes: ['overtaken'],
    when: { after: ['late request'] },
    cause: 'a request of {interrupted} arrives after the release, and nothing at the provider stops it',
    fix: 'if release finds nothing, let it make the reservation under the idempotency key that every try of reserve has, and void it. A mark in your own books cannot stop a request that is on its way',
  },
  {
    codes: ['overtaken'],
    when: { after: WITHOUT_EFFECT, interrupted: ['release'], response: ['done'] },
    cause: 'release answers done although one of its writes has failed, so nothing stops a late reserve',
    fix: 'let release answer unknown unless it has stored that the key is released',
  },
  {
    codes: ['wrong-balance'],
    when: { after: FAULTS, moved: ['too little'], response: ['done', 'absent'] },
    cause:
      '{interrupted} answers {response} although one of its writes has failed: the error is ignored, or a retry skips that write',
    fix: 'let {interrupted} check the result of each request or write, and answer unknown unless all have succeeded. If a client retries by itself, make the writes one atomic step',
  },
  ...([{ codes: ['twice', 'revived'] }, { codes: ['wrong-balance'], moved: ['too much'] }] as const).map(
    ({ codes, ...facts }): CauseRow => ({
      codes,
      when: { ...facts, after: ['lost reply', 'late request', 'kill'], at: ['provider'] },
      cause:
        'a request of {interrupted} takes effect without a reply, and so does its retry, which has a new idempotency key or none',
      fix: 'derive the idempotency key from `key` and the hook alone, and send it with every try, also after a restart. An effects file must have "key" to send one',
    }),
  ),
  {
    codes: ['wrong-balance'],
    when: { after: ['lost reply'], at: ['store'], moved: ['too much'], response: ['done'] },
    cause: 'a write of {interrupted} takes effect, its reply is lost, and the hook or its driver sends the write again',
    fix: `let the write that moves the money also check and change the state of \`key\`, in ${ONE_STEP}`,
  },
  {
    codes: ['wrong-balance', 'half-done', 'twice'],
    when: { after: FAULTS_AND_KILLS, at: ['store'] },
    cause:
      '{interrupted} is interrupted between two of its writes, the first one stays, and the repeat skips the second or makes the first again',
    fix: `let {interrupted} write the record of \`key\` and the money in ${ONE_STEP}, and roll back after an error. If a service has the money, let a repeat send the request again under the same idempotency key`,
  },
  ...(
    [{ codes: ['done-without-effect', 'hold-left'] }, { codes: ['wrong-balance'], moved: ['too little'] }] as const
  ).map(
    ({ codes, ...facts }): CauseRow => ({
      codes,
      when: { ...facts, after: [...WITHOUT_EFFECT, 'kill'], at: ['provider'], response: ['unknown', 'not now'] },
      cause:
        '{interrupted} is interrupted after an earlier write, such as a note that its work is done, and later calls take that write for the whole',
      fix: 'let {interrupted} count as done only once its last request is confirmed, and let a repeat send the missing requests under the same idempotency keys',
    }),
  ),
  {
    codes: ['wrong-balance', 'hold-left'],
    when: { after: ['lost reply'], at: ['provider'], interrupted: ['post'], response: ['unknown', 'not now'] },
    cause:
      '{interrupted} is interrupted between two of its writes, the first one stays, and later calls take that write for the whole',
    fix: 'let one request do the whole step. Or let lookup answer done exactly if the money has moved, make that the last write, and let a repeat make the missing writes',
  },
  {
    codes: ['look-up-lags'],
    when: { after: WITHOUT_EFFECT, interrupted: ['post', 'reverse'], response: ['done'] },
    cause: '{interrupted} answers done although one of its writes has failed, so lookup finds nothing',
    fix: 'let {interrupted} answer unknown unless all its writes have succeeded',
  },
  {
    codes: ['look-up-lags'],
    when: { after: ['lost reply', 'kill'], at: ['provider'], interrupted: ['post', 'reverse'] },
    cause: 'lookup reads a note that {interrupted} makes only after a reply, and that reply was lost',
    fix: 'let lookup ask the provider by `key`',
  },
  {
    codes: ['look-up-lags'],
    when: { after: FAULTS_AND_KILLS, at: ['store'], interrupted: ['post'] },
    cause:
      'post moves the money in one step, writes what lookup reads in a later one, and is interrupted between the two',
    fix: `let post write the money and the record of \`key\` in ${ONE_STEP}, and let lookup read that record`,
  },
  {
    codes: ['never-clear', 'throws', 'refused-without-reason'],
    when: { after: FAULTS_AND_KILLS },
    cause:
      'the interrupted {interrupted} leaves a state that later calls cannot handle: work that is half done or done already, a lock, or a broken connection',
    fix: 'let a repeat finish or recognise that work, give each lock an expiry that is short in the test, and reconnect after an error',
  },
];

const AFTER_RESTART_OR_WAIT: readonly CauseRow[] = [
  {
    codes: ['hold-ends-early'],
    when: { timer: ['overflows'] },
    cause:
      'the delay of a timer overflows: `setTimeout` takes more than 24.8 days (2^31 ms) for 1 ms, and an integer of 32 bits wraps there too',
    fix: 'store the time at which the hold ends, and let a sweep compare the clock with that time. Or let reserve refuse more `seconds` than a timer can wait',
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['not interrupted'], after: ['restart'], moved: ['too little'] },
    cause:
      'the hooks are killed after {hook} has answered, and no later start runs its job: the job was only in their memory, or its claim never expires',
    fix: 'store the job before {hook} answers, let its claim expire, and let each start or a sweep run the jobs that are not marked as booked',
  },
  {
    codes: ['wrong-balance', 'twice', 'overtaken', 'revived', 'look-up-lags', 'hold-left', 'hold-ends-early'],
    when: { after: ['restart'] },
    cause:
      'what the hooks know of a key is only in memory, or is cleared when they start: the same calls go well without a restart',
    fix: 'store the state of each `key` durably before the hook answers, and derive idempotency keys from `key` and the hook alone',
  },
  {
    codes: ['hold-ends-early'],
    when: { after: ['wait'] },
    cause: 'a timer, a job or an expiry ends the reservation before the time that reserve was given',
    fix: KEEP_OR_REFUSE,
  },
  {
    codes: ['hold-not-posted'],
    when: { after: ['wait'] },
    cause: 'the reservation, or a record that post needs, expires before the time that reserve was given',
    fix: KEEP_OR_REFUSE,
  },
  {
    codes: ['wrong-balance'],
    when: { after: ['wait'] },
    cause: 'once time has passed, a job or an expiry changes the record of a key or its money, but not both alike',
    fix: 'let an expiry end only a reservation that is still open, give its money back in the same step, and keep the record of the key',
  },
];

const AFTER_MANY_ORDERS: readonly CauseRow[] = [
  {
    codes: ['refused-without-reason'],
    when: { after: ['many orders'], hook: ['post'] },
    cause:
      'post looks for its key in only a part of the orders of the account, such as the first page of a list, or the account has a limit that reserve has not enforced',
    fix: 'let post find the record by `key` itself, or read every page of the list. Let reserve check each limit and answer refused, since post must accept whatever reserve has promised',
  },
  {
    codes: ['look-up-lags', 'done-without-effect', 'twice', 'overtaken', 'revived', 'posted-after-release'],
    when: { after: ['many orders'] },
    cause:
      'a key is looked for in only a part of the orders of its account, such as the first page of a list or a cache of limited size',
    fix: 'find the record by `key` itself, or read every page of the list',
  },
];

const AFTER_UNCLEAR_RESERVE: readonly CauseRow[] = [
  {
    codes: ['wrong-balance', 'half-done', 'hold-left'],
    when: { next: ['release'] },
    cause:
      'reserve is interrupted after one of its writes, and the release that follows does not undo exactly that work: the record of `key` and the money disagree. The kit never repeats an unclear reserve, so no repeat finishes the work',
    fix: `let reserve write the record of \`key\` and the money in ${ONE_STEP}, and delete neither after an error, since a commit may have gone through. Let release give back exactly what was taken under \`key\``,
  },
];

const AFTER_SLOW_CALL: readonly CauseRow[] = [
  {
    codes: ['wrong-balance', 'done-without-effect', 'refused-without-reason', 'hold-left'],
    when: { after: ['slow call'], rivals: ['none'] },
    cause:
      'while a call is slow between two of its writes, a job or an expiry undoes or finishes its work, and the call then goes on as if nothing had changed',
    fix: `let each hook make its writes in ${ONE_STEP}, or make its last write conditional on the state that its first has left`,
  },
  {
    codes: ['unclear-as-refusal', 'unclear-as-not-now', 'refused-without-reason', 'wrong-balance'],
    when: { after: ['pending operation'], response: ['refused', 'not now'] },
    cause:
      'the hook answers {response} once its poll has run out of tries or of time, although the operation may still succeed',
    fix: 'throw, or answer unknown, after the last poll. Answer refused only if your service has refused the order',
  },
  {
    codes: ['refused-without-reason', 'wrong-balance'],
    when: { after: ['slow call'], response: ['refused'] },
    cause: 'the hook answers refused once its own time is up, although its request has not failed',
    fix: 'throw, or answer unknown, when a deadline passes. Answer refused only if your service has refused the order',
  },
  {
    codes: ['wrong-balance', 'twice', 'revived', 'hold-left'],
    when: { after: ['slow call'] },
    cause:
      'a lock or a lease expires while its holder is still at work, and the holder then writes as if it had the lock',
    fix: 'make the write itself conditional, on the state that was read or on the token of the lease. A longer lease only makes the bug rarer',
  },
];

const CHANGES_AT_START = ['deletes rows', 'changes rows'] as const;

/** The report shows the statement of the start-up routine under `Seen`. */
const BY_START_UP: readonly CauseRow[] = [
  {
    codes: ['overtaken', 'revived', 'twice', 'look-up-lags', 'forgotten', 'forgets-key'],
    when: { startUp: ['deletes rows'] },
    cause:
      'after a kill of the service, its start-up routine deletes the records that mark a key as released or posted, so a later call takes that key for a new one',
    fix: 'let the start-up routine keep the record of each `key` that has ended: only that record stops a late reserve or a repeat',
  },
  {
    codes: ['wrong-balance'],
    when: { startUp: CHANGES_AT_START, job: ['of the call'] },
    cause:
      'the service is killed while the job of {hook} is at work, and its start-up routine frees or books money that the job has yet to move, or drops that job',
    fix: 'let the start-up routine leave an unfinished job and its money alone',
  },
  {
    codes: ['wrong-balance', 'hold-ends-early', 'hold-not-posted', 'refused-without-reason'],
    when: { startUp: CHANGES_AT_START, after: ['restart', 'wait'] },
    cause:
      'the service is killed and started again between two calls, and its start-up routine frees a hold that is still promised, or moves the money of an order again',
    fix: 'let the start-up routine end only holds whose time is over, and book only what is not marked as booked',
  },
];

const IN_JOBS: readonly CauseRow[] = [
  {
    codes: ['wrong-balance'],
    when: { job: ['timed'], after: ['rival of its key'] },
    cause:
      'the job for expired holds selects a hold, a post or a release ends that hold meanwhile, and the job then gives its money back without a second look at its state',
    fix: `let the job end the hold by an update on the condition that the hold is still open, and give the money back only if that update has changed a row, in ${ONE_STEP}`,
  },
  {
    codes: 'any',
    when: { job: ['of the call'], after: ['rival of its key'] },
    cause:
      'a call for the same key comes while the job of an earlier call is at work, and one of the two acts on a state of that key which the other has changed or only half written',
    fix: `let the job check the state of \`key\` and move the money in ${ONE_STEP}, and let each hook know every state that the job writes`,
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['of the call'], after: FAULTS, hold: ['given back'] },
    cause:
      'after a passing error, the job of {hook} gives up and gives the held money back, although {hook} has answered done',
    fix: 'let the job retry after an error, for as long as it takes. A payment for which {hook} has answered done is final',
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['of the call'], killed: ['service'], moved: ['too little'] },
    cause:
      'the job of {hook} is lost when the service is killed: the job is only in memory by then, or its claim never expires, so no later start runs it',
    fix: 'keep the job in the store until the money has moved, and let its claim expire, or let each start run the jobs that are not marked as booked',
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['of the call'], startUp: ['changes nothing'] },
    cause:
      'the service is killed between two writes of the job of {hook}, and only its memory would have undone the first. The retry skips the second write or makes the first again. No start-up routine was seen to change a row',
    fix: `let the job make all its changes of the balance, and mark \`key\` as booked, in ${ONE_STEP}`,
  },
  /** The same write has met a cut connection before, without harm. So the kill or the next start makes the difference. */
  {
    codes: ['wrong-balance'],
    when: { job: ['of the call'], killed: ['service'] },
    cause:
      'the service is killed while the job of {hook} is at work. Either its start-up routine frees or books money that the job has yet to move, or only its memory would have undone a first write of the job',
    fix: `let the start-up routine leave the money of an unfinished job alone, and let the job make all its changes in ${ONE_STEP}`,
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['of the call'], moved: ['too much'] },
    cause:
      'the job of {hook} is not idempotent: it moves the money, is interrupted before it has recorded or acknowledged that, and moves the money again when it is retried or delivered again',
    fix: `let the job move the money and mark \`key\` as booked in ${ONE_STEP}, and move nothing if that mark exists. An acknowledgement to a queue cannot serve as the mark`,
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['of the call'], moved: ['too little'] },
    cause:
      'the job of {hook} is lost after an error: it is taken from its queue or marked as done before the money has moved, or nothing retries it',
    fix: `let the job move the money and mark \`key\` as booked in ${ONE_STEP}, and acknowledge the job only afterwards. Retry after an error, keep the worker alive, and let the claim of a job expire`,
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['of the call'] },
    cause:
      'the job of {hook} is interrupted between two of its writes, the first one stays, and the retry skips the second or makes the first again',
    fix: `let the job make all its changes of the balance, and mark \`key\` as booked, in ${ONE_STEP}`,
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['timed'], moved: ['too much'] },
    cause:
      'the job for expired holds gives the money back and ends the hold in two steps. It is interrupted between the two, or repeats a write whose reply was lost, so the money is given back again',
    fix: `let the job end the hold and give its money back in ${ONE_STEP}, and only if the hold is still open`,
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['timed'], moved: ['too little'] },
    cause:
      'the job for expired holds ends the hold before it gives the money back. It is interrupted between the two, and neither its next round nor release gives the money back',
    fix: `let the job end the hold and give its money back in ${ONE_STEP}`,
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['timed'] },
    cause:
      'a job that runs as time passes is interrupted between two of its writes, the first one stays, and its next round skips the second or makes the first again',
    fix: `let the job change the record of a key and its money in ${ONE_STEP}`,
  },
  {
    codes: ['wrong-balance'],
    when: { job: ['not interrupted'], after: FAULTS_AND_KILLS, at: ['store'], moved: ['too little'] },
    cause:
      '{interrupted} records its key and enqueues the job that moves the money in two steps. It is interrupted between the two, and neither a repeat nor a sweep enqueues the job',
    fix: 'let {interrupted} write the job in the same transaction as the record of `key` (a transactional outbox), or let a sweep enqueue each key that is recorded and not booked',
  },
];

const JOB_RUNS_TWICE = {
  cause:
    'another process of the service runs the same job at the same time: both read that the work is open before either has claimed it, and a flag or a lock in memory does not keep them apart',
  fix: `let the job claim its work by a conditional update or a row lock, and move the money only if that claim has succeeded, in ${ONE_STEP}`,
};

const AT_REPLICAS: readonly CauseRow[] = [
  {
    codes: ['wrong-balance'],
    when: { job: ['of the call', 'timed'], after: ['rival of another key'] },
    ...JOB_RUNS_TWICE,
  },
  {
    codes: ['wrong-balance'],
    when: { needs: ['another replica'], after: ['plain call'], moved: ['too much'] },
    ...JOB_RUNS_TWICE,
  },
  {
    codes: 'any',
    when: { needs: ['another replica'], after: [...RIVALS, 'top-up', 'slow call'] },
    cause:
      'a lock or a mark in the memory of the service does not stop a concurrent call at another process of the service: the same race goes well with one process',
    fix: 'let the store keep the calls apart, by a row lock, a unique key or a conditional update, in place of a mutex, a queue or a set in memory',
  },
  {
    codes: 'any',
    when: { needs: ['another replica'] },
    cause:
      'the service keeps a key, a hold or a balance in its memory, as in a cache, and another process of the service does not see it or has an old copy, or both processes run the same job: the same calls go well with one process',
    fix: 'let the service read the state of `key` and the balance from its store in every call, and write each change there before it responds. Let a job claim its work in the store',
  },
];

const AFTER_TOP_UP: readonly CauseRow[] = [
  {
    codes: ['wrong-balance'],
    when: { after: ['top-up'] },
    cause:
      'an update is lost between {hook} and a top-up of the same account: one writes a balance that it has read before the other changed it. A lock or a version that only the hooks use does not stop the top-up',
    fix: "change the balance by a relative update, or lock the account's own row from the read to the write, in the hooks, in their jobs and in every other writer of the balance",
  },
  {
    codes: ['refused-without-reason'],
    when: { after: ['top-up'] },
    cause:
      'a conflict with a top-up of the same account, such as a changed version or a busy lock, is taken for a refusal',
    fix: 'let {hook} try again or answer unknown after a conflict, and answer refused only if the act itself is declined',
  },
];

const AFTER_CROWD: readonly CauseRow[] = [
  {
    codes: ['never-clear'],
    when: { after: ['crowd'] },
    cause:
      '{hook} keeps one connection of its pool, as in a transaction, while it waits for a second. Once as many calls run as the pool has connections, each waits for another',
    fix: 'let every statement inside a transaction use the connection of that transaction, also in helpers, loggers and hooks of the ORM. A larger pool only makes the deadlock rarer',
  },
];

const AFTER_LAG: readonly CauseRow[] = [
  {
    codes: 'any',
    when: { after: ['lagging reads'] },
    cause:
      '{interrupted} reads from the read replica, which does not have the last write yet, and acts on that old state',
    fix: 'let each hook read the state of `key` and the funds from the primary. A replica may serve only what no hook changes',
  },
];

const AFTER_KILLED_SERVICE: readonly CauseRow[] = [
  {
    codes: 'any',
    when: { killed: ['one replica'], after: ['kill'] },
    cause:
      'one replica is killed during {interrupted}, and leaves a lock, a mark or half of its work in the store. Only a start of the program clears that, so the replica that goes on cannot end the order',
    fix: 'write the mark and the work in one transaction, or give the mark an expiry after which any replica finishes the work',
  },
  {
    codes: ['never-clear', 'throws', 'refused-without-reason'],
    when: { killed: ['service'], after: ['kill'] },
    cause:
      'the service is killed during {interrupted}, and leaves a lock or a mark such as "in progress" in its store, which only the killed process would have removed',
    fix: 'write the mark and the work in one transaction, or give the mark an expiry after which a repeat finishes the work',
  },
  {
    codes: ['wrong-balance'],
    when: { startUp: CHANGES_AT_START, after: ['kill'] },
    cause:
      'the service is killed during {interrupted}. Either its start-up routine frees or books money that a repeat or a job has yet to move, or only its memory would have finished or undone a first write',
    fix: `let the start-up routine leave unfinished work and its money alone, and let the service write the record of \`key\`, the money and any job in ${ONE_STEP}`,
  },
  {
    codes: 'any',
    when: { killed: ['service'], after: ['kill'] },
    cause:
      'the service is killed after one write of {interrupted}, and what would finish or undo that write was only in its memory, such as an error handler, a retry or a queue. The repeat or the next start then skips the rest, or makes the write again',
    fix: `let the service write the record of \`key\`, the money and any job in ${ONE_STEP}, or let a repeat and the next start finish exactly what is missing`,
  },
  {
    codes: 'any',
    when: { startUp: ['changes nothing'] },
    cause:
      'the service is killed and started again between two calls, and a hold, a key or a job was only in its memory. No start-up routine was seen to change a row',
    fix: 'let the service store each hold, key and job before it responds',
  },
  {
    codes: 'any',
    when: { killed: ['service'] },
    cause:
      'the service is killed and started again between two calls. Either a hold, a key or a job was only in its memory, or its start-up routine frees a hold that is still promised, deletes the record of a key or books an order again',
    fix: 'let the service store each hold, key and job before it responds. At its start, let it end only holds whose time is over, and book only what is not marked as booked',
  },
];

const ROWS = [
  ...AFTER_CROWD,
  ...AFTER_LAG,
  ...AT_REPLICAS,
  ...AFTER_TOP_UP,
  ...BY_START_UP,
  ...IN_JOBS,
  ...AFTER_KILLED_SERVICE,
  ...AFTER_UNCLEAR_RESERVE,
  ...AFTER_MANY_ORDERS,
  ...AFTER_SLOW_CALL,
  ...WITHOUT_INTERRUPTION,
  ...AFTER_RIVALS,
  ...AFTER_FAULTS,
  ...AFTER_RESTART_OR_WAIT,
];

/** `rules` are those of all hooks. The last row gives no cause where the run shows none. */
export const causesByCircumstances = (rules: readonly string[]): readonly Advice[] => [
  ...ROWS.map(
    ({ codes, ...row }): Advice => ({
      ...row,
      rules,
      codes: codes === 'any' ? ALL_CODES : codes.map((name) => `hooks/${name}` as const),
    }),
  ),
  { rules, when: { after: ['unknown', 'unusual reply'] }, cause: null, fix: null },
];
