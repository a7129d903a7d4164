/**
 * Relays one connection to NATS. Whatever credentials the program has, the server gets those of the harness. The base class in
 * `relayed-connection.ts` keeps the order of the messages. For an operation of the program it calls `labelOf`, then `forward` as it passes the operation on,
 * and then `awaitBrokerHandled` if the response is to be lost.
 */
import { undefinedIfThrows } from '../../../conformance/io/launch/tree.ts';
import { lineOf, type NatsOperation, onOperations, publicationOf } from './nats-frames.ts';
import { ackSubjectOf, type NatsTraffic } from './nats-traffic.ts';
import { type BrokerMessageLabel, RelayedConnection, type SocketsAndHandler } from './relayed-connection.ts';

/** JSON leaves out a field that is undefined. */
const NO_CREDENTIALS = { user: undefined, pass: undefined, jwt: undefined, nkey: undefined, sig: undefined };

/** A client needs no credentials, and learns of no address that leads past the harness. One that has a key insists on a nonce. */
const SHOWN_INFO = { auth_required: undefined, connect_urls: undefined, ws_connect_urls: undefined, nonce: 'finality' };

export class NatsWire extends RelayedConnection<NatsOperation> {
  private readonly token: string;
  private readonly traffic: NatsTraffic;
  private readonly subscriptionIds = new Set<string>();
  /** The subjects on which the server awaits an acknowledgement of what it has sent on this connection. */
  private readonly unacknowledged = new Set<string>();
  private isConnected = false;
  private pingCount = 0;
  private pongCount = 0;

  constructor(ends: SocketsAndHandler, token: string, traffic: NatsTraffic) {
    super(ends);
    this.token = token;
    this.traffic = traffic;
    onOperations(ends.near, (operation) => this.takeFromProgram(operation));
    onOperations(ends.far, (operation) => this.receive(operation));
  }

  protected labelOf(operation: NatsOperation): BrokerMessageLabel | undefined {
    return this.traffic.labelOf(operation);
  }

  protected forward(operation: NatsOperation): Buffer {
    const { name, words, bytes } = operation;
    if (name === 'CONNECT') {
      this.isConnected = true;
      return withFields(operation, { ...NO_CREDENTIALS, auth_token: this.token });
    }
    if (name === 'PING') this.pingCount++;
    if (name === 'SUB') this.subscriptionIds.add(words.at(-1) ?? '');
    /** With a second word, the subscription lasts for that many more messages. */
    if (name === 'UNSUB' && words.length === 1) this.subscriptionIds.delete(words[0] ?? '');
    if (this.labelOf(operation)?.sort === 'ack') this.unacknowledged.delete(words[0] ?? '');
    this.traffic.noteSent(operation);
    return bytes;
  }

  protected awaitBrokerHandled(): Promise<void> {
    return this.ping();
  }

  /**
   * By itself JetStream delivers again only after its `ack_wait`, which is half a minute of real time by default. So the harness
   * ends that wait. It unsubscribes first, so that nothing is delivered to this connection again.
   */
  protected async closeGracefully(): Promise<void> {
    if (!this.isConnected) return;
    for (const id of this.subscriptionIds) this.writeToBroker(lineOf('UNSUB', id));
    await this.ping();
    for (const subject of this.unacknowledged) this.writeToBroker(publicationOf([subject], '-NAK'));
    await this.ping();
  }

  /** The server handles the operations of one connection in order. */
  private ping(): Promise<void> {
    const number = ++this.pingCount;
    this.writeToBroker(lineOf('PING'));
    return this.awaitResponseMatching(() => this.pongCount >= number);
  }

  private receive(operation: NatsOperation): void {
    if (operation.name === 'PONG') this.pongCount++;
    const ackSubject = ackSubjectOf(operation);
    if (ackSubject !== undefined) this.unacknowledged.add(ackSubject);
    const bytes = operation.name === 'INFO' ? withFields(operation, SHOWN_INFO) : operation.bytes;
    this.takeFromBroker({ ...operation, bytes }, this.traffic.noteReceived(operation));
  }
}

/** Changes the JSON object of an INFO or a CONNECT. One that is no JSON stays, for its receiver to refuse. */
function withFields({ name, bytes }: NatsOperation, fields: object): Buffer {
  const given = undefinedIfThrows((): object => JSON.parse(bytes.toString('utf8', name.length)));
  return given === undefined ? bytes : lineOf(name, JSON.stringify({ ...given, ...fields }));
}
