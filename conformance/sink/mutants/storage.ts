/**
 * Mutants that store too little or under the wrong key, or recover wrongly after a crash. The journal has one table of entries, and further ones for
 * staged acts, revoked and consumed handles, and the log's ids (`registers`). `changeRowOnSave` changes only what reaches the disk, so such a bug shows only
 * after a restart. An entry that awaits its decision is in PREPARED or HOLD.
 */

import { mutant, wrap } from '../../harness/mutant.ts';
import { awaitsDecision, type ChildEntry } from '../../kit/sink/journal.ts';
import type { Table } from '../../kit/sink/rows.ts';
import { changeRowOnSave, type Sink, type SinkMutants } from './interceptors.ts';

/** An entry in `state` reaches the disk in the state `saved`. */
const savingAs = (state: ChildEntry['state'], saved: ChildEntry['state']) => (sink: Sink) =>
  changeRowOnSave(sink, sink.journal.entries, (entry) => (entry.state === state ? { ...entry, state: saved } : entry));

/** No row of this table reaches the disk. */
const losing = (table: 'staged' | 'revoked' | 'registers' | 'consumed') => (sink: Sink) =>
  changeRowOnSave(sink, sink.journal[table] as Table<unknown>, () => undefined);

/** After a crash, `change` replaces fields of each entry in `state`. */
function onRecovery(sink: Sink, state: ChildEntry['state'], change: (entry: ChildEntry) => Partial<ChildEntry>): void {
  wrap(sink, 'recover', async (recover, entry) => {
    await recover(entry);
    if (entry.state === state) sink.journal.put({ ...(sink.journal.get(entry) ?? entry), ...change(entry) });
  });
}

/** Keeps only the last 200 unfinished promises or, if `ofPromises` is false, only the last 200 finished children and consumed handles. */
const keepingTwoHundred = (ofPromises: boolean) => (sink: Sink) =>
  wrap(sink.journal, 'put', (put, entry) => {
    const { entries, consumed } = sink.journal;
    put(entry);
    const rows = [...entries].filter(([, each]) => (awaitsDecision(each) || each.state === 'RESERVING') === ofPromises);
    for (const [key] of rows.slice(0, -200)) entries.delete(key);
    if (!ofPromises) for (const handleId of [...consumed.keys()].slice(0, -200)) consumed.delete(handleId);
    return entry;
  });

export const STORAGE = {
  ignoresCase: mutant('Compares ids without regard to case.', ({ journal }) =>
    wrap(journal, 'keyOf', (keyOf, child) => keyOf(child).toLowerCase()),
  ),
  normalisesIds: mutant('Compares ids after Unicode normalisation.', ({ journal }) =>
    wrap(journal, 'keyOf', (keyOf, child) => keyOf(child).normalize()),
  ),
  joinsNames: mutant('Joins composite id and child id with a hyphen, which ids may contain.', ({ journal }) =>
    wrap(journal, 'keyOf', (_, { compositeId, childId }) => `${compositeId}-${childId}`),
  ),
  keysByChildOnly: mutant('Keys its records by the child id alone.', ({ journal }) =>
    wrap(journal, 'keyOf', (_, { childId }) => childId),
  ),
  keepsPromisesInMemory: mutant('Loses its promises in a crash.', (sink) =>
    changeRowOnSave(sink, sink.journal.entries, (entry) => (entry.state === 'PREPARED' ? undefined : entry)),
  ),
  forgetsWhatIsStaged: mutant('Loses staged acts in a crash.', losing('staged')),
  forgetsRevocations: mutant('Loses revocations in a crash.', losing('revoked')),
  forgetsRegisters: mutant('Loses the ids of registers in a crash.', losing('registers')),
  forgetsUsedHandles: mutant('Loses consumed handles in a crash.', losing('consumed')),
  forgetsItsReleases: mutant('Finds a released child PREPARED after a crash.', savingAs('RELEASED', 'PREPARED')),
  forgetsThatItCannotPost: mutant('Finds a refused post POSTING after a crash.', savingAs('CANNOT_POST', 'POSTING')),
  keepsTwoHundredPromises: mutant('Keeps only its last 200 promises.', keepingTwoHundred(true)),
  keepsTwoHundredUsedHandles: mutant('Keeps only its last 200 consumed handles.', keepingTwoHundred(false)),
  // `memory` belongs to the target, so it outlasts restarts and cases.
  livesOutsideItsFolder: mutant('Keeps one journal for all data folders.', ({ host }, memory) => {
    Object.assign(host, { disk: memory });
  }),
  usesUpItsJournal: mutant('Deletes its journal when it has read it.', ({ journal, host }) =>
    wrap(journal, 'load', async (load) => {
      await load();
      host.disk.delete('journal');
    }),
  ),
  writesBackWhatItHadRead: mutant('Ends a prepare by writing back all records as they were before it.', (sink) =>
    wrap(sink.prepare, 'receive', async (receive, request) => {
      const { journal } = sink;
      const others = new Map(journal.entries);
      const answer = await receive(request);
      for (const key of new Set([...others.keys(), ...journal.entries.keys()])) {
        const before = others.get(key);
        if (key === journal.keyOf(request) || before === journal.entries.get(key)) continue;
        if (before === undefined) journal.entries.delete(key);
        else journal.entries.set(key, before);
      }
      return answer;
    }),
  ),
  countsItsTtlAnew: mutant('Restarts the TTL after a crash.', (sink) =>
    onRecovery(sink, 'PREPARED', ({ ttlMs }) => ({ deadline: sink.clock.now() + ttlMs })),
  ),
  sleepsInHoldAfterACrash: mutant('Stops asking the log in HOLD after a crash.', (sink) =>
    onRecovery(sink, 'HOLD', () => ({ retryAt: null })),
  ),
  waitsToBeToldAfterACrash: mutant('Resumes a post after a crash only when a message comes.', (sink) =>
    onRecovery(sink, 'POSTING', () => ({ retryAt: null })),
  ),
  recoversOnePost: mutant('Resumes only the first of its posts after a crash.', (sink) => {
    let posts = 0;
    onRecovery(sink, 'POSTING', () => (++posts > 1 ? { retryAt: null } : {}));
  }),
  voidsOldPromises: mutant('Releases at its start what has been due for over an hour.', (sink) =>
    wrap(sink, 'recover', (recover, entry) =>
      awaitsDecision(entry) && sink.clock.now() - entry.deadline > 3_600_000
        ? sink.decisions.release(entry)
        : recover(entry),
    ),
  ),
} satisfies SinkMutants;
