/**
 * Declares what the harness needs of a message broker, which `nats.ts` and `rabbitmq.ts` implement and `edges/broker-edge.ts` uses. One broker
 * serves a whole search: `restore` resets it between runs, and `clear` between deployments (installations of the program). Nothing in this folder
 * knows of faults.
 */
import type { Socket } from 'node:net';
import type { SandboxNetwork } from '../sandbox/network.ts';

export interface BrokerSetting {
  /** The folder of the search. The process that cleans it up also ends the server. */
  readonly parent: string;
  /** The network in which the server listens, on free ports of the loopback. The server's command begins with its `prefix`. */
  readonly network: Pick<SandboxNetwork, 'prefix' | 'listen' | 'connect'>;
  /** The variables of the virtual clock, which must not go back while the server lives. */
  readonly clock: object | undefined;
}

export interface Broker {
  /** Resolves when it takes connections, or throws `CouldNotRun` with its last output. A second call starts nothing. */
  start(): Promise<void>;
  /**
   * A crash, and a new start with the same data: what is not durable is lost, and what was confirmed as durable is kept. It cuts all
   * passed connections. The clock should not jump meanwhile, since the server's start has timeouts.
   */
  restart(): Promise<void>;
  /**
   * Carries one connection of the program, and waits first if the broker is restarting. `onMessage` is awaited for each message, in order,
   * and nothing passes behind that message in its direction meanwhile. A message that `onMessage` does not send is dropped.
   *
   * It resolves when the connection is over. If the broker is gone or `onMessage` throws, it cuts the connection and rejects.
   */
  pass(near: Socket, onMessage: (message: BrokerMessage) => Promise<void>): Promise<void>;
  /** Notes what exists once the system has started. Until `clear`, a second call does nothing. */
  keep(): Promise<void>;
  /**
   * Between two schedules, while the services stay connected: removes all messages that the last one has left. False if that cannot
   * be done, as while a delivery is unacknowledged, or if `keep` saw messages.
   */
  restore(): Promise<boolean>;
  /** Between two deployments, when no service runs: makes it as empty as a new server, without a restart. */
  clear(): Promise<void>;
  /** Must be called after each jump of the virtual clock, before the program is woken. */
  noticeJump(ms: number): void;
  /**
   * Says how the virtual clock treats the server's timers: it sees them (`published`), may ignore them (`idle`), or cannot see them (`hidden`). See
   * `conformance/harness/clock/followers.ts`.
   */
  readonly timers: 'published' | 'idle' | 'hidden';
  /** Whether some queue has been declared with a route for dead letters. */
  readonly hasDeadLetterRoute: boolean;
  /** The server's processes, without idle helpers. They change at a restart. */
  readonly pids: readonly number[];
  /** Leaves no process and no file. */
  close(): Promise<void>;
}

export interface BrokerMessage {
  readonly sort: 'publish' | 'deliver' | 'ack';
  /** The protocol's own word: publish, commit, deliver, get, ack, nack or reject. */
  readonly verb: string;
  /**
   * In AMQP, the exchange and routing key of a publication, or the queue of a delivery. In NATS, the subject. An acknowledgement has
   * that of its delivery. A name that a server or a library has generated is given as `reply`.
   */
  readonly subject: string;
  readonly isRedelivery: boolean;
  /** The message's body, and for a delivery of AMQP its routing key too. The content tells a heartbeat from work in the same queue. */
  readonly content?: string;
  /**
   * Passes the message on. If `deliversResponses` is false, the program receives nothing more on this connection, and the promise resolves once the broker has
   * handled the message. That simulates a lost confirmation.
   */
  send(deliversResponses: boolean): Promise<void>;
  /** Breaks the connection on both sides. The broker still reads what was passed on, and requeues what is unacknowledged. */
  cut(): void;
}
