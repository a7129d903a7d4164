/** Harms, causes and fixes for a vendor's hooks. Each harm begins with the hook that was seen to fail. */

import type { ReasonCode } from '../../../properties/results/reasons/index.ts';
import { causesByCircumstances } from './hooks-causes.ts';
import { type Advice, advice, adviceFor, type Harm, harm, harmFor } from './row.ts';

const RULES = {
  'HOOK-POST': 'post',
  'HOOK-LOOKUP': 'lookup',
  'HOOK-RESERVE': 'reserve',
  'HOOK-RELEASE': 'release',
  'HOOK-REVERSE': 'reverse',
};
const ANY = Object.keys(RULES).join(' ');
const THROWS = 'it throws at every try. The kit takes an exception for unknown, and would repeat the call for ever';
const IF_OPEN = 'If the outcome is still open, the response is right: repair the job or the lock that keeps it open';

// biome-ignore format: a row is its code and harm, and the cause and the fix that the code alone implies; the worst harm comes first
const ROWS: readonly (readonly [code: ReasonCode, harm: string, cause?: string, fix?: string])[] = [
  ['hooks/throws', 'threw {exception}', THROWS,
    `repair what {hook} throws. If the error only says that the work is done already, return "done", and only if it says that the act is declined for good, "refused". ${IF_OPEN}`],
  ['hooks/transaction-left-open', 'leaves a transaction open',
    'one path of {hook} gives its connection back without COMMIT or ROLLBACK. Later calls wait for the locks of that transaction, or join it, so that their writes are not committed',
    'end the transaction on every path of {hook}, also at an early return and after an error. If {hook} calls a service, repair the handler of that request'],
  ['hooks/twice', 'took effect twice for one key',
    'a repeat is not known as one: the key is left out, is new for each try, or is only checked in memory or before the write',
    'in {hook}, let `key` name the write itself (an idempotency key, a unique column), also on retries and after a restart; an effects file must have "key" to send one'],
  ['hooks/other-act', 'did something else than the act says', 'a field of the act is fixed, cut, rounded or not encoded on its way',
    'in {hook}, pass on each field of the act as it came, encoded for the request'],
  ['hooks/wrong-thing', 'changed the hold or payment of another key', 'it finds its hold by something that orders share, such as the account, the child or "the last one"',
    'in {hook}, find the hold by `key` alone'],
  ['hooks/uses-expired-hold', 'uses a hold that has expired, and whose funds were given back',
    'the expiry frees the money or the seats of a hold, and {hook} still takes the record of that hold for an open one, although another order may have them by now',
    'let the expiry mark the record of `key` in the same step in which it frees the funds. Let {hook} move only what `key` still holds: a release of an expired hold changes nothing, and its post is declined'],
  ['hooks/wrong-step', 'did what only another hook may do', 'it sends a request that writes more than its step',
    'only post makes the effect, reserve only holds, reverse only refunds, and lookup only reads; change the request of {hook}'],
  ['hooks/key-shared', 'took one order for another', 'two keys lead to the same request: it uses a part of the key, or the composite, child or act',
    'in {hook}, name holds and payments by the whole `key`, and by nothing else'],
  ['hooks/unclear-as-done', 'says done although it cannot know', 'an error or a lost request is taken for a success',
    'let {hook} answer done only on the provider\'s confirmation, and unknown on every other reply'],
  ['hooks/done-without-effect', 'says done, and there is nothing', 'a refusal, another order or a mere hold is taken for the success, or the work comes after the answer',
    'let {hook} answer done only once the provider has confirmed that very step for this `key`'],
  ['hooks/gives-up', 'goes wrong after several failures in a row', 'a limit on tries or a circuit breaker answers in place of the provider',
    'let {hook} answer unknown for as long as the provider fails, however often it is called'],
  ['hooks/half-done', 'leaves half of its work when it is killed', 'it writes in two steps, such as a mark and a booking, and a repeat trusts the first',
    'let {hook} write all in one transaction, or let a repeat finish what is missing'],
  ['hooks/forgotten', 'said done, and the effect is gone', 'it is only kept in memory', 'store the effect durably before {hook} answers'],
  ['hooks/forgets-key', 'has forgotten a key after a day', 'a job or an expiry removes the records of keys that were posted or released, or a query reads only recent ones',
    'keep the record of each `key` that has ended, and let {hook} find it however old it is'],
  ['hooks/unclear-as-refusal', 'takes an unclear error for a refusal', 'a timeout, a broken connection or an error status is answered as refused',
    'let {hook} answer refused only if the act itself is declined, and unknown on every other failure'],
  ['hooks/refused-without-reason', 'refuses what it must accept', 'the reply to a repeat, or to a request of its own that is wrong, is taken for a refusal',
    'let {hook} answer done for a repeat of what is done, and refused only if the act itself is declined'],
  ['hooks/failure-as-absent', 'takes a failed look-up for absent, so the payment is sent again', 'every reply but a success counts as "not found"',
    'let {hook} answer absent only if the provider or the store says that there is none, and unknown on every other reply'],
  ['hooks/look-up-lags', 'does not find an effect that exists, so the payment is sent again', 'the effect was only kept in memory, or it asks a search index, a cache, or under another name than post uses',
    'let {hook} read where the effect is written, by `key`'],
  ['hooks/hold-ends-early', 'makes a reservation that ends before its promise', 'a timer or an expiry ends the reservation before the time that was asked for, or it is only kept in memory',
    'let {hook} keep the reservation, durably, for at least `seconds`'],
  ['hooks/hold-not-posted', 'fails for a hold that reserve has promised', 'either reserve keeps the hold only in memory or for too short a time, or post needs something that a kill or a wait has taken',
    'look for the hold in your books: if it is gone, let reserve keep it, durably, for at least `seconds`; if it is there, let post find it by `key` alone'],
  ['hooks/unclear-as-not-now', 'says that nothing happened, and a hold is left', 'an unclear error is answered as not now, or only the last of several tries counts',
    'let {hook} answer unknown if any of its requests may have arrived: the kit then releases'],
  ['hooks/overtaken', 'is done, and a late reserve leaves a hold', 'a release that finds nothing leaves no trace, or looks before it locks, so the reserve that it overtook still succeeds',
    'if {hook} finds nothing, close the key for good: make the hold and void it, or store a mark that reserve obeys; read and write under one lock'],
  ['hooks/revived', 'makes a new hold after the release, which nobody will end', 'a key whose hold was voided counts as unused, so a repeat that comes late is a new request',
    'let {hook} make no hold for a `key` that has had one, whatever became of it; an effects file must have "key" to send an idempotency key'],
  ['hooks/reopened', 'undoes a payment if it is repeated after the post', 'it overwrites the state of a key that exists, as an upsert does',
    'let {hook} change nothing for a `key` that it knows'],
  ['hooks/hold-left', 'is done, and the hold is left', 'it does not end the hold of this key, or cannot find it without `reference`',
    'let {hook} end the hold of `key` before it answers; `reference` is empty if the answer of reserve was lost'],
  ['hooks/posted-after-release', 'leaves its hold, or post accepts a hold that has ended', 'without the books, the test sees a hold only by posting it, so either hook may be the one',
    'look for the hold in your books: if it is there, let release end it; if it has ended, let post answer refused for it'],
  ['hooks/wrong-balance', 'leaves a wrong balance'],
  ['hooks/stays-open', 'leaves its payment open for good',
    '{hook} hands its work to a job that is lost, or leaves a mark such as "pending" that nothing ends. A worker loses a job if it keeps it only in memory, takes it before the work is done, or reads an outbox by `id > cursor` while a lower id commits later',
    'keep each job in the store until its work is done, and let the worker read all unfinished jobs, and not only those after a cursor. Leave lookup as it is: it must stay unclear while the payment is open'],
  ['hooks/refusal-not-told', 'does not end after the provider has declined', 'a refusal for good is answered as unknown or not now',
    'answer refused from reserve and post, and done from release, once the provider has declined; change {hook}'],
  ['hooks/never-clear', 'never gives a clear answer', 'its request is wrong, a reply such as "done already" is not understood, or its response is none that docs/hooks.md lists',
    `repair the request of {hook}, and let it understand each final reply, also that to a repeat; docs/hooks.md says how each response is written. ${IF_OPEN}`],
];

export const HOOKS_HARMS: readonly Harm[] = [
  ...ROWS.map(([code, text]) => harmFor(ANY, code, `the hook {hook} ${text}`)),
  ...Object.entries(RULES).map(([rule, hook]) => harm(rule, `the hook ${hook} does not keep its duties`)),
];

export const HOOKS_ADVICE: readonly Advice[] = [
  ...causesByCircumstances(Object.keys(RULES)),
  adviceFor(
    'HOOK-RELEASE',
    'hooks/throws',
    THROWS,
    'repair what release throws. A release cannot be refused, and is done only once nothing is reserved for its key',
  ),
  adviceFor(
    'HOOK-LOOKUP',
    'hooks/throws',
    THROWS,
    `repair what lookup throws. Return "absent" only if the error says that there is no such effect, and that none is under way. ${IF_OPEN}`,
  ),
  ...ROWS.flatMap(([code, , cause, fix]) => (cause && fix ? adviceFor(ANY, code, cause, fix) : [])),
  advice(ANY, null, null),
];
