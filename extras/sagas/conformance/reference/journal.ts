/**
 * The journal of an orchestrator in SQLite: what was begun, and one entry after another. SQLite runs as WebAssembly, so
 * that nothing has to be compiled.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Entry } from '../contract/methods.ts';
import type { Workflow } from '../contract/workflow.ts';

/** `decided`: an owner has spoken, `ended`: `detail` is the answer that was given. */
export type Written = Entry['entry'] | 'accepted' | 'again' | 'bounced' | 'ended';

export interface Line {
  readonly written: Written;
  readonly step: string;
  readonly key: string;
  /** Of the effect, or how it ended. */
  readonly detail: string;
  readonly at: number;
}

export interface Begun {
  readonly saga: string;
  readonly workflow: Workflow;
  readonly url: string;
  readonly since: number;
}

/**
 * A lock that a killed process has left can be removed, because a folder has one orchestrator at a time.
 * An entry outlives the process, which is all that the suite can end. To outlive a power cut it needs `synchronous=full`.
 */
const SETTINGS = 'pragma locking_mode=exclusive; pragma synchronous=off; pragma journal_mode=wal;';
const TABLES = `
  create table if not exists sagas (saga text primary key, workflow text not null, url text not null, since integer not null);
  create table if not exists entries (number integer primary key, saga text not null references sagas, written text not null,
    step text not null, key text not null, detail text not null, at integer not null);
  create index if not exists of_a_saga on entries (saga);
  create trigger if not exists entries_stay before update on entries begin select raise(abort, 'an entry stays as it is'); end;
  create trigger if not exists entries_last before delete on entries begin select raise(abort, 'an entry stays'); end;`;
/** As one text, because every value that leaves WebAssembly costs a call. */
const LINES = `select json_group_array(json_object('written', written, 'step', step, 'key', key, 'detail', detail, 'at', at)
  order by number) as lines from entries where saga = ?`;

export class Journal {
  private readonly database: import('node-sqlite3-wasm').Database;
  private readonly insert: import('node-sqlite3-wasm').Statement;

  /** The lines of each saga that was read in this life. */
  private readonly read = new Map<string, Line[]>();

  private constructor(database: import('node-sqlite3-wasm').Database) {
    this.database = database;
    this.insert = database.prepare('insert into entries values (null, ?, ?, ?, ?, ?, ?)');
  }

  /** Loaded only here: nothing else needs SQLite. */
  static async open(folder: string): Promise<Journal> {
    const { default: sqlite } = await import('node-sqlite3-wasm');
    const file = join(folder, 'sagas.sqlite');
    rmSync(`${file}.lock`, { recursive: true, force: true });
    const database = new sqlite.Database(file);
    database.exec(SETTINGS + TABLES);
    return new Journal(database);
  }

  /** False if it was begun before. */
  begin({ saga, workflow, url, since }: Begun): boolean {
    const insert = 'insert into sagas values (?, ?, ?, ?) on conflict do nothing';
    return this.database.run(insert, [saga, JSON.stringify(workflow), url, since]).changes > 0;
  }

  find(saga: string): Begun | undefined {
    return this.sagas('saga = ?', [saga])[0];
  }

  /** The sagas whose last entry is no end. */
  open(): readonly Begun[] {
    const last = 'select written from entries where saga = sagas.saga order by number desc limit 1';
    return this.sagas(`(${last}) is not 'ended'`, []);
  }

  sagas(condition: string, values: string[]): readonly Begun[] {
    const rows: readonly object[] = this.database.all(`select * from sagas where ${condition}`, values);
    return rows.map((row) => ({ ...(row as Begun), workflow: JSON.parse(Object(row).workflow) as Workflow }));
  }

  append(saga: string, { written, step, key, detail, at }: Line): void {
    this.insert.run([saga, written, step, key, detail, at]);
    this.read.get(saga)?.push({ written, step, key, detail, at });
  }

  lines(saga: string): readonly Line[] {
    const rows: object[] = this.read.get(saga) ?? JSON.parse(String(this.database.get(LINES, [saga])?.lines));
    this.read.set(saga, rows as Line[]);
    return rows as Line[];
  }

  close(): void {
    if (!this.database.isOpen) return;
    this.insert.finalize();
    this.database.close();
  }
}
