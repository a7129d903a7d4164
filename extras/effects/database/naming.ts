/** Gives each SQL statement of a deployment the name under which it is a fault point, and says what it does. */
import type { DatabaseKind } from '../../../conformance/harness/effects-file/flow-schema.ts';
import type { Branch } from '../../../conformance/harness/events/events.ts';
import { branchIdOf, branchStepOf, transactionIdOf, xidIn } from '../../../conformance/harness/stores/branches.ts';
import {
  isCompound,
  kindOf,
  nameOf,
  type Routines,
  shapeOf,
  staysInTransaction,
  type Tables,
  tablesOf,
} from '../../../conformance/harness/stores/statements.ts';
import type { Transaction } from '../../../conformance/harness/stores/transactions.ts';
import { parsePoint, placeOfStatement, withoutEdge } from '../history/points.ts';
import type { Host, Named } from './host.ts';
import { plainWritesOfSql } from './plain-writes.ts';
import { statesIn } from './states.ts';

/** The connection on which a statement has come. */
interface Connection {
  readonly transaction: Transaction;
  readonly routines: Routines;
  /** The name of its database, unless that is the first. */
  readonly further: string | undefined;
  /** In MySQL, a statement can reach each of the further databases by its name. */
  readonly reachable: readonly string[];
}

export class StatementNames {
  /** Of the statements that were named, by their names. */
  readonly tables = new Map<string, Tables>();
  private readonly dialect: DatabaseKind;
  /** By the id of a branch, the fingerprint of the transaction that has prepared it. */
  private readonly preparedBy = new Map<string, string>();

  constructor(dialect: DatabaseKind) {
    this.dialect = dialect;
  }

  nameOf(text: string, { transaction, routines, further, reachable }: Connection, { schedule, scrubbed }: Host): Named {
    const scrubbedShapeOf = (statement: string) => shapeOf(scrubbed(statement), this.dialect);
    const shape = scrubbedShapeOf(text);
    const whereText = further === undefined ? '' : ` (in ${further})`;
    const label = `${nameOf(shape)}${whereText}`;
    const step = branchStepOf(shape);
    const xid = (step && xidIn(text)) ?? '';
    const isXa = this.dialect === 'mysql' && xid !== '';
    const branch = step && { step, id: branchIdOf(xid), ...(isXa && { transaction: transactionIdOf(xid) }) };
    /** Each step of a branch but its start outlasts a crash, as a commit does. */
    const kind = step === undefined || step === 'start' ? kindOf(shape, routines) : 'commit';
    if (kind === 'read' || kind === 'write') this.tables.set(label, tablesOf(shape, kind));
    /** A query that writes and commits has a name of its own, so it is told from others as any statement is. */
    const committedTables = kind === 'commit' ? tablesOf(shape, 'write').names : [];
    const isBareCommit = kind === 'commit' && committedTables.length === 0;
    const ownFingerprint = () => `${transaction.fingerprint(scrubbedShapeOf, routines)}${whereText}`;
    const commit = { call: placeOfStatement('sql', `commit of ${label}`), label: `commit of ${label}` };
    /** A stored failure may name the commit of a `with` that only reads. */
    const isHeld =
      isCompound(shape, routines) || schedule.some(({ at }) => withoutEdge(parsePoint(at).place) === commit.call);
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
      ...(isHeld && { commit }),
    };
  }

  /** All decisions look alike, so that on a prepared branch is known by the work that was prepared. */
  private fingerprintOf(own: string, branch: Branch | undefined): string {
    if (branch?.step === 'prepare') this.preparedBy.set(branch.id, own);
    const prepared = branch?.step === 'prepare' ? undefined : this.preparedBy.get(branch?.id ?? '');
    return prepared === undefined ? own : `${branch?.step} ${prepared}`;
  }
}
