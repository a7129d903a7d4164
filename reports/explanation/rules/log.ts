/**
 * Lists the causes and fixes for a tested decision log. The first row that applies is taken. If a row's fix is null, only one case tests its
 * rule, and the hint of that case gives the fix.
 */
import { type AdviceRow, advice, adviceFor, because, certain } from './row.ts';

const REGISTER = 'CEF-THM-A1 CEF-THM-A2 CEF-THM-A3 CEF-LOG-02 A1 A2 A3';
const ATOMIC =
  'write only if the register is empty, in one atomic operation of the store (compare-and-swap, unique insert)';

// biome-ignore format: a row is its rules and cause, then its fix
export const LOG_ADVICE: readonly AdviceRow[] = [
  advice('CONTRACT-DURABLE', 'a write is answered before it is safe on disk',
    'answer a write only once the decision is synced to disk; `finality doctor log` names the settings of a store'),
  advice('CONTRACT-RETENTION', 'a decision expires, or is deleted when it is retired', null),
  advice('CONTRACT-REGISTERS', 'two different names lead to one register', null),
  certain(advice('CONTRACT-ABORT-ONLY', 'a child was allowed to write COMMIT, or not allowed to write ABORT', null)),
  because('log/lost-after-fault', 'a decision that had been answered did not survive the fault, or is read where it has not arrived', null),
  because('log/overlapping-writes-won', 'a write reads the register and then writes it, in two steps: two that overlapped both won', ATOMIC),
  because('log/later-write-won', 'a write does not meet the stored decision: {second} won after {first} had been answered', `keep one register for all writers, for good, and ${ATOMIC}`),
  because('log/told-own-value', 'a late writer is told its own value, not the stored one',
    'answer a refused write with the value that the register holds, read in the same atomic operation'),
  because('log/read-missed-decision', 'reads do not go where writes are decided: one said EMPTY after the decision had been answered',
    'read the register that writes go to, at the leader or a quorum, never at a replica or a cache'),
  because('log/value-never-written', 'an answer has a value that nobody wrote to this register', 'say EMPTY of a register that was never written, and key it by id and digest'),
  advice(REGISTER, 'the register does not keep its first decision for every party', `keep one register for all parties, on disk and for good, and ${ATOMIC}`),
  advice('CEF-LOG-01 LIN', 'an answer does not reflect a write that had been answered before', 'read from the leader or a quorum, never from a replica or a cache'),
  certain(advice('CEF-LOG-03', 'a write was refused without the stored value', 'return the stored decision with every refusal')),
  adviceFor('CONTRACT-ANSWERS', 'log/error-without-fault', 'an ordinary outcome, such as a lost race, is answered as an error',
    'catch the conflict of a late write, and answer "refused" with the stored decision'),
  advice('CEF-LOG-15', 'the writer of a decision is not kept, or not returned', null),
];
