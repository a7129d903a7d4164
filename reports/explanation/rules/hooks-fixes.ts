/**
 * The usual repair for each kind of interruption of hooks. A symptom such as a wrong balance has another repair after a race than after a
 * lost reply. The first row that fits is taken. If none fits, the code of the failure has its own fix in `hooks.ts`.
 */
import type { Circumstances, HOOKS_REASONS } from '../../../properties/results/reasons/hooks.ts';
import type { AdviceRow } from './row.ts';

type NameOf<Code> = Code extends `hooks/${infer Name}` ? Name : never;
type Symptom = NameOf<keyof typeof HOOKS_REASONS>;
/** Each fact that is named must have one of the listed values. */
type When = { readonly [Name in keyof Circumstances]?: readonly NonNullable<Circumstances[Name]>[] };

/** These codes say that the books are wrong, and not what to change. `properties/results/reasons/hooks.ts` explains each code. */
const WRONG_BOOKS: readonly Symptom[] = ['wrong-balance', 'twice', 'half-done', 'hold-left', 'revived', 'look-up-lags'];
/** These say that a call has not done its work. */
const STUCK: readonly Symptom[] = ['never-clear', 'throws', 'refused-without-reason'];
const ANY_SYMPTOM: readonly Symptom[] = [...WRONG_BOOKS, ...STUCK, 'done-without-effect', 'overtaken'];
const BALANCE: readonly Symptom[] = ['wrong-balance'];

const RIVALS = ['concurrent copy', 'rival of its key', 'rival of another key', 'top-up'] as const;
const FAULTS = ['lost request', 'late request', 'lost reply', 'error'] as const;
const FAULTS_AND_KILLS = [...FAULTS, 'kill'] as const;
const NO_FAULT_OR_RACE = ['plain call', 'repeat', 'late reserve', 'release without reservation', 'wait'] as const;
/** A background job either finishes a call, or runs as time passes. */
const JOBS = ['of the call', 'timed'] as const;

const ONE_STEP = 'one atomic step, such as a transaction, a script or a single update';
const SHARED_LOCK = 'A lock must be one that all hooks and all replicas take';

// biome-ignore format: a row is its symptoms, its circumstances and its fix
const ROWS: readonly (readonly [symptoms: readonly Symptom[], when: When, fix: string])[] = [
  [STUCK, { after: ['crowd'] },
    'let every statement inside a transaction use the connection of that transaction, also in helpers, loggers and hooks of the ORM. A larger pool only makes a deadlock rarer'],
  [ANY_SYMPTOM, { after: ['lagging reads'] },
    'let each hook read the state of `key` and the funds from the primary. A replica may serve only what no hook changes'],
  [['look-up-lags'], { after: ['concurrent lookups'] },
    'let lookup read the store anew each time: cache only "done", and end the transaction of each read, so that no pooled connection keeps an old snapshot'],
  [BALANCE, { books: ['currency'] },
    'let each statement that changes a balance name the currency beside the account. If an account can have only one currency, let `ledger.open` throw for a second one'],
  [BALANCE, { books: ['parts'] },
    'store with each hold how much it has taken from each part, and let release give exactly that back to each'],
  [BALANCE, { books: ['received'], after: NO_FAULT_OR_RACE },
    'let each payment credit its payee and the house with exactly its amount, and let only a refund take that back. Check that `ledger.received` has all of their accounts, with fees and payouts'],
  [BALANCE, { books: ['received'] },
    `credit the payee by a relative update or under a lock, and in ${ONE_STEP} with the record that the payment of \`key\` is booked`],
  [BALANCE, { books: ['always'] },
    'find the write among the steps that has broken your invariant'],
  [ANY_SYMPTOM, { job: JOBS, after: RIVALS },
    `let the job claim its work by a conditional update or a row lock, and move the money only if that has changed a row, in ${ONE_STEP}`],
  [ANY_SYMPTOM, { needs: ['another replica'] },
    'keep each lock, mark and balance in the store, and not in the memory of a process. Let a job claim its work there too'],
  [ANY_SYMPTOM, { job: JOBS },
    `let the job move the money and mark \`key\` in ${ONE_STEP}, and only once. Keep the job in the store until then, retry it after an error, and let its claim expire`],
  [BALANCE, { job: ['not interrupted'], after: [...FAULTS_AND_KILLS, 'restart'], moved: ['too little'] },
    'store the job in the same transaction as the record of `key` (a transactional outbox), or let a sweep enqueue each key that is recorded and not booked'],

  [['refused-without-reason'], { after: RIVALS },
    'let {hook} try again or answer unknown after a conflict, and answer refused only if the act itself is declined'],
  [['other-act', 'wrong-thing', 'key-shared'], { after: ['rival of another key'] },
    'keep the key and the act of each call in variables of that call'],
  [WRONG_BOOKS, { after: ['rival of another key', 'top-up'] },
    `check and change the balance in one relative update, or lock the account's row from the read to the write, and share no variable between calls. ${SHARED_LOCK}`],
  [[...WRONG_BOOKS, 'overtaken'], { after: ['concurrent copy', 'rival of its key'] },
    `let each hook check and change the state of \`key\` in one step, by a unique key, a conditional update or a lock, also if the key has no record yet. ${SHARED_LOCK}`],

  [['unclear-as-done', 'unclear-as-refusal', 'done-without-effect', 'refused-without-reason'], { after: ['unusual reply'] },
    'let {hook} read the state in the reply, and not only its HTTP status. Answer unknown until that state is final'],
  [['unclear-as-refusal', 'unclear-as-not-now', 'refused-without-reason', 'wrong-balance'], { after: ['pending operation', 'slow call'], response: ['refused', 'not now'] },
    'throw, or answer unknown, when a deadline or the last poll has passed. Answer refused only if your service has refused the order'],
  [[...WRONG_BOOKS, 'done-without-effect', 'refused-without-reason'], { after: ['slow call'] },
    'make each write conditional, on the state that was read or on the token of the lease. A longer lease only makes the bug rarer'],

  [STUCK, { after: FAULTS_AND_KILLS },
    'let a repeat finish or recognise the work of an interrupted call. Keep no error as its result, give each lock or mark an expiry, and reconnect after an error'],
  [['hold-left'], { moved: ['a new reservation'] },
    'let release first look the reservation up by `key`, and make one only if it finds none'],
  [['overtaken'], { after: ['late request'] },
    'if release finds nothing, let it make the reservation under the idempotency key that every try of reserve has, and void it. A mark in your own books cannot stop a request that is on its way'],
  [[...WRONG_BOOKS, 'overtaken'], { after: ['lost request', 'error'], response: ['done', 'absent'] },
    'let {interrupted} check the result of each request or write, also of its COMMIT, and answer unknown unless all have succeeded'],
  [BALANCE, { after: FAULTS, interrupted: ['reserve'], response: ['not now'] },
    'let reserve answer unknown if any of its tries may have arrived: the kit then releases'],
  [WRONG_BOOKS, { after: FAULTS_AND_KILLS, at: ['store'] },
    `let {interrupted} write the money and the record of \`key\` in ${ONE_STEP}, and only if it changes the state of \`key\`. Undo nothing after an error, since a commit may have gone through`],
  [[...WRONG_BOOKS, 'done-without-effect'], { after: FAULTS_AND_KILLS, at: ['provider'] },
    'derive each idempotency key from `key` and the hook alone, and send it with every try. Let a repeat send the missing requests, and let release and lookup ask the provider by `key`. An effects file must have "key" to send one'],
  [[...ANY_SYMPTOM, 'hold-ends-early'], { after: ['restart'] },
    'store each hold, key and job durably before the response, and derive idempotency keys from `key` and the hook alone. At a start, end only holds whose time is over, and keep the record of each key'],

  [['hold-ends-early'], { timer: ['overflows'] },
    'store the time at which the hold ends, and let a sweep compare the clock with it: `setTimeout` takes more than 24.8 days (2^31 ms) for 1 ms. Or let reserve refuse so many `seconds`'],
  [['hold-ends-early', 'hold-not-posted'], { after: ['wait'] },
    'let each timer, sweeper and TTL wait for at least `seconds`, and check the unit in which that time is passed on. If a hold cannot last so long, let reserve refuse it. If your hooks are an effects file, lower its `expires.hold`'],
  [BALANCE, { after: ['wait'], control: ['passed'] },
    'let an expiry end only a reservation that is still open, give its money back in the same step, and keep the record of the key'],
  [[...ANY_SYMPTOM, 'posted-after-release'], { after: ['many orders'] },
    'find each record by `key` itself, or read every page of a list. Let reserve check each limit, since post must accept whatever reserve has promised'],

  [BALANCE, { after: NO_FAULT_OR_RACE, moved: ['another amount'] },
    'let {hook} compute in whole minor units, and move exactly the amount of the act. If the difference is a fee, let `ledger.balance` add the expected fees to `free`'],
  [BALANCE, { after: NO_FAULT_OR_RACE, moved: ['more than the funds'] },
    'let {hook} answer refused, also on a repeat, unless the funds less all open reservations cover the amount'],
  [BALANCE, { after: ['plain call'], response: ['refused', 'not now'] },
    'let {hook} undo all of its writes before it answers {response}'],
  [BALANCE, { after: ['plain call'] },
    "let each hook move the amount once, in the act's account and currency: reserve from free to held, post from held to paid, and release from held to free"],
  [BALANCE, { after: ['repeat', 'late reserve', 'release without reservation'] },
    'let {hook} move money only when it changes the state of `key`, and keep the record of each key that has ended. At a service, derive the idempotency key from `key` and the hook alone'],
];

/** `rules` are those of all hooks. The last row gives no fix where the run has not shown what the failure needs. */
export const fixesByInterruption = (rules: readonly string[]): readonly AdviceRow[] => [
  ...ROWS.map(
    ([symptoms, when, fix]): AdviceRow => ({
      rules,
      codes: symptoms.map((name) => `hooks/${name}` as const),
      when,
      cause: null,
      fix,
    }),
  ),
  { rules, when: { after: ['unknown'] }, cause: null, fix: null },
];
