/**
 * Tables in memory over a {@link JournalStore}: a write-back cache with group commit. A change takes effect in memory
 * at once, and `durable` waits until it is stored. `using` *pins* rows: it loads them, and keeps them in memory for
 * some work.
 *
 * Three rules keep memory and store consistent:
 * 1. One write runs at a time, and takes all changes so far. So all that changes without an `await` in between is
 *    atomic.
 * 2. A row is evicted only after its changes are durable. So a later read finds them.
 * 3. A read never replaces a row in memory, which may be newer than the stored one.
 */
import type { JournalStore, Row } from './options.ts';
import { KitPart } from './part.ts';

/** Only `set` and `delete` reach the store. `get` and `has` see only the rows that are live or pinned. */
export class Table<Value> extends Map<string, Value> {
  readonly name: string;
  /** A live row is always in memory. Any other is there only while it is pinned. */
  readonly isLive: (value: Value) => boolean;
  private readonly onChange: (key: string, value: Value | undefined) => void;

  constructor(name: string, isLive: Table<Value>['isLive'], onChange: Table<Value>['onChange']) {
    super();
    this.name = name;
    this.isLive = isLive;
    this.onChange = onChange;
  }

  /** A value that is there already is not written again, so a duplicate message costs no sync. */
  override set(key: string, value: Value): this {
    const isThere = this.has(key) && JSON.stringify(this.get(key)) === JSON.stringify(value);
    if (!isThere) this.onChange(key, value);
    return super.set(key, value);
  }

  override delete(key: string): boolean {
    if (this.has(key)) this.onChange(key, undefined);
    return super.delete(key);
  }

  /** Brings a stored row into memory, or with undefined takes it out. The store is not changed. */
  cache(key: string, value: Value | undefined): void {
    if (value === undefined) super.delete(key);
    else super.set(key, value);
  }
}

/** The name of a table, and a key in it. */
export type RowId = readonly [table: string, key: string];

interface Pin {
  readonly rowId: RowId;
  /** Resolves once the row has been read. Undefined if it was in memory already. */
  readonly loaded: Promise<void> | undefined;
  users: number;
}

export class Rows extends KitPart<{ readonly outside: { readonly store: JournalStore } }> {
  private readonly tables = new Map<string, Table<unknown>>();
  /** The changes that no write has taken yet, by the key in the store. */
  private readonly unwritten = new Map<string, Row>();
  private readonly pins = new Map<string, Pin>();
  /** The calls of `using` that have not ended. */
  private readonly working = new Set<Promise<unknown>>();
  /** The end of the queue of writes. */
  private lastWrite: Promise<void> = Promise.resolve();
  /** True while a queued write has not begun, so that it will also take later changes. */
  private isWriteQueued = false;
  /** The end of the queue of reads. */
  private lastRead: Promise<void> = Promise.resolve();
  /** The keys of the queued read that has not begun, to which more can be added. */
  private keysToRead: string[] | undefined;
  private failure: Error | undefined;
  private resolveFailed: (error: Error) => void = () => {};
  /** Resolves once the store has failed. */
  readonly failed = new Promise<Error>((resolve) => {
    this.resolveFailed = resolve;
  });

  /** Declares a table. `isLive` says which of its rows stay in memory. The name is a part of each stored key. */
  table<Value>(name: string, isLive: (value: Value) => boolean): Table<Value> {
    const table = new Table<Value>(name, isLive, (key, value) => {
      const row = this.encode([name, key], value);
      this.unwritten.set(row.key, row);
    });
    this.tables.set(name, table as Table<unknown>);
    return table;
  }

  encode(rowId: RowId, value: unknown): Row {
    const key = JSON.stringify(rowId);
    if (value === undefined) return { key, value: null, isLive: false };
    return { key, value: JSON.stringify(value), isLive: this.tables.get(rowId[0])?.isLive(value) === true };
  }

  async load(): Promise<void> {
    const { store } = this.sink.outside;
    void store.lost?.then((error) => this.fail(error));
    this.addStored(await store.load(store.read === undefined ? 'all' : 'live'));
  }

  /** Every value of a table. It reads the whole store. */
  async everyValue<Value>(table: Table<Value>): Promise<readonly Value[]> {
    const { store } = this.sink.outside;
    if (store.read === undefined) return [...table.values()];
    await this.durable();
    const own = (await store.load('all')).filter(({ key }) => (JSON.parse(key) as RowId)[0] === table.name);
    return own.map(({ value }) => JSON.parse(String(value)) as Value);
  }

  /** Resolves once all changes so far are stored. */
  durable(): Promise<void> {
    if (this.failure !== undefined) return Promise.reject(this.failure);
    if (this.unwritten.size > 0 && !this.isWriteQueued) {
      this.isWriteQueued = true;
      this.lastWrite = this.lastWrite.then(() => this.write()).catch((error) => Promise.reject(this.fail(error)));
    }
    return this.lastWrite;
  }

  /** Runs `work` with these rows in memory. Its result, or its error, waits until all that it has seen is durable. */
  using<T>(rowIds: readonly RowId[], work: () => T | Promise<T>): Promise<T> {
    const working = this.workWith(rowIds, work);
    const end = () => this.working.delete(working);
    this.working.add(working);
    working.then(end, end);
    return working;
  }

  /** Resolves once no work uses the store. */
  async idle(): Promise<void> {
    while (this.working.size > 0) await Promise.allSettled(this.working);
  }

  private async workWith<T>(rowIds: readonly RowId[], work: () => T | Promise<T>): Promise<T> {
    const pins = this.sink.outside.store.read === undefined ? [] : rowIds.map((rowId) => this.pin(rowId));
    try {
      if (pins.length > 0) await Promise.all(pins.map(({ loaded }) => loaded));
      return await work();
    } finally {
      await this.durable();
      for (const pin of pins) this.unpin(pin);
    }
  }

  /** Marks the store as failed. Memory may be ahead of the store from then on, so `durable` always rejects. */
  fail(error: unknown): Error {
    this.failure ??= error instanceof Error ? error : new Error(String(error));
    this.resolveFailed(this.failure);
    return this.failure;
  }

  private write(): Promise<void> {
    if (this.failure !== undefined) throw this.failure;
    const rows = [...this.unwritten.values()];
    this.unwritten.clear();
    this.isWriteQueued = false;
    return this.sink.outside.store.write(rows);
  }

  private pin(rowId: RowId): Pin {
    const key = JSON.stringify(rowId);
    const isThere = this.tables.get(rowId[0])?.has(rowId[1]);
    const pin = this.pins.get(key) ?? { rowId, users: 0, loaded: isThere ? undefined : this.read(key) };
    pin.users++;
    this.pins.set(key, pin);
    return pin;
  }

  private unpin(pin: Pin): void {
    if (--pin.users > 0) return;
    const [name, key] = pin.rowId;
    const table = this.tables.get(name);
    this.pins.delete(JSON.stringify(pin.rowId));
    if (table?.has(key) && !table.isLive(table.get(key))) table.cache(key, undefined);
  }

  /** Loads one row. All rows that are asked for while a read is under way are loaded together by the next read. */
  private read(key: string): Promise<void> {
    if (this.keysToRead === undefined) {
      const keys: string[] = [];
      this.keysToRead = keys;
      this.lastRead = this.lastRead
        .then(async () => {
          this.keysToRead = undefined;
          this.addStored((await this.sink.outside.store.read?.(keys)) ?? []);
        })
        .catch((error) => Promise.reject(this.fail(error)));
    }
    this.keysToRead.push(key);
    return this.lastRead;
  }

  private addStored(rows: readonly Row[]): void {
    for (const row of rows) {
      const [name, key] = JSON.parse(row.key) as RowId;
      const table = this.tables.get(name);
      if (table !== undefined && !table.has(key)) table.cache(key, JSON.parse(String(row.value)));
    }
  }
}
