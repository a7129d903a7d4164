/**
 * Puts the rows of a database back under a program that stays connected to it. The copies are temporary tables, which only
 * this connection sees. Sequences go on counting, so no id comes twice to a program that has cached a row.
 */
import type { Engine, HarnessConnection } from './engine.ts';

export class RowSnapshot {
  private readonly engine: Engine;
  private readonly link: HarnessConnection;
  private checksums: ReadonlyMap<string, string> = new Map();

  constructor(engine: Engine, link: HarnessConnection) {
    this.engine = engine;
    this.link = link;
  }

  async take(): Promise<void> {
    const { engine, link } = this;
    /** These settings switch off foreign keys and long waits for locks, which would get in the way of a restore. */
    for (const setting of engine.withoutChecks) await link.rows(setting);
    /** A job of the program may write meanwhile. MySQL has this level by default. */
    await link.rows(engine.scheme === 'mysql' ? 'begin' : 'begin isolation level repeatable read');
    this.checksums = await engine.checksums(link);
    for (const table of this.checksums.keys())
      await link.rows(`create temporary table ${this.copyOf(table)} as select * from ${table}`);
    await link.rows('commit');
  }

  /** Puts the saved rows back. Changes nothing and returns false if that is impossible: a table has come or gone, or a trigger changes the rows. */
  async restore(): Promise<boolean> {
    const { engine, link, checksums } = this;
    const now = await engine.checksums(link);
    if (String([...now.keys()]) !== String([...checksums.keys()])) return false;
    const changed = [...now.keys()].filter((table) => now.get(table) !== checksums.get(table));
    if (changed.length === 0) return true;
    await link.rows('begin');
    for (const table of changed) {
      await link.rows(`delete from ${table}`);
      await engine.copyRows(link, this.copyOf(table), table);
    }
    const after = await engine.checksums(link);
    const isRestored = [...after].every(([table, sum]) => sum === checksums.get(table));
    await link.rows(isRestored ? 'commit' : 'rollback');
    return isRestored;
  }

  private copyOf(table: string): string {
    return `finality_kept_${[...this.checksums.keys()].indexOf(table)}`;
  }
}
