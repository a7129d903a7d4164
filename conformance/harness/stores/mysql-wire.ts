/**
 * The proxy of one MySQL connection. It hands each statement (a query, or the execution of a prepared one) to `onStatement`, and
 * forwards all other packets. The program's packets are handled one at a time, in their order.
 */
import type { StatementResponse } from '../events/events.ts';
import { textWithExactXids } from './branches.ts';
import type { ProxiedConnection, Statement } from './engine.ts';
import { acceptGreeting, rewriteChangeOfUser, rewriteLogin, takeConnectionId, userOfLogin } from './mysql-login.ts';
import {
  COMMAND,
  continuesInNextPacket,
  ERROR_CODE,
  errorCodeOf,
  errorMessageOf,
  errorPacket,
  hasSqlState,
  PAYLOAD_AT,
  packet,
  packetSizeOf,
  payloadTextOf,
  queryPacket,
  RESPONSE,
  renumbered,
  sequenceOf,
  stringAt,
  typeOf,
} from './mysql-packets.ts';
import { ResponseReader } from './mysql-responses.ts';
import { listsParameterTypes, mysqlValues, type Prepared, type ResultSetHead } from './mysql-values.ts';
import { onMessages, Relay } from './relay.ts';

const WITHOUT_RESPONSE: readonly number[] = [COMMAND.quit, COMMAND.sendLongData, COMMAND.closeStatement];
/** The id by which a client of MariaDB executes the statement that it has just prepared. */
const LAST_PREPARED_ID = 0xffffffff;
/** Finds `start` in `xa start 'a'`. */
const XA_VERB = /(?:^|;|\*\/)\s*xa\s+(\w+)/gi;
/** `set autocommit = 1`, `begin` and `lock tables` commit the transaction that is open. */
const COMMITS_IMPLICITLY =
  /^\s*(set\b[^;]*\bautocommit\s*=\s*(1|on|true)\b|begin\s*;?$|start transaction|(un)?lock tables?\b)/i;

export function passMysql(proxied: ProxiedConnection): void {
  new MysqlProxy(proxied).start();
}

class MysqlProxy {
  private readonly proxied: ProxiedConnection;
  private readonly relay: Relay;
  private readonly responses = new ResponseReader();
  private readonly prepared = new Map<number, Prepared>();
  /** The connection to the server has TLS. That to the program never has. */
  private readonly isTls: boolean;
  /** With TLS, `askForTls` has already forwarded the greeting. */
  private isGreeted: boolean;
  private hasProgramSentLogin = false;
  /** Until a login over TLS has succeeded, the server has counted one packet more than the program: the request for TLS. */
  private isSequenceShifted: boolean;
  /** False during a login and a change of the user, whose errors the guard must not take for those of a statement. */
  private reportsErrorsToGuard = false;
  /** The server's packets are dropped. This lasts until the next `send`, since a response may go on after `send` has resolved. */
  private dropsResponses = false;
  private isInXaBranch = false;
  /** Set while `exchange` waits. It gets each packet of the server, and undefined if the server closes the connection. */
  private responseListener: ((message: Buffer | undefined) => void) | undefined;

  constructor(proxied: ProxiedConnection) {
    this.proxied = proxied;
    this.relay = new Relay(proxied.near, proxied.far);
    this.isTls = 'encrypted' in proxied.far;
    this.isGreeted = this.isTls;
    this.isSequenceShifted = this.isTls;
  }

  start(): void {
    const { near, far } = this.proxied;
    far.on('close', () => this.responseListener?.(undefined));
    onMessages(far, packetSizeOf, (message) => this.onServerPacket(message));
    onMessages(near, packetSizeOf, (message) => this.onProgramPacket(message));
  }

  private onServerPacket(message: Buffer): void {
    const { near, guard, loggedInAs } = this.proxied;
    const type = typeOf(message);
    /** The first OK after the greeting ends the login. */
    const connectionId = type === RESPONSE.ok ? takeConnectionId(near) : undefined;
    if (connectionId !== undefined) loggedInAs?.(connectionId);
    if (this.isSequenceShifted) {
      this.isSequenceShifted = type !== RESPONSE.ok;
      this.relay.toProgram(renumbered(message, -1));
      return;
    }
    if (type === RESPONSE.error && hasSqlState(message) && this.reportsErrorsToGuard)
      guard?.failed(String(errorCodeOf(message)), errorMessageOf(message));
    if (!this.dropsResponses) this.relay.toProgram(this.isGreeted ? message : acceptGreeting(near, message));
    this.isGreeted = true;
    this.responses.countRow(message);
    this.responseListener?.(message);
  }

  private onProgramPacket(message: Buffer): void {
    const { relay, proxied } = this;
    if (this.hasProgramSentLogin) {
      relay.enqueue(message.length, () => this.dispatch(message));
      return;
    }
    proxied.guard?.loggedIn(userOfLogin(message));
    relay.enqueue(message.length, () =>
      relay.toServer(rewriteLogin(proxied.chooseDatabase, message, this.isTls, proxied.user)),
    );
    this.hasProgramSentLogin = true;
  }

  /** Handles one packet of the program after its login. The next packet waits until this resolves. */
  private async dispatch(message: Buffer): Promise<unknown> {
    const { relay, responses } = this;
    const { far, guard, chooseDatabase, onStatement } = this.proxied;
    const command = typeOf(message) ?? 0;
    /** A packet with a later number continues an authentication, a long command or a file. */
    const isContinuation = sequenceOf(message) !== 0;
    if (responses.awaitsFile || isContinuation || WITHOUT_RESPONSE.includes(command)) {
      const isEndOfFile = typeOf(message) === undefined;
      if (isEndOfFile) responses.awaitsFile = false;
      return relay.toServer(this.isSequenceShifted && isContinuation ? renumbered(message, 1) : message);
    }
    this.reportsErrorsToGuard = command !== COMMAND.changeUser;
    const hasSql = command === COMMAND.query || command === COMMAND.prepare;
    const refusal = hasSql ? guard?.refusalOf(payloadTextOf(message)) : undefined;
    /** The server responds only after the command's last packet, so to wait for a response here would block that packet. */
    if (continuesInNextPacket(message)) return refusal === undefined ? relay.toServer(message) : far.destroy();
    if (refusal !== undefined)
      return this.send(queryPacket(`signal sqlstate '42000' set message_text = '${refusal}'`), true);
    switch (command) {
      case COMMAND.query:
        return onStatement(this.statementOf(message, textWithExactXids(message.subarray(PAYLOAD_AT))));
      case COMMAND.execute:
      case COMMAND.executeBatch: {
        const prepared = this.prepared.get(message.readUInt32LE(PAYLOAD_AT));
        if (prepared !== undefined && listsParameterTypes(message, prepared)) prepared.executionWithTypes = message;
        return onStatement(this.statementOf(message, prepared?.text ?? '', prepared && { ...prepared }));
      }
      case COMMAND.changeUser:
        guard?.loggedIn(stringAt(message, PAYLOAD_AT));
        responses.resetStatus();
        return this.exchange(rewriteChangeOfUser(chooseDatabase, message));
      case COMMAND.resetConnection:
        return this.send(message, true);
    }
    const first = await this.exchange(
      command === COMMAND.initDb ? packet(0, [COMMAND.initDb], chooseDatabase(payloadTextOf(message))) : message,
    );
    if (command === COMMAND.prepare && first !== undefined && typeOf(first) === RESPONSE.ok) {
      /** The id of the statement (4 bytes) is followed by the counts of its columns and of its parameters (2 bytes each). */
      const prepared = { text: payloadTextOf(message), parameterCount: first.readUInt16LE(PAYLOAD_AT + 6) };
      for (const id of [first.readUInt32LE(PAYLOAD_AT), LAST_PREPARED_ID]) this.prepared.set(id, prepared);
    }
    return undefined;
  }

  /** Also notes whether the statement enters or leaves an XA branch. */
  private statementOf(message: Buffer, text: string, prepared?: Prepared): Statement {
    const { responses } = this;
    const xaVerb = [...text.matchAll(XA_VERB)].at(-1)?.[1];
    if (xaVerb !== undefined && !/^recover$/i.test(xaVerb)) this.isInXaBranch = !/^(commit|rollback)$/i.test(xaVerb);
    const lockTimeout = () => this.injectLockTimeout();
    let result: ResultSetHead | undefined;
    return {
      /** With this prefix, `kindOf` in statements.ts takes the statement for a commit. */
      text: responses.hasOpenTransaction && COMMITS_IMPLICITLY.test(text) ? `commit by ${text}` : text,
      isInTransaction: responses.hasOpenTransaction || !responses.isAutocommit,
      values: () => mysqlValues(message, prepared, result),
      send: async (isDelivered) => {
        const response = await this.send(message, isDelivered, text);
        result = responses.result;
        return response;
      },
      fail: () => this.injectShutdown(),
      /** Only the program can roll back its XA branch. So a conflict there is a lock timeout, which fails one statement alone. */
      conflict: this.isInXaBranch ? lockTimeout : () => this.injectDeadlock(),
      lockTimeout,
      isXaVerb: xaVerb !== undefined,
      hasEndedTransaction: this.isInXaBranch ? undefined : () => !responses.hasOpenTransaction,
    };
  }

  /** Sends a command whose response is an OK, an error or result sets. The program gets the response if `isDelivered`. */
  private async send(command: Buffer, isDelivered: boolean, text = ''): Promise<StatementResponse> {
    const { responses } = this;
    this.dropsResponses = !isDelivered;
    responses.begin(text);
    return responses.summarize(await this.exchange(command, (message) => responses.read(message)));
  }

  /**
   * Sends a command, and resolves with the first packet of its response once `isEnough` has returned true for a packet. The
   * packets before that first one are the rest of the previous response.
   */
  private exchange(command: Buffer, isEnough = (_: Buffer) => true): Promise<Buffer | undefined> {
    return new Promise((resolve) => {
      if (this.proxied.far.destroyed) return resolve(undefined);
      let first: Buffer | undefined;
      this.responseListener = (message) => {
        if (message !== undefined) {
          if (sequenceOf(message) === 1) first ??= message;
          if (first === undefined || !isEnough(message)) return;
        }
        this.responseListener = undefined;
        resolve(first);
      };
      this.relay.toServer(command);
    });
  }

  private async injectDeadlock(): Promise<void> {
    await this.send(queryPacket('rollback'), false);
    this.dropsResponses = false;
    const message = 'Deadlock found when trying to get lock; try restarting transaction';
    this.relay.toProgram(errorPacket(ERROR_CODE.deadlock, '40001', message));
  }

  private async injectLockTimeout(): Promise<void> {
    const message = 'Lock wait timeout exceeded; try restarting transaction';
    this.relay.toProgram(errorPacket(ERROR_CODE.lockTimeout, 'HY000', message));
  }

  private injectShutdown(): undefined {
    this.relay.toProgram(errorPacket(ERROR_CODE.shutdown, '08S01', 'Server shutdown in progress'));
    this.proxied.far.destroy();
  }
}
