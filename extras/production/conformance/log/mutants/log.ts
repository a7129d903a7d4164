/**
 * Defines the mutants of the reference log, each with a bug that is seen in the field, and two correct variants. The suite must fail each mutant and pass each
 * variant. `wrap(log, name, replacement)` replaces a method of `ReferenceLog`, and hands the original to the replacement. `held` is the register's entry
 * before a write, and `counter()` counts the calls for each key.
 */

import { counter, type Mutants, mutant, variant, wrap } from '../../../../../conformance/harness/mutant.ts';
import { sleep } from '../../../../../conformance/io/clock.ts';
import { setTimeout } from '../../../../../conformance/io/timers.ts';
import type { ReferenceLog } from '../reference/reference-log.ts';

export const MUTANTS = {
  'read-then-write': mutant('Reads the register, and writes it in a second step if it was empty.', (log) =>
    wrap(log, 'write', (write, request, held) => sleep(1).then(() => write(request, held))),
  ),
  amnesia: mutant('Keeps everything in memory.', (log) => {
    log.registers = new Map();
  }),
  'writes-later': mutant('Answers at once, and writes to disk 40 ms later.', (log) => {
    const disk = log.registers;
    log.registers = new Map(disk);
    wrap(log, 'store', (store, key, entry) => {
      store(key, entry);
      setTimeout(() => disk.set(key, entry), 40).unref();
    });
  }),
  'stale-reads': mutant('Reads from a replica that misses a decision twice.', (log) => {
    const count = counter();
    wrap(log, 'read', (read, asked) =>
      read(asked).value !== 'EMPTY' && count(log.keyOf(asked)) <= 2 ? { value: 'EMPTY' } : read(asked),
    );
  }),
  'two-registers': mutant('Has one register for coordinators and one for children, as after a split brain.', (log) => {
    const count = counter();
    wrap(log, 'keyOf', (keyOf, request) => `${keyOf(request)}\n${request.role}`);
    wrap(log, 'read', (read, asked) => read({ ...asked, role: count(log.keyOf(asked)) % 2 ? 'coordinator' : 'child' }));
  }),
  overwrites: mutant('Lets every write win.', (log) => wrap(log, 'write', (write, asked) => write(asked, undefined))),
  echoes: mutant('Tells a late writer the value that it wanted to write.', (log) =>
    wrap(log, 'write', (write, asked, held) => write(asked, held && { value: asked.value, writer: held.writer })),
  ),
  'refuses-silently': mutant('Does not tell a late writer what it holds.', (log) =>
    wrap(log, 'write', (write, asked, held) => (held ? Promise.resolve({ outcome: 'refused' }) : write(asked, held))),
  ),
  'errors-when-late': mutant('Answers a late write with an error.', (log) =>
    wrap(log, 'write', (write, asked, held) =>
      held ? Promise.reject(new Error('duplicate key value violates unique constraint')) : write(asked, held),
    ),
  ),
  'key-is-the-id': mutant('Finds a register by the composite id alone.', (log) =>
    wrap(log, 'keyOf', (_, { compositeId }) => compositeId),
  ),
  'folds-names': mutant('Ignores case and trailing spaces in ids.', (log) =>
    wrap(log, 'keyOf', (keyOf, asked) => keyOf({ ...asked, compositeId: asked.compositeId.toLowerCase().trimEnd() })),
  ),
  'any-writer': mutant('Lets a child write COMMIT.', (log) => wrap(log, 'mayWrite', () => true)),
  anonymous: mutant('Does not keep who has written.', (log) =>
    wrap(log, 'read', (read, request) => {
      const { writer: _, ...answer } = read(request);
      return answer;
    }),
  ),
  'forgets-retired': mutant('Deletes a decision that is retired.', (log) =>
    wrap(log, 'retire', (_, key) => void log.registers.delete(key)),
  ),
  expires: mutant('Deletes every decision after half a second.', (log) => {
    log.capabilities = { ...log.capabilities, keepsMs: 500 };
    wrap(log, 'store', (store, key, entry) => {
      store(key, entry);
      setTimeout(() => log.registers.delete(key), 500).unref();
    });
  }),
  'wins-again': variant('Tells a writer that repeats its write that it has won again.', (log) =>
    wrap(log, 'write', (write, asked, held) => {
      const isRepeat = held?.writer === asked.writer && held.value === asked.value;
      return isRepeat ? Promise.resolve({ outcome: 'won', value: held.value }) : write(asked, held);
    }),
  ),
  slow: variant('Takes some ms for everything.', (log) =>
    wrap(log, 'handle', (handle, method, params) => sleep(3).then(() => handle(method, params))),
  ),
} satisfies Mutants<ReferenceLog>;
