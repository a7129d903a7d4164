/**
 * The proxy of one PostgreSQL connection. It cuts the program's messages into batches with at most one statement (a Query or
 * an Execute), and sends a statement only when the previous one has its response. So each response belongs to one statement,
 * and the state of the transaction is known. A pipeline of two statements becomes three batches:
 *
 *   the program sends   Parse Bind Execute         Parse Bind Execute         Sync
 *   the server gets     Parse Bind Execute Flush | Parse Bind Execute Flush | Sync
 *   `onStatement` gets  the first statement        the second statement       "commit of the pipeline"
 */
import type { Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import type { StatementResponse } from '../events/events.ts';
import type { ProxiedConnection, Statement, StatementGuard } from './engine.ts';
import {
  BODY_AT,
  CLIENT,
  errorCodeOf,
  errorMessageOf,
  FLUSH,
  isBlankRow,
  isOutsideTransaction,
  messageSizeOf,
  parse,
  parseBindExecute,
  query,
  responseOfTag,
  SERVER,
  SHUTDOWN,
  SYNC,
  stringsIn,
  typeOf,
} from './postgres-messages.ts';
import {
  asksForEncryption,
  CANCEL_REQUEST,
  codeOf,
  NO_ENCRYPTION,
  rewriteStartup,
  UNTYPED_HEADER_BYTES,
  untypedSizeOf,
  withoutChannelBinding,
} from './postgres-startup.ts';
import { type Portal, type Prepared, postgresValues } from './postgres-values.ts';
import { onMessages, Relay } from './relay.ts';
import { digestOf } from './transactions.ts';

type TypeTest = (type: string) => boolean;
const oneOf =
  (...types: readonly string[]): TypeTest =>
  (type) =>
    types.includes(type);

/** Which messages of a response the program gets. */
const DELIVER = {
  all: () => true,
  /** For a lost response. A COPY takes no effect unless the program is asked for its data, so the messages up to there pass. */
  untilCopyData: oneOf(SERVER.parseComplete, SERVER.bindComplete, SERVER.copyIn),
  /** For a statement of the proxy's own, which the program must not notice. */
  notifications: oneOf(SERVER.notification),
  /** For a statement of the proxy's own whose outcome the program takes for that of its statement. */
  outcome: oneOf(SERVER.notification, SERVER.error, SERVER.readyForQuery),
  allButReady: (type) => type !== SERVER.readyForQuery,
} satisfies Record<string, TypeTest>;

const endsExecute = oneOf(SERVER.commandComplete, SERVER.error, SERVER.emptyQuery, SERVER.portalSuspended);
const isCopyMessage = oneOf(CLIENT.copyData, CLIENT.copyDone, CLIENT.copyFail);
const startsNextStatement = oneOf(CLIENT.parse, CLIENT.bind, CLIENT.execute, CLIENT.query, CLIENT.functionCall);

const RAISE_CONFLICT =
  "DO $$ BEGIN RAISE serialization_failure USING MESSAGE = 'could not serialize access due to concurrent update'; END $$";

/** The server would ignore a CancelRequest that overtakes its statement. These are the keys of the connections with an unsent one. */
const keysWithUnsentStatement = new Set<string>();
const CANCEL_POLL_MS = 50;

async function cancelAfterStatement(far: Socket, request: Buffer): Promise<void> {
  const key = request.toString('hex', UNTYPED_HEADER_BYTES);
  if (keysWithUnsentStatement.has(key)) {
    while (keysWithUnsentStatement.has(key)) await pause(CANCEL_POLL_MS);
    /** The statement has only just been sent, on another connection. This gives the server time to begin it. */
    await pause(CANCEL_POLL_MS);
  }
  far.write(request);
}

/** Returns the message itself, unless it is a Query or a Parse that the guard refuses: then one that only raises the refusal. */
function guarded(message: Buffer, guard: StatementGuard | undefined): Buffer {
  const type = typeOf(message);
  if (guard === undefined || (type !== CLIENT.query && type !== CLIENT.parse)) return message;
  const [sqlOrName = '', sqlOfParse = ''] = stringsIn(message);
  const refusal = guard.refusalOf(type === CLIENT.query ? sqlOrName : sqlOfParse);
  if (refusal === undefined) return message;
  const sql = `DO $$ BEGIN RAISE '${refusal}'; END $$`;
  return type === CLIENT.query ? query(sql) : parse(sqlOrName, sql);
}

/** BEGIN opens an `explicit` transaction. Outside one, the statements of a pipeline are an `implicit` one, which a Sync commits. */
type Transaction = 'none' | 'implicit' | 'explicit';

/** After a Flush the server does not tell the state, so it is worked out from the statement and the tag of its response. */
function transactionAfter(before: Transaction, text: string, tag: string): Transaction {
  if (/^(BEGIN|START)/.test(tag)) return 'explicit';
  const staysOpen = /\b(to|and chain)\b/i;
  if (/^(COMMIT|ROLLBACK|PREPARE TRANSACTION)/.test(tag) && !staysOpen.test(text)) return 'none';
  return before === 'none' ? 'implicit' : before;
}

/** Messages that go to the server together. */
interface Batch {
  readonly messages: readonly Buffer[];
  /** The message after them: the constant `SYNC`, the constant `FLUSH`, a Query or a FunctionCall. */
  readonly ending: Buffer;
  /** The statement that the batch prepares or executes, and that the server may describe in its response. */
  readonly prepared?: Prepared | undefined;
}

const alone = (ending: Buffer): Batch => ({ messages: [], ending });
const bytesOf = ({ messages, ending }: Batch): Buffer => Buffer.concat([...messages, ending]);

/** The response that the server is sending. */
interface PendingResponse {
  readonly isDelivered: TypeTest;
  /** False after a Flush, where the response ends with the result of the Execute. */
  readonly endsWithReady: boolean;
  summary: StatementResponse;
  /** Whether the only row is blank. Undefined until a row has come. */
  isBlank?: boolean;
  firstRow?: string;
  resolve(summary: StatementResponse): void;
}

/**
 * The data of `COPY … FROM STDIN`, on its way to the server. A COPY goes through these steps:
 *
 *   1. The program sends the statement. It may send data right behind it, which waits in `early`.
 *   2. The server asks for the data: `begin`. The early data is sent, and further data is sent as it comes.
 *   3. The program sends CopyDone or CopyFail, or the server sends an error: `needsData` becomes false.
 *   4. The response to the statement ends: `isRunning` becomes false.
 */
class CopyData {
  isRunning = false;
  needsData = false;
  private readonly early = new Set<Buffer>();
  /** A function, because the relay is made later, and may ask for `isAwaitingProgram` at once. */
  private readonly relay: () => Relay;

  constructor(relay: () => Relay) {
    this.relay = relay;
  }

  /** The server waits for data that the program has not sent yet. */
  get isAwaitingProgram(): boolean {
    return this.needsData && this.early.size === 0;
  }

  /** Early data behind the end of this COPY belongs to a later one, and stays. */
  begin(): void {
    this.isRunning = true;
    this.needsData = true;
    for (const message of this.early) if (this.needsData) this.send(message);
  }

  /** The data of a running COPY overtakes the queue of batches, since the batch of the COPY waits for it. */
  take(message: Buffer): void {
    if (this.needsData) {
      this.send(message);
      return;
    }
    this.early.add(message);
    /** If the server never asks, as when the COPY fails, the message is sent at its place in the queue. */
    this.relay().enqueue(0, () => this.early.has(message) && this.send(message));
  }

  private send(message: Buffer): void {
    this.early.delete(message);
    if (typeOf(message) !== CLIENT.copyData) this.needsData = false;
    this.relay().toServer(message);
  }
}

export function passPostgres(proxied: ProxiedConnection): void {
  new PostgresProxy(proxied).start();
}

class PostgresProxy {
  private readonly proxied: ProxiedConnection;
  private readonly relay: Relay;
  /** Each prepared statement and each portal (a statement with its parameters), by name. */
  private readonly prepared = new Map<string, Prepared>();
  private readonly portals = new Map<string, Portal>();
  /** The statement that the program has last named, and the statement of the batch that the server has last got. */
  private lastNamed: Prepared | undefined;
  private lastSent: Prepared | undefined;
  /** The first row of the latest response. */
  private firstRow: Buffer | undefined;
  private hasStartedUp = false;
  /** The key by which a CancelRequest names this connection. */
  private cancelKey = '';
  private transaction: Transaction = 'none';
  /** After an error the server skips all messages up to a Sync, and responds to none. */
  private isSkipping = false;
  /** The messages of the batch that has not ended yet, and its statement once that has come. */
  private collected: Buffer[] = [];
  private collectedPortal: Portal | undefined;
  private pending: PendingResponse | undefined;
  private readonly copy = new CopyData(() => this.relay);

  constructor(proxied: ProxiedConnection) {
    this.proxied = proxied;
    this.relay = new Relay(proxied.near, proxied.far, () => this.copy.isAwaitingProgram);
  }

  start(): void {
    const { near, far, guard } = this.proxied;
    far.on('close', () => {
      keysWithUnsentStatement.delete(this.cancelKey);
      this.pending?.resolve({ kind: 'other', text: 'the connection closed' });
    });
    onMessages(far, messageSizeOf, (message) => this.onServerMessage(message));
    onMessages(
      near,
      (bytes) => (this.hasStartedUp ? messageSizeOf(bytes) : untypedSizeOf(bytes)),
      (message) => (this.hasStartedUp ? this.onProgramMessage(guarded(message, guard)) : this.onStartup(message)),
    );
  }

  private onServerMessage(message: Buffer): void {
    const type = typeOf(message);
    if (type === SERVER.copyIn) this.copy.begin();
    if (type === SERVER.rowDescription && this.lastSent) this.lastSent.rowDescription = message;
    if (type === SERVER.parameterDescription && this.lastSent) this.lastSent.parameterDescription = message;
    if (type === SERVER.error) {
      this.copy.needsData = false;
      this.isSkipping = true;
      this.proxied.guard?.failed(errorCodeOf(message), errorMessageOf(message));
    }
    if (this.pending === undefined || this.pending.isDelivered(type))
      this.relay.toProgram(type === SERVER.authentication ? withoutChannelBinding(message) : message);
    if (type === SERVER.backendKeyData) {
      this.cancelKey = message.toString('hex', BODY_AT);
      this.proxied.loggedInAs?.(message.readInt32BE(BODY_AT));
    }
    if (type === SERVER.readyForQuery) {
      this.transaction = isOutsideTransaction(message) ? 'none' : 'explicit';
      this.isSkipping = false;
    }
    if (this.pending !== undefined) this.addToResponse(this.pending, type, message);
  }

  private addToResponse(pending: PendingResponse, type: string, message: Buffer): void {
    if (type === SERVER.dataRow) {
      pending.isBlank = pending.isBlank === undefined && isBlankRow(message);
      pending.firstRow ??= digestOf(message);
      this.firstRow ??= message;
    }
    if (type === SERVER.commandComplete)
      pending.summary = {
        ...responseOfTag(stringsIn(message)[0] ?? ''),
        ...(pending.isBlank && { isBlank: true }),
        ...(pending.firstRow && { firstRow: pending.firstRow }),
      };
    if (type === SERVER.error) pending.summary = { kind: 'error', text: `error ${errorCodeOf(message)}` };
    const isLast = pending.endsWithReady ? type === SERVER.readyForQuery : endsExecute(type);
    if (!isLast) return;
    pending.resolve(pending.summary);
    this.pending = undefined;
    this.copy.isRunning = false;
  }

  private onStartup(message: Buffer): void {
    const { near, far } = this.proxied;
    const code = codeOf(message);
    if (asksForEncryption(code)) {
      near.write(NO_ENCRYPTION);
      return;
    }
    this.hasStartedUp = true;
    if (code === CANCEL_REQUEST) this.relay.enqueue(0, () => cancelAfterStatement(far, message));
    else far.write(rewriteStartup(message, this.proxied));
  }

  private onProgramMessage(message: Buffer): void {
    const type = typeOf(message);
    /** The server ignores a Sync during a COPY, so the program sends another one after the data. That one overtakes the queue too. */
    const isSyncOfCopy = type === CLIENT.sync && this.copy.isRunning && this.pending?.endsWithReady === true;
    if (isSyncOfCopy) this.relay.toServer(message);
    else if (isCopyMessage(type)) this.copy.take(message);
    else this.collect(type, message);
  }

  private collect(type: string, message: Buffer): void {
    if (this.collectedPortal !== undefined && startsNextStatement(type)) this.endBatch(FLUSH);
    this.noteStatement(type, message);
    switch (type) {
      case CLIENT.parse:
      case CLIENT.bind:
      case CLIENT.describe:
      case CLIENT.execute:
      case CLIENT.close:
        this.collected.push(message);
        break;
      case CLIENT.sync:
        this.endBatch(SYNC);
        break;
      case CLIENT.flush:
        this.endBatch(FLUSH);
        break;
      case CLIENT.query:
      case CLIENT.functionCall:
        this.endBatch(message);
        break;
      default:
        this.relay.enqueue(message.length, () => this.relay.toServer(message));
    }
  }

  /** Follows the SQL from a Parse through a Bind to an Execute. Where a name is unknown, the name stands for the SQL. */
  private noteStatement(type: string, message: Buffer): void {
    if (type === CLIENT.parse) {
      const [name = '', text = ''] = stringsIn(message);
      this.lastNamed = { text, parse: message };
      this.prepared.set(name, this.lastNamed);
    } else if (type === CLIENT.bind) {
      const [portal = '', name = ''] = stringsIn(message);
      this.lastNamed = this.prepared.get(name) ?? { text: name };
      this.portals.set(portal, { prepared: this.lastNamed, bind: message });
    } else if (type === CLIENT.execute) {
      const [portal = ''] = stringsIn(message);
      this.collectedPortal = this.portals.get(portal) ?? { prepared: { text: portal } };
    } else if (type === CLIENT.query) this.collectedPortal = { prepared: { text: stringsIn(message)[0] ?? '' } };
  }

  private endBatch(ending: Buffer): void {
    const { collected: messages, collectedPortal: portal } = this;
    this.collected = [];
    this.collectedPortal = undefined;
    const batch = { messages, ending, prepared: portal?.prepared ?? this.lastNamed };
    const size = messages.reduce((sum, { length }) => sum + length, ending.length);
    this.relay.enqueue(size, () => this.dispatch(batch, portal));
  }

  /** `portal` is the batch's statement, if it has one. The next batch waits until this resolves. */
  private async dispatch(batch: Batch, portal: Portal | undefined): Promise<unknown> {
    this.lastSent = batch.prepared;
    const commitsPipeline = batch.ending === SYNC && this.transaction === 'implicit' && !this.isSkipping;
    /** The last statement of a pipeline and the commit are two fault points. */
    if (commitsPipeline && portal !== undefined)
      return this.dispatch({ ...batch, ending: FLUSH }, portal).then(() => this.dispatch(alone(SYNC), undefined));
    /** By its first word, `kindOf` in statements.ts takes this text for a commit. */
    const statement = commitsPipeline ? { prepared: { text: 'commit of the pipeline' } } : portal;
    if (statement === undefined || this.isSkipping)
      return batch.ending === FLUSH ? this.relay.toServer(bytesOf(batch)) : this.exchange(batch);
    if (!this.proxied.far.destroyed) keysWithUnsentStatement.add(this.cancelKey);
    const { onStatement } = this.proxied;
    return onStatement(this.statementOf(batch, statement));
  }

  private statementOf(batch: Batch, portal: Portal): Statement {
    const { text } = portal.prepared;
    const isInPipeline = batch.ending === FLUSH;
    let firstRow: Buffer | undefined;
    return {
      text,
      values: () => postgresValues(portal, firstRow),
      isInTransaction: isInPipeline || this.transaction !== 'none',
      send: async (isDelivered, beforeCommit) => {
        if (beforeCommit !== undefined) return this.sendWithLateCommit(batch, beforeCommit);
        const response = await this.exchange(batch, isDelivered ? DELIVER.all : DELIVER.untilCopyData);
        firstRow = this.firstRow;
        if (isInPipeline) this.transaction = transactionAfter(this.transaction, text, response.text);
        return response;
      },
      fail: () => {
        this.relay.toProgram(SHUTDOWN);
        this.proxied.far.destroy();
      },
      /** In place of the statement, the server raises the error that it gives when two transactions conflict. */
      conflict: async (isCommit) => {
        /** A commit that fails ends its transaction. The error alone would leave the transaction open, in the aborted state. */
        if (isCommit)
          await this.exchange({ messages: [parseBindExecute('ROLLBACK')], ending: FLUSH }, DELIVER.notifications);
        const ending = isInPipeline ? FLUSH : SYNC;
        await this.exchange({ messages: [parseBindExecute(RAISE_CONFLICT)], ending }, DELIVER.outcome);
      },
    };
  }

  /**
   * Executes the statement, awaits `beforeCommit`, and only then lets the server commit.
   * Only for a statement outside a transaction, whose batch ends with a Sync or is a Query. The Sync commits, so it is held
   * back. A Query would commit by itself, so it is put between BEGIN and COMMIT.
   */
  private async sendWithLateCommit(batch: Batch, beforeCommit: () => Promise<void>): Promise<StatementResponse> {
    const isQuery = batch.ending !== SYNC;
    if (isQuery) await this.exchange(alone(query('BEGIN')), DELIVER.notifications);
    const response = await this.exchange(isQuery ? batch : { ...batch, ending: FLUSH }, DELIVER.allButReady);
    await beforeCommit();
    await (isQuery ? this.exchange(alone(query('COMMIT')), DELIVER.outcome) : this.exchange(alone(SYNC)));
    return response;
  }

  /** Sends a batch, and resolves at the end of its response. */
  private exchange(batch: Batch, isDelivered: TypeTest = DELIVER.all): Promise<StatementResponse> {
    return new Promise((resolve) => {
      keysWithUnsentStatement.delete(this.cancelKey);
      if (this.proxied.far.destroyed) return resolve({ kind: 'other', text: 'the connection had closed' });
      this.firstRow = undefined;
      const endsWithReady = batch.ending !== FLUSH;
      this.pending = { isDelivered, endsWithReady, summary: { kind: 'other', text: 'done' }, resolve };
      this.relay.toServer(bytesOf(batch));
    });
  }
}
