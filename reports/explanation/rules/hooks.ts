/**
 * Lists the harm and the fix for each reason code of hooks, which are a vendor's functions reserve, post, release, lookup and reverse. Each
 * harm is printed after "the hook {hook}". A fix from `hooks-fixes.ts`, which also knows the fault, takes precedence over the fix of the code
 * alone.
 */

import type { ReasonCode } from '../../../properties/results/reasons/index.ts';
import { fixesByInterruption } from './hooks-fixes.ts';
import { type AdviceRow, advice, type Harm, harm, harmFor } from './row.ts';

/** Maps the id of each rule to the hook whose duties the rule states. */
const RULES = {
  'HOOK-POST': 'post',
  'HOOK-LOOKUP': 'lookup',
  'HOOK-RESERVE': 'reserve',
  'HOOK-RELEASE': 'release',
  'HOOK-REVERSE': 'reverse',
};
const ANY = Object.keys(RULES).join(' ');
const IF_OPEN = 'If the outcome is still open, the response is right: repair the job or the lock that keeps it open';

// biome-ignore format: a row is its code and harm, and the fix that the code alone implies; the worst harm comes first
const ROWS: readonly (readonly [code: ReasonCode, harm: string, fix?: string])[] = [
  ['hooks/throws', 'threw {exception}',
    `repair what {hook} throws. If the error only says that the work is done already, return "done", and only if it says that the act is declined for good, "refused". ${IF_OPEN}`],
  ['hooks/transaction-left-open', 'leaves a transaction open',
    'end the transaction on every path of {hook}, also at an early return and after an error. If {hook} calls a service, repair the handler of that request'],
  ['hooks/twice', 'took effect twice for one key',
    'in {hook}, let `key` name the write itself (an idempotency key, a unique column), also on retries and after a restart; an effects file must have "key" to send one'],
  ['hooks/other-act', 'did something else than the act says',
    'in {hook}, pass on each field of the act as it came, encoded for the request'],
  ['hooks/wrong-thing', 'changed the hold or payment of another key',
    'in {hook}, find the hold by `key` alone'],
  ['hooks/uses-expired-hold', 'uses a hold that has expired, and whose funds were given back',
    'let the expiry mark the record of `key` in the same step in which it frees the funds. Let {hook} move only what `key` still holds: a release of an expired hold changes nothing, and its post is declined'],
  ['hooks/wrong-step', 'did what only another hook may do',
    'only post makes the effect, reserve only holds, reverse only refunds, and lookup only reads; change the request of {hook}'],
  ['hooks/key-shared', 'took one order for another',
    'in {hook}, name holds and payments by the whole `key`, and by nothing else'],
  ['hooks/unclear-as-done', 'says done although it cannot know',
    'let {hook} answer done only on the provider\'s confirmation, and unknown on every other reply'],
  ['hooks/done-without-effect', 'says done, and there is nothing',
    'let {hook} answer done only once the provider has confirmed that very step for this `key`'],
  ['hooks/gives-up', 'goes wrong after several failures in a row',
    'let {hook} answer unknown for as long as the provider fails, however often it is called'],
  ['hooks/half-done', 'leaves half of its work when it is killed',
    'let {hook} write all in one transaction, or let a repeat finish what is missing'],
  ['hooks/forgotten', 'said done, and the effect is gone',
    'store the effect durably before {hook} answers'],
  ['hooks/forgets-key', 'has forgotten a key after a day',
    'keep the record of each `key` that has ended, and let {hook} find it however old it is'],
  ['hooks/unclear-as-refusal', 'takes an unclear error for a refusal',
    'let {hook} answer refused only if the act itself is declined, and unknown on every other failure'],
  ['hooks/refused-without-reason', 'refuses what it must accept',
    'let {hook} answer done for a repeat of what is done, and refused only if the act itself is declined'],
  ['hooks/failure-as-absent', 'takes a failed look-up for absent, so the payment is sent again',
    'let {hook} answer absent only if the provider or the store says that there is none, and unknown on every other reply'],
  ['hooks/look-up-lags', 'does not find an effect that exists, so the payment is sent again',
    'let {hook} read where the effect is written, by `key`'],
  ['hooks/hold-ends-early', 'makes a reservation that ends before its promise',
    'let {hook} keep the reservation, durably, for at least `seconds`'],
  ['hooks/hold-not-posted', 'fails for a hold that reserve has promised',
    'look for the hold in your books: if it is gone, let reserve keep it, durably, for at least `seconds`; if it is there, let post find it by `key` alone'],
  ['hooks/unclear-as-not-now', 'says that nothing happened, and a hold is left',
    'let {hook} answer unknown if any of its requests may have arrived: the kit then releases'],
  ['hooks/overtaken', 'is done, and a late reserve leaves a hold',
    'if {hook} finds nothing, close the key for good: make the hold and void it, or store a mark that reserve obeys; read and write under one lock'],
  ['hooks/revived', 'makes a new hold after the release, which nobody will end',
    'let {hook} make no hold for a `key` that has had one, whatever became of it; an effects file must have "key" to send an idempotency key'],
  ['hooks/reopened', 'undoes a payment if it is repeated after the post',
    'let {hook} change nothing for a `key` that it knows'],
  ['hooks/hold-left', 'is done, and the hold is left',
    'let {hook} end the hold of `key` before it answers; `reference` is empty if the answer of reserve was lost'],
  ['hooks/posted-after-release', 'leaves its hold, or post accepts a hold that has ended',
    'look for the hold in your books: if it is there, let release end it; if it has ended, let post answer refused for it'],
  ['hooks/wrong-balance', 'leaves a wrong balance'],
  ['hooks/stays-open', 'leaves its payment open for good',
    'keep each job in the store until its work is done, and let the worker read all unfinished jobs, and not only those after a cursor. Leave lookup as it is: it must stay unclear while the payment is open'],
  ['hooks/refusal-not-told', 'does not end after the provider has declined',
    'answer refused from reserve and post, and done from release, once the provider has declined; change {hook}'],
  ['hooks/never-clear', 'never gives a clear answer',
    `repair the request of {hook}, and let it understand each final reply, also that to a repeat; docs/hooks.md says how each response is written. ${IF_OPEN}`],
];

/** The payer's three sums are right. A job may have done the harm, so the first two headlines name no hook. */
const HARMS_OF_OTHER_BOOKS = {
  always: 'the books break the invariant `always`',
  received: 'the payees have received another sum than was paid',
  currency: 'the hook {hook} also changes the balance of the account in another currency',
  parts: 'the hook {hook} gives money back to another part of the balance',
};

export const HOOKS_HARMS: readonly Harm[] = [
  ...Object.entries(HARMS_OF_OTHER_BOOKS).map(([books, text]) => ({
    ...harmFor(ANY, 'hooks/wrong-balance', text),
    when: { books: [books] },
  })),
  ...['job', 'top-up'].map((writer) => ({
    ...harmFor(ANY, 'hooks/wrong-balance', `a ${writer} leaves a wrong balance`),
    when: { writer: [writer] },
  })),
  ...ROWS.map(([code, text]) => harmFor(ANY, code, `the hook {hook} ${text}`)),
  ...Object.entries(RULES).map(([rule, hook]) => harm(rule, `the hook ${hook} does not keep its duties`)),
];

const fixFor = (rules: string, code: ReasonCode, fix: string): AdviceRow => ({
  ...advice(rules, null, fix),
  codes: [code],
});

/** No row has a cause: `hooks-causes.ts` states what the run has shown. */
export const HOOKS_ADVICE: readonly AdviceRow[] = [
  ...fixesByInterruption(Object.keys(RULES)),
  fixFor(
    'HOOK-RELEASE',
    'hooks/throws',
    'repair what release throws. A release cannot be refused, and is done only once nothing is reserved for its key',
  ),
  fixFor(
    'HOOK-LOOKUP',
    'hooks/throws',
    `repair what lookup throws. Return "absent" only if the error says that there is no such effect, and that none is under way. ${IF_OPEN}`,
  ),
  ...ROWS.flatMap(([code, , fix]) => (fix === undefined ? [] : fixFor(ANY, code, fix))),
  advice(ANY, null, null),
];
