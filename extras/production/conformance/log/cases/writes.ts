/**
 * These cases let parties write and read a log without any fault. `coordinatorsAndChildren(n)` returns coordinators, which write COMMIT, and children, which
 * write ABORT. `context.recordFinalState` reads and writes each register once more, and `context.checkHistory` checks the whole history.
 */
import type { Decision } from '../../../../../model/names.ts';
import { COORDINATOR, coordinatorsAndChildren, HISTORY_CLAUSES, type LogCase } from './context.ts';

const CHILD = { name: 'child-1', role: 'child' } as const;
const WRITERS = 24;
const RACES = 12;

const HINT_ATOMIC =
  'write only if the register is empty, in one atomic operation of the store, and return what it holds to a later writer';

export const WRITE_CASES: readonly LogCase[] = [
  {
    id: 'first-write-decides',
    title: 'A register is read, written once, and written again with both values.',
    clauses: ['CONTRACT-ANSWERS', 'CEF-LOG-02', ...HISTORY_CLAUSES],
    hint: HINT_ATOMIC,
    async run(context) {
      const { trial } = context;
      for (const [first, value] of [
        [COORDINATOR, 'COMMIT'],
        [CHILD, 'ABORT'],
      ] as const) {
        const register = trial.newRegister();
        const { answer: before } = await trial.read(COORDINATOR, register);
        context.check('CEF-LOG-01', before === 'EMPTY', `a register that was never written is read as ${before}`);
        const written = await trial.write(first, register, value);
        context.check('CEF-LOG-02', written === 'won', `the first write, of ${value}, is answered ${written}`);
        for (const [who, again] of [
          [CHILD, 'ABORT'],
          [{ name: 'coordinator-2', role: 'coordinator' }, 'COMMIT'],
        ] as const)
          await trial.write(who, register, again satisfies Decision);
        await context.recordFinalState(coordinatorsAndChildren(3), [register]);
      }
      context.checkHistory();
      if (trial.errors.length === 0) context.check('CONTRACT-ANSWERS', true, 'every call was answered');
    },
  },
  {
    id: 'many-writers',
    title: `${WRITERS} parties write the same register at once, ${RACES} times.`,
    clauses: HISTORY_CLAUSES,
    hint: HINT_ATOMIC,
    async run(context) {
      const who = coordinatorsAndChildren(WRITERS);
      const registers = Array.from({ length: RACES }, () => context.trial.newRegister());
      for (const register of registers)
        await Promise.all([context.write(who, register), context.read(who.slice(0, 6), register)]);
      await context.recordFinalState(coordinatorsAndChildren(3), registers);
      context.checkHistory();
    },
  },
  {
    id: 'readers-beside-a-writer',
    title: 'Parties read a register again and again while it is decided.',
    clauses: HISTORY_CLAUSES,
    hint: 'read where the writes are decided: a replica, a cache or an old snapshot may say EMPTY after the decision',
    async run(context) {
      const readers = coordinatorsAndChildren(6);
      const registers = Array.from({ length: 6 }, () => context.trial.newRegister());
      for (const register of registers) {
        await Promise.all([
          ...readers.map(async (each) => {
            for (let turn = 0; turn < 8; turn++) await context.trial.read(each, register);
          }),
          context.trial.write(COORDINATOR, register, 'COMMIT'),
        ]);
        for (const each of readers) await context.trial.read(each, register);
      }
      await context.recordFinalState(coordinatorsAndChildren(3), registers);
      context.checkHistory();
    },
  },
];
