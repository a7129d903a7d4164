/** Causes and fixes for decision logs. */
import { type Advice, advice, adviceFor, adviceIf } from './row.ts';

const REGISTER = 'CEF-THM-A1 CEF-THM-A2 CEF-THM-A3 CEF-LOG-02 A1 A2 A3';

// biome-ignore format: a row is its rules and cause, then its fix
export const LOG_ADVICE: readonly Advice[] = [
  advice('CONTRACT-DURABLE', 'a write was answered before it was on disk',
    'answer a write only once the decision is synced to disk; `finality doctor log` names the settings of a store'),
  advice('CONTRACT-RETENTION', 'a decision expired or was deleted',
    'let no decision expire; keep the value in a retired register, and refuse every write to it'),
  advice('CONTRACT-REGISTERS', 'two different names lead to one register',
    'make id and digest together the key, and compare bytes: a binary collation, and a column that is wide enough'),
  advice('CONTRACT-ABORT-ONLY', 'a COMMIT from a child was accepted',
    'refuse COMMIT from a child with a definite error, before anything is written'),
  adviceIf(REGISTER, /now holds EMPTY/, 'a write that won was not kept',
    'store the winning decision durably before you answer, and return it with every later read and write'),
  adviceIf(REGISTER, /tried to write (\w+) and was told \1\b/, 'a late writer was told its own value, not the stored one',
    'answer a refused write with the value that the register holds, read in the same atomic operation'),
  advice(REGISTER, 'two writes to one register both won',
    'keep one register for all writers, and write only if it is empty, in one atomic operation of the store (compare-and-swap, unique insert), never a read and then a write'),
  advice('CEF-LOG-01 LIN', 'a read did not see a write that had been answered',
    'read from the leader or a quorum, never from a replica or a cache'),
  advice('CEF-LOG-03', 'a write was refused without the stored value', 'return the stored decision with every refusal'),
  adviceFor('CONTRACT-ANSWERS', 'log/error-without-fault', 'an ordinary outcome, such as a lost race, is answered as an error',
    'catch the conflict of a late write, and answer "refused" with the stored decision'),
  advice('CEF-LOG-15', 'the writer is not kept', 'store the writer beside the decision, and return it with every read'),
];
