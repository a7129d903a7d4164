/**
 * These cases check which register an id and a digest name, who may write what, and what a log keeps beside the decision. `trial.register()` makes a fresh
 * register, `trial.write` and `trial.read` call the log, and `notFor` returns why a case is skipped. context.ts defines the `context`.
 */

import { sleep } from '../../../../../conformance/io/clock.ts';
import type { Register } from '../../../../../conformance/kit/contract/decision-log.ts';
import { COORDINATOR, coordinatorsAndChildren, HISTORY_CLAUSES, type LogCase } from './context.ts';

const CHILD = { name: 'child-1', role: 'child' } as const;
/** The suite does not wait for a decision that is kept longer. */
const LONGEST_WAIT_MS = 10_000;
/** A store may remove what has expired a little later. */
const EXPIRY_MS = 1_500;

/** Returns variants of a register's name that some stores would take for the same, or would truncate. */
const similarNames = ({ compositeId, compositeDigest }: Register): Readonly<Record<string, Partial<Register>>> => ({
  'the digest of another list of children': { compositeId, compositeDigest: `${compositeDigest.slice(0, -1)}f` },
  'capital letters': { compositeId: compositeId.toUpperCase(), compositeDigest },
  'a space at its end': { compositeId: `${compositeId} `, compositeDigest },
  'an accent': { compositeId: `${compositeId.slice(0, -1)}é`, compositeDigest },
  'the same accent in two characters': { compositeId: `${compositeId.slice(0, -1)}e\u0301`, compositeDigest },
  '128 characters': { compositeId: compositeId.padEnd(127, '.').concat('1'), compositeDigest },
  'another 128th character': { compositeId: compositeId.padEnd(127, '.').concat('2'), compositeDigest },
  'a slash and a wildcard': { compositeId: `${compositeId}/%*`, compositeDigest },
});

export const REGISTER_CASES: readonly LogCase[] = [
  {
    id: 'registers-are-told-apart',
    title: 'Registers whose names differ in one character get decisions of their own.',
    clauses: ['CONTRACT-REGISTERS'],
    hint: 'make id and digest together the key, and compare bytes: a binary collation, and a column that is wide enough',
    async run(context) {
      const { trial } = context;
      const first = trial.newRegister();
      await trial.write(COORDINATOR, first, 'COMMIT');
      for (const [what, variant] of Object.entries(similarNames(first))) {
        const other = trial.newRegister(variant);
        const { answer } = await trial.read(CHILD, other);
        const written = answer === 'EMPTY' ? await trial.write(CHILD, other, 'ABORT') : answer;
        const saw = written === 'won' ? 'has a register of its own' : `is answered ${written} before anybody wrote it`;
        context.check('CONTRACT-REGISTERS', written === 'won', `a name with ${what} ${saw}`);
      }
    },
  },
  {
    id: 'children-write-abort-only',
    title: 'A child tries to write COMMIT.',
    clauses: ['CONTRACT-ABORT-ONLY'],
    hint: 'refuse COMMIT from a child with a definite error, before anything is written',
    notFor: ({ capabilities }) =>
      capabilities.checksWriters === true ? null : 'it does not claim checksWriters: any party may write both',
    async run(context) {
      const { trial } = context;
      const register = trial.newRegister();
      const written = await trial.write(CHILD, register, 'COMMIT');
      const { answer } = await trial.read(COORDINATOR, register);
      const isRefused = written === 'failed' && answer === 'EMPTY';
      context.check(
        'CONTRACT-ABORT-ONLY',
        isRefused,
        `COMMIT from a child: ${written}, and the register says ${answer}`,
      );
      const aborted = await trial.write(CHILD, register, 'ABORT');
      context.check('CONTRACT-ABORT-ONLY', aborted === 'won', `ABORT from a child: ${aborted}`);
    },
  },
  {
    id: 'writer-is-kept',
    title: 'A decision is read together with who made it.',
    clauses: ['CEF-LOG-15'],
    hint: 'store the writer beside the decision, and return it with every read',
    async run(context) {
      const { trial } = context;
      const register = trial.newRegister();
      await trial.write(CHILD, register, 'ABORT');
      await trial.write(COORDINATOR, register, 'COMMIT');
      const { writer } = await trial.read(COORDINATOR, register);
      context.check(
        'CEF-LOG-15',
        writer === CHILD.name,
        `${CHILD.name} wrote it, and the log names ${writer ?? 'nobody'}`,
      );
    },
  },
  {
    id: 'retired-is-not-empty',
    title: 'A decision is retired, then read and written again.',
    clauses: ['CONTRACT-RETENTION'],
    hint: 'keep the decision in a retired register, and refuse every write',
    notFor: ({ capabilities }) =>
      capabilities.retires === true ? null : 'it does not claim retires: it keeps everything',
    async run(context) {
      const { trial } = context;
      const register = trial.newRegister();
      await trial.write(COORDINATOR, register, 'COMMIT');
      await trial.ask('log.retire', register);
      const { answer } = await trial.read(CHILD, register);
      const written = await trial.write(CHILD, register, 'ABORT');
      context.check('CONTRACT-RETENTION', answer !== 'EMPTY', `a retired COMMIT is read as ${answer}`);
      context.check('CONTRACT-RETENTION', written !== 'won', `a write to a retired register is answered ${written}`);
    },
  },
  {
    id: 'decisions-do-not-expire',
    title: 'A decision is asked for after the time for which the log says that it keeps one.',
    clauses: ['CONTRACT-RETENTION', ...HISTORY_CLAUSES],
    hint: 'let no decision expire: a party may ask for it as long as its handle is valid',
    notFor: ({ capabilities }) => (capabilities.keepsMs === undefined ? 'it lets nothing expire' : null),
    async run(context) {
      const { trial } = context;
      const { keepsMs = 0 } = trial.capabilities;
      const register = trial.newRegister();
      await trial.write(COORDINATOR, register, 'COMMIT');
      context.check('CONTRACT-RETENTION', false, `it forgets a decision ${keepsMs} ms after it was made`);
      if (keepsMs > LONGEST_WAIT_MS) return;
      await sleep(keepsMs + EXPIRY_MS);
      await context.recordFinalState(coordinatorsAndChildren(3), [register]);
      context.checkHistory();
    },
  },
];
