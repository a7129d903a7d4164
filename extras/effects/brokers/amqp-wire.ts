/**
 * Relays one connection to RabbitMQ. Whatever login and virtual host the program names, it gets those of the harness. The base class queues each direction in
 * order. For a command of the program it calls `labelOf`, then `forward` as it passes the command on, and then `awaitBrokerHandled` if the response is to be
 * lost.
 *
 * The broker is told that there are no heartbeats, and the client gets them from the harness. So neither side gives up when the
 * clock jumps, or while a message is held.
 */
import { clearInterval, setInterval } from '../../../conformance/io/timers.ts';
import { AmqpChannel, type BrokerDeclarations } from './amqp-channel.ts';
import {
  type Command,
  Fields,
  HEARTBEAT,
  integer,
  longString,
  methodFrame,
  onCommands,
  shortString,
  startsTimer,
} from './amqp-frames.ts';
import { type BrokerMessageLabel, RelayedConnection, type SocketsAndHandler } from './relayed-connection.ts';

export interface Login {
  readonly username: string;
  readonly password: string;
}

const REPLY_SUCCESS = 200;

/**
 * After a command, RabbitMQ may need its timers for this long and for this many jumps of the clock, for example to write a message before it
 * confirms it.
 */
const [QUIET_MS, QUIET_JUMPS] = [1_000, 4];

export class AmqpWire extends RelayedConnection<Command> {
  /** The exclusive queues of this connection, which no other connection can inspect. */
  readonly exclusiveQueues = new Set<string>();
  private readonly login: Login;
  private readonly declared: BrokerDeclarations;
  private readonly channels = new Map<number, AmqpChannel>();
  private quietMs = 0;
  private isOpen = false;
  /** The interval of heartbeats that the client has asked for. Zero means none. */
  private heartbeatSeconds = 0;
  private heartbeatTimer: NodeJS.Timeout | undefined;

  constructor(ends: SocketsAndHandler, login: Login, declared: BrokerDeclarations) {
    super(ends);
    this.login = login;
    this.declared = declared;
    onCommands(ends.near, 'client', (command) => this.receiveFromProgram(command));
    onCommands(ends.far, 'server', (command) => this.receiveFromBroker(command));
    void this.closed.then(() => clearInterval(this.heartbeatTimer));
  }

  /** True if no delivery is unacknowledged, and each exclusive queue has a consumer, which has therefore emptied it. */
  get holdsNoMessage(): boolean {
    const channels = [...this.channels.values()];
    const isConsumed = (queue: string) => channels.some((channel) => channel.consumes(queue));
    return channels.every(({ isSettled }) => isSettled) && [...this.exclusiveQueues].every(isConsumed);
  }

  /** True if the last command is so long ago that the broker needs no timer for it. */
  get isQuiet(): boolean {
    return this.quietMs > QUIET_MS && !this.isBeingClosed;
  }

  /** Is called after each jump of the virtual clock. */
  noticeJump(ms: number): void {
    this.quietMs += Math.min(ms, QUIET_MS / QUIET_JUMPS);
    this.sendHeartbeat();
  }

  protected labelOf(command: Command): BrokerMessageLabel | undefined {
    return this.channels.get(command.channel)?.labelOf(command);
  }

  protected forward(command: Command): Buffer {
    const { channel, method } = command;
    if (!command.bytes.equals(HEARTBEAT)) this.quietMs = 0;
    this.declared.hasTimers ||= startsTimer(command);
    if (channel === 0) return this.rewritten(command);
    if (method === 'channel.open') this.channels.set(channel, new AmqpChannel(this.declared, this.exclusiveQueues));
    this.channels.get(channel)?.noteSent(command);
    return command.bytes;
  }

  protected async awaitBrokerHandled(sent: Command): Promise<void> {
    const channel = this.channels.get(sent.channel);
    if (channel === undefined || channel.isClosed || !this.isOpen) return;
    const isResponse = this.askForResponseTo(sent, channel);
    await this.awaitResponseMatching(
      (command) => !this.isOpen || channel.isClosed || (command.channel === sent.channel && isResponse(command)),
    );
  }

  /** After a plain end of the socket, RabbitMQ may drop what its channels have not handled yet. */
  protected async closeGracefully(): Promise<void> {
    if (!this.isOpen) return;
    const noFailedMethod = integer(0, 4);
    this.writeToBroker(methodFrame(0, 'connection.close', integer(REPLY_SUCCESS, 2), shortString(''), noFailedMethod));
    await this.awaitResponseMatching(() => !this.isOpen);
  }

  /** Returns a test for the command by which the broker shows that it has dealt with the one that was sent. */
  private askForResponseTo(sent: Command, { publishedCount }: AmqpChannel): (command: Command) => boolean {
    if (sent.method === 'tx.commit') return ({ method }) => method === 'tx.commit-ok';
    if (sent.method === 'basic.publish' && publishedCount !== undefined)
      return (command) => confirms(command, publishedCount);
    /** A channel handles its commands in order, and RabbitMQ responds to this obsolete one without doing anything. */
    this.writeToBroker(methodFrame(sent.channel, 'access.request', shortString('/data'), integer(0, 1)));
    return ({ method }) => method === 'access.request-ok';
  }

  /** After a jump, a client may check for a heartbeat before it reads one. It then still has the response to its own last one. */
  private receiveFromProgram(command: Command): void {
    if (command.bytes.equals(HEARTBEAT)) this.sendHeartbeat();
    this.takeFromProgram(command);
  }

  private receiveFromBroker(command: Command): void {
    const { method } = command;
    if (method === 'connection.open-ok') this.noteOpen();
    if (method === 'connection.close' || method === 'connection.close-ok') this.isOpen = false;
    this.takeFromBroker(command, this.channels.get(command.channel)?.noteReceived(command));
  }

  private noteOpen(): void {
    this.isOpen = true;
    if (this.heartbeatSeconds === 0) return;
    this.heartbeatTimer = setInterval(() => this.sendHeartbeat(), (this.heartbeatSeconds * 1000) / 2).unref();
  }

  private sendHeartbeat(): void {
    if (this.isOpen && this.heartbeatSeconds > 0 && !this.isProgramBehind) void this.writeToProgram(HEARTBEAT);
  }

  private rewritten({ method, bytes }: Command): Buffer {
    const fields = new Fields(bytes);
    switch (method) {
      case 'connection.start-ok': {
        const clientProperties = longString(fields.longString());
        const response = longString(Buffer.from(`\0${this.login.username}\0${this.login.password}`));
        return methodFrame(0, method, clientProperties, shortString('PLAIN'), response, shortString('en_US'));
      }
      case 'connection.tune-ok': {
        const limitsOfChannelsAndFrames = fields.raw(6);
        this.heartbeatSeconds = fields.short();
        return methodFrame(0, method, limitsOfChannelsAndFrames, integer(0, 2));
      }
      case 'connection.open':
        return methodFrame(0, method, shortString('/'), shortString(''), integer(0, 1));
      default:
        return bytes;
    }
  }
}

/** Whether the server confirms or refuses the publication that has this number on its channel. */
function confirms({ method, bytes }: Command, number: number): boolean {
  if (method !== 'basic.ack' && method !== 'basic.nack') return false;
  const fields = new Fields(bytes);
  const tag = fields.longLong();
  const [isMultiple = false] = fields.flags();
  return tag === number || (isMultiple && tag > number);
}
