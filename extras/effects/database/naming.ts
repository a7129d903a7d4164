/**
 * Gives each SQL statement the name under which it is a fault point, such as `sql(COMMIT)`, and says what the statement does. The name comes from
 * the statement's *shape*, which is its text without values. Saved failures store these names, so they must be the same in every run and release.
 *
 * A *branch* is one database's part of a distributed transaction (XA in MySQL), and an *xid* is its id. `routines` are the database's stored
 * functions and triggers.
 */
import type { DatabaseKind } from '../../../conformance/harness/effects-file/flow-schema.ts';
import type { Branch } from '../../../conformance/harness/events/events.ts';
import { branchIdOf, branchStepOf, transactionIdOf, xidIn } from '../../../conformance/harness/stores/branches.ts';
import {
  kindOfSqlShape,
  readsBeforeWriting,
  type StatementTables,
  shortNameOfShape,
  sqlShapeOf,
  staysInTransaction,
  tablesOf,
  type WritingRoutines,
} from '../../../conformance/harness/stores/statements.ts';
import type { Transaction } from '../../../conformance/harness/stores/transactions.ts';
import { parsePoint, placeOfStatement, withoutEdge } from '../history/points.ts';
import type { NamedStatement, StoreContext } from './context.ts';
import { plainWritesOfSql } from './plain-writes.ts';
import { statesIn } from './states.ts';

/** The connection on which a statement has come. */
interface Connection {
  readonly transaction: Transaction;
  readonly routines: WritingRoutines;
  /** The name of the connection's database if the setup has created that one, and undefined for the default database. */
  readonly further: string | undefined;
  /** The databases that the setup has created, if a statement can reach them by name, as in MySQL. */
  readonly reachable: readonly string[];
}

export class StatementNames {
  /** The tables of each read and write so far, by its label. */
  readonly tables = new Map<string, StatementTables>();
  private readonly dialect: DatabaseKind;
  /** By the id of a branch, the fingerprint of the transaction that has prepared it. */
  private readonly preparedBy = new Map<string, string>();

  constructor(dialect: DatabaseKind) {
    this.dialect = dialect;
  }

  nameOf(
    text: string,
    { transaction, routines, further, reachable }: Connection,
    { schedule, scrubbed }: StoreContext,
  ): NamedStatement {
    const scrubbedShapeOf = (statement: string) => sqlShapeOf(scrubbed(statement), this.dialect);
    const shape = scrubbedShapeOf(text);
    const whereText = further === undefined ? '' : ` (in ${further})`;
    const label = `${shortNameOfShape(shape)}${whereText}`;
    const step = branchStepOf(shape);
    const xid = (step && xidIn(text)) ?? '';
    const isXa = this.dialect === 'mysql' && xid !== '';
    const branch = step && { step, id: branchIdOf(xid), ...(isXa && { transaction: transactionIdOf(xid) }) };
    /** Each step of a branch but its start outlasts a crash, as a commit does. */
    const kind = step === undefined || step === 'start' ? kindOfSqlShape(shape, routines) : 'commit';
    if (kind === 'read' || kind === 'write') this.tables.set(label, tablesOf(shape, kind));
    /** A query that writes and commits has a name of its own, so it is told from others as any statement is. */
    const committedTables = kind === 'commit' ? tablesOf(shape, 'write').names : [];
    const isBareCommit = kind === 'commit' && committedTables.length === 0;
    const ownFingerprint = () => `${transaction.fingerprint(scrubbedShapeOf, routines)}${whereText}`;
    const commit = { call: placeOfStatement('sql', `commit of ${label}`), label: `commit of ${label}` };
    /** A statement that does several things can be paused before its commit. A saved failure may also name the commit of a `with` that only reads. */
    const mayPauseBeforeCommit =
      readsBeforeWriting(shape, routines) ||
      schedule.some(({ at }) => withoutEdge(parsePoint(at).place) === commit.call);
    const qualifiers = [...shape.matchAll(/([\w$-]+)`?\./g)].map(([, name]) => name);
    const reached = reachable.filter((name) => qualifiers.includes(name));
    const ownDatabases = further === undefined ? undefined : [further];
    return {
      call: placeOfStatement('sql', label),
      label,
      kind,
      tables: this.tables.get(label)?.names ?? committedTables,
      databases: reached.length > 0 ? reached : ownDatabases,
      states: statesIn(text, this.dialect),
      plainWrites: plainWritesOfSql(shape, routines),
      mayCommit: kind === 'write' && !staysInTransaction(shape),
      ...(branch && { branch }),
      ...(isBareCommit && { transaction: this.fingerprintOf(ownFingerprint(), branch) }),
      ...(mayPauseBeforeCommit && { commit }),
    };
  }

  /**
   * Returns the fingerprint by which a repeated transaction is recognized. All commits of prepared branches look alike, so each is known by the work
   * that was prepared.
   */
  private fingerprintOf(own: string, branch: Branch | undefined): string {
    if (branch?.step === 'prepare') this.preparedBy.set(branch.id, own);
    const prepared = branch?.step === 'prepare' ? undefined : this.preparedBy.get(branch?.id ?? '');
    return prepared === undefined ? own : `${branch?.step} ${prepared}`;
  }
}
