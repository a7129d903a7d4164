/** The durable state of the reference orchestrator, in SQLite: the sagas that were started, and an append-only list of entries for each. */
import { join } from 'node:path';
import { DatabaseSync, type StatementSync } from 'node:sqlite';
import type { SagaJournalEntry } from '../contract/methods.ts';
import type { Workflow } from '../contract/workflow.ts';

/**
 * The kinds of entry. Beside those of the contract, `accepted` and `again` are an owner's decisions, `bounced` is a reversal that was taken back, and
 * `ended` is the saga's end.
 */
export type JournalEntryKind = SagaJournalEntry['entry'] | 'accepted' | 'again' | 'bounced' | 'ended';

export interface StoredEntry {
  readonly written: JournalEntryKind;
  readonly step: string;
  readonly key: string;
  /** The id of the effect, or for `ended` the result as JSON. */
  readonly detail: string;
  readonly at: number;
}

export interface StartedSaga {
  readonly saga: string;
  readonly workflow: Workflow;
  readonly url: string;
  readonly since: number;
}

/** An entry survives a kill of the process, which is all that this target needs. To survive a power cut it would need `synchronous=full`. */
const SETTINGS = 'pragma locking_mode=exclusive; pragma synchronous=off; pragma journal_mode=wal;';
const TABLES = `
  create table if not exists sagas (saga text primary key, workflow text not null, url text not null, since integer not null);
  create table if not exists entries (number integer primary key, saga text not null references sagas, written text not null,
    step text not null, key text not null, detail text not null, at integer not null);
  create index if not exists of_a_saga on entries (saga);
  create trigger if not exists entries_stay before update on entries begin select raise(abort, 'an entry stays as it is'); end;
  create trigger if not exists entries_last before delete on entries begin select raise(abort, 'an entry stays'); end;`;
const LINES = 'select written, step, key, detail, at from entries where saga = ? order by number';

export class OrchestratorJournal {
  private readonly database: DatabaseSync;
  private readonly insert: StatementSync;

  /** Caches the lines of each saga that this process has read. */
  private readonly read = new Map<string, StoredEntry[]>();

  constructor(folder: string) {
    this.database = new DatabaseSync(join(folder, 'sagas.sqlite'));
    this.database.exec(SETTINGS + TABLES);
    this.insert = this.database.prepare('insert into entries values (null, ?, ?, ?, ?, ?, ?)');
  }

  /** Records a new saga. Returns false if it was begun before. */
  begin({ saga, workflow, url, since }: StartedSaga): boolean {
    const insert = 'insert into sagas values (?, ?, ?, ?) on conflict do nothing';
    return this.database.prepare(insert).run(saga, JSON.stringify(workflow), url, since).changes > 0;
  }

  find(saga: string): StartedSaga | undefined {
    return this.sagas('saga = ?', [saga])[0];
  }

  /** Returns the sagas whose last entry is no end. */
  open(): readonly StartedSaga[] {
    const last = 'select written from entries where saga = sagas.saga order by number desc limit 1';
    return this.sagas(`(${last}) is not 'ended'`, []);
  }

  sagas(condition: string, values: string[]): readonly StartedSaga[] {
    const rows: readonly object[] = this.database.prepare(`select * from sagas where ${condition}`).all(...values);
    return rows.map((row) => ({ ...(row as StartedSaga), workflow: JSON.parse(Object(row).workflow) as Workflow }));
  }

  append(saga: string, { written, step, key, detail, at }: StoredEntry): void {
    this.insert.run(saga, written, step, key, detail, at);
    this.read.get(saga)?.push({ written, step, key, detail, at });
  }

  lines(saga: string): readonly StoredEntry[] {
    const rows: object[] = this.read.get(saga) ?? this.database.prepare(LINES).all(saga);
    this.read.set(saga, rows as StoredEntry[]);
    return rows as StoredEntry[];
  }

  close(): void {
    if (this.database.isOpen) this.database.close();
  }
}
