/**
 * Tables in memory over a {@link JournalStore}. A change takes effect at once, and `durable` waits until it is stored.
 * All that changes without an `await` in between is one atomic write, and all who wait meanwhile share the next write.
 */
import type { JournalStore, Row } from './options.ts';
import { Part } from './part.ts';

export class Table<Value> extends Map<string, Value> {
  readonly name: string;
  /** A live row is always in memory. Any other is there only while someone uses it. */
  readonly isLive: (value: Value) => boolean;
  private readonly changed: (key: string, value: Value | undefined) => void;

  constructor(name: string, isLive: Table<Value>['isLive'], changed: Table<Value>['changed']) {
    super();
    this.name = name;
    this.isLive = isLive;
    this.changed = changed;
  }

  /** A value that is there already is not written again, so a duplicate message costs no sync. */
  override set(key: string, value: Value): this {
    const isThere = this.has(key) && JSON.stringify(this.get(key)) === JSON.stringify(value);
    if (!isThere) this.changed(key, value);
    return super.set(key, value);
  }

  override delete(key: string): boolean {
    if (this.has(key)) this.changed(key, undefined);
    return super.delete(key);
  }

  /** Brings a stored row into memory, or with undefined takes it out. The store is not changed. */
  cache(key: string, value: Value | undefined): void {
    if (value === undefined) super.delete(key);
    else super.set(key, value);
  }
}

/** The name of a table, and a key in it. */
export type Place = readonly [table: string, key: string];

interface Use {
  readonly place: Place;
  readonly loaded: Promise<void> | undefined;
  users: number;
}

export class Rows extends Part<{ readonly outside: { readonly store: JournalStore } }> {
  private readonly tables = new Map<string, Table<unknown>>();
  private readonly changed = new Map<string, Row>();
  private readonly uses = new Map<string, Use>();
  private readonly working = new Set<Promise<unknown>>();
  private lastWrite: Promise<void> = Promise.resolve();
  private nextWrite: Promise<void> | undefined;
  private lastRead: Promise<void> = Promise.resolve();
  private nextRead: string[] | undefined;
  private failure: Error | undefined;
  private tellFailure: (error: Error) => void = () => {};
  readonly failed = new Promise<Error>((resolve) => {
    this.tellFailure = resolve;
  });

  table<Value>(name: string, isLive: (value: Value) => boolean): Table<Value> {
    const table = new Table<Value>(name, isLive, (key, value) => {
      const row = this.encode([name, key], value);
      this.changed.set(row.key, row);
    });
    this.tables.set(name, table as Table<unknown>);
    return table;
  }

  encode(place: Place, value: unknown): Row {
    const key = JSON.stringify(place);
    if (value === undefined) return { key, value: null, isLive: false };
    return { key, value: JSON.stringify(value), isLive: this.tables.get(place[0])?.isLive(value) === true };
  }

  async load(): Promise<void> {
    const { store } = this.sink.outside;
    void store.lost?.then((error) => this.fail(error));
    this.cache(await store.load(store.read === undefined ? 'all' : 'live'));
  }

  /** Every value of a table. It reads the whole store. */
  async everyValue<Value>(table: Table<Value>): Promise<readonly Value[]> {
    const { store } = this.sink.outside;
    if (store.read === undefined) return [...table.values()];
    await this.durable();
    const own = (await store.load('all')).filter(({ key }) => (JSON.parse(key) as Place)[0] === table.name);
    return own.map(({ value }) => JSON.parse(String(value)) as Value);
  }

  durable(): Promise<void> {
    if (this.failure !== undefined) return Promise.reject(this.failure);
    if (this.changed.size > 0 && this.nextWrite === undefined) {
      this.nextWrite = this.lastWrite.then(() => this.write()).catch((error) => Promise.reject(this.fail(error)));
      this.lastWrite = this.nextWrite;
    }
    return this.lastWrite;
  }

  /** Runs `work` with these rows in memory. Its result, or its error, waits until all that it has seen is durable. */
  using<T>(places: readonly Place[], work: () => T | Promise<T>): Promise<T> {
    const working = this.workWith(places, work);
    const end = () => this.working.delete(working);
    this.working.add(working);
    working.then(end, end);
    return working;
  }

  /** Resolves once no work uses the store. */
  async idle(): Promise<void> {
    while (this.working.size > 0) await Promise.allSettled(this.working);
  }

  private async workWith<T>(places: readonly Place[], work: () => T | Promise<T>): Promise<T> {
    const uses = this.sink.outside.store.read === undefined ? [] : places.map((place) => this.use(place));
    try {
      if (uses.length > 0) await Promise.all(uses.map(({ loaded }) => loaded));
      return await work();
    } finally {
      await this.durable();
      for (const use of uses) this.leave(use);
    }
  }

  /** Memory may be ahead of the store from now on, so nothing is durable ever again. */
  fail(error: unknown): Error {
    this.failure ??= error instanceof Error ? error : new Error(String(error));
    this.tellFailure(this.failure);
    return this.failure;
  }

  private write(): Promise<void> {
    if (this.failure !== undefined) throw this.failure;
    const rows = [...this.changed.values()];
    this.changed.clear();
    this.nextWrite = undefined;
    return this.sink.outside.store.write(rows);
  }

  private use(place: Place): Use {
    const key = JSON.stringify(place);
    const isThere = this.tables.get(place[0])?.has(place[1]);
    const use = this.uses.get(key) ?? { place, users: 0, loaded: isThere ? undefined : this.read(key) };
    use.users++;
    this.uses.set(key, use);
    return use;
  }

  private leave(use: Use): void {
    if (--use.users > 0) return;
    const [name, key] = use.place;
    const table = this.tables.get(name);
    this.uses.delete(JSON.stringify(use.place));
    if (table?.has(key) && !table.isLive(table.get(key))) table.cache(key, undefined);
  }

  /** All who ask during one read share the next. */
  private read(key: string): Promise<void> {
    if (this.nextRead === undefined) {
      const keys: string[] = [];
      this.nextRead = keys;
      this.lastRead = this.lastRead
        .then(async () => {
          this.nextRead = undefined;
          this.cache((await this.sink.outside.store.read?.(keys)) ?? []);
        })
        .catch((error) => Promise.reject(this.fail(error)));
    }
    this.nextRead.push(key);
    return this.lastRead;
  }

  private cache(rows: readonly Row[]): void {
    for (const row of rows) {
      const [name, key] = JSON.parse(row.key) as Place;
      const table = this.tables.get(name);
      if (table !== undefined && !table.has(key)) table.cache(key, JSON.parse(String(row.value)));
    }
  }
}
