/** The statements that hooks send through the relay. A call can be stopped before one of them reaches the server. */

import type { Socket } from 'node:net';
import type { WrittenDatabase } from '../../../harness/effects-file/flow-schema.ts';
import { NO_FAULT } from '../../../harness/search/faults.ts';
import type { Passage, Statement } from '../../../harness/stores/engine.ts';
import { kindOf, nameOf, shapeOf, tablesOf } from '../../../harness/stores/statements.ts';
import { preciseTime } from '../../../io/clock.ts';
import { Barrier } from '../../pause-points/barrier.ts';
import type { Step } from '../../pause-points/pause-points.ts';

interface Connection {
  /** The server's id of it, once it has logged in. */
  id?: number;
  state: 'logging in' | 'idle' | 'stopped' | 'at the server';
  isInTransaction: boolean;
  /** Its latest statement is that of a job, and so is a commit that follows. */
  isInJob?: boolean;
  /** When the hooks last sent something to which nothing has come back yet, such as a statement to prepare. */
  askedAt?: number | undefined;
  hangUp(): void;
}

const BEGINS = /^(begin|start transaction)\b/i;
const ENDS = /(^|; ?)(commit|end|rollback(?!.*\bto\b))\b[^;]*$/i;
/** Some messages that are no statements never get a response. */
const RESPONSE_MS = 250;
/** If `close` leaves more connections open, the relay cuts the oldest. One pool that all starts share stays below this. */
const MOST_LEFT_OPEN = 20;

export class StatementWatch {
  /** It rises with whatever passes in either direction. */
  traffic = 0;
  /** The label of a step is the text of its statement, without values. */
  readonly barrier = new Barrier();
  /** The labels of the statements that were seen while no call was open. */
  labelsOfJobs: ReadonlySet<string | undefined> = new Set();
  /** The server has refused the latest connection. */
  isDown = false;
  private readonly written: WrittenDatabase;
  private readonly connections = new Set<Connection>();

  constructor(written: WrittenDatabase) {
    this.written = written;
  }

  /** The ids of the connections whose statement the server has got and not answered. */
  get unanswered(): readonly number[] {
    return [...this.connections].flatMap(({ state, id = 0 }) => (state === 'at the server' ? id : []));
  }

  /** Whether a connection is on its way to a statement. */
  get isPreparing(): boolean {
    return [...this.connections].some(
      ({ state, askedAt = -Infinity }) =>
        state === 'logging in' || (state === 'idle' && preciseTime() - askedAt < RESPONSE_MS),
    );
  }

  /** Watches one connection. `near` leads to the hooks, and `far` to the server. */
  follow(near: Socket, far: Socket, hangUp: () => void): Pick<Passage, 'deal' | 'loggedInAs'> {
    const connection: Connection = { state: 'logging in', isInTransaction: false, hangUp };
    const noteTraffic = (askedAt?: number): void => {
      this.traffic++;
      connection.askedAt = askedAt;
    };
    this.connections.add(connection);
    near.on('data', () => noteTraffic(preciseTime()));
    far.on('data', () => noteTraffic()).on('close', () => this.connections.delete(connection));
    return {
      loggedInAs: (id) => Object.assign(connection, { id, state: 'idle' }),
      deal: (statement) => this.deal(statement, connection),
    };
  }

  noteConnecting(far: Socket): void {
    far.once('connect', () => {
      this.isDown = false;
    });
    far.once('error', ({ code }: NodeJS.ErrnoException) => {
      this.isDown ||= code === 'ECONNREFUSED' || code === 'ENOENT';
    });
  }

  /**
   * Frees the locks of open transactions, as the death of a process does. It also cuts the oldest of too many connections, since a pool
   * for each start that nobody ends would use up those of the server. Returns whether it has cut any.
   */
  cutLeftovers(): boolean {
    const surplus = this.connections.size - MOST_LEFT_OPEN;
    const leftovers = [...this.connections].filter(({ isInTransaction }, index) => isInTransaction || index < surplus);
    for (const connection of leftovers) connection.hangUp();
    return leftovers.length > 0;
  }

  private async deal(statement: Statement, connection: Connection): Promise<void> {
    const shape = shapeOf(statement.text, this.written.kind);
    const seen = this.seenIn(statement, shape, connection);
    connection.state = 'stopped';
    const { effect, reply } = (await (seen && this.barrier.pass(seen)))?.fault ?? NO_FAULT;
    connection.state = 'at the server';
    connection.isInTransaction = BEGINS.test(shape) || statement.isInTransaction;
    if (reply === 'conflict') await failWithError(statement, shape);
    if (reply === 'lock timeout') await failAlone(statement, shape);
    if (effect === 'now') await statement.send(reply === 'true');
    if (reply === 'none') connection.hangUp();
    connection.isInTransaction &&= !ENDS.test(shape);
    connection.state = 'idle';
  }

  /** What a driver sends to set up a connection does not count, since it depends on the state of its pool. */
  private seenIn({ text, isInTransaction }: Statement, shape: string, connection: Connection): Step | undefined {
    if (this.written.ignore?.some((part) => text.includes(part))) return undefined;
    const kind = kindOf(shape);
    if (kind === 'upkeep' && !BEGINS.test(shape)) return undefined;
    const isWrite = kind === 'write' || kind === 'commit';
    const label = nameOf(shape);
    if (kind !== 'commit') connection.isInJob = !BEGINS.test(shape) && this.labelsOfJobs.has(label);
    return {
      label,
      isWrite,
      continuesWrite: isInTransaction && kind === 'write',
      isOfJob: connection.isInJob === true,
    };
  }
}

/** A statement that can conflict with another transaction gets that error, and its connection lives on. Any other gets a shutdown. */
async function failWithError({ conflict, fail, isInTransaction }: Statement, shape: string): Promise<void> {
  const kind = kindOf(shape);
  const writesTable = kind === 'write' && tablesOf(shape, kind).names.length > 0;
  const canConflict = writesTable || kind === 'commit' || (kind === 'read' && isInTransaction);
  await (canConflict && conflict !== undefined ? conflict(kind === 'commit') : fail());
}

/** A commit waits for no row, so it gets the usual error. */
function failAlone(statement: Statement, shape: string): Promise<void> {
  const conflict = kindOf(shape) === 'commit' ? statement.conflict : statement.lockTimeout;
  return failWithError({ ...statement, conflict }, shape);
}
