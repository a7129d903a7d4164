/**
 * The base class for one connection that the harness relays between the program (`near`) and a broker (`far`). A subclass parses its protocol into
 * units, and calls `takeFromProgram` or `takeFromBroker` with each. A unit with a label is a message, and goes to the callback `onBrokerMessage`, which may
 * pause it, drop it or send it. Every other unit is passed on, in order.
 */
import type { Socket } from 'node:net';
import { within } from '../../../conformance/io/clock.ts';
import type { BrokerMessage } from './broker.ts';
import { OrderedQueue, writeTo } from './ordered-queue.ts';

export interface SocketsAndHandler {
  readonly near: Socket;
  readonly far: Socket;
  onBrokerMessage(message: BrokerMessage): Promise<void>;
}

export type BrokerMessageLabel = Omit<BrokerMessage, 'send' | 'cut'>;

/** Stands for a name that differs from run to run. */
export const GENERATED_NAME = 'reply';

/** A broker that takes longer to close a connection in order has it broken. */
const LEAVING_MS = 30_000;

/** `Unit` is what the protocol passes in one piece. */
export abstract class RelayedConnection<Unit extends { readonly bytes: Buffer }> {
  /** Resolves when both sides are closed. */
  readonly closed: Promise<unknown>;
  /** What `onBrokerMessage` has thrown. */
  failure: unknown;
  /** True once the program's side is gone. */
  isBeingClosed = false;
  private readonly ends: SocketsAndHandler;
  private readonly toBroker: OrderedQueue;
  private readonly toProgram: OrderedQueue;
  private readonly farClosed: Promise<void>;
  private readonly awaited = new Set<(unit: Unit) => void>();
  /** True once nothing more is passed on to the program. */
  private isMuted = false;

  constructor(ends: SocketsAndHandler) {
    const { near, far } = ends;
    const failed = (error: unknown) => {
      this.failure ??= error;
      this.cut();
    };
    this.ends = ends;
    this.toBroker = new OrderedQueue(near, failed);
    this.toProgram = new OrderedQueue(far, failed);
    const nearClosed = closeOf(near);
    this.farClosed = closeOf(far);
    this.closed = Promise.all([nearClosed, this.farClosed]);
    for (const socket of [near, far]) socket.setNoDelay(true).resume();
    near.on('end', () => this.noticeProgramLeft());
    void nearClosed.then(() => this.noticeProgramLeft());
    void this.farClosed.then(() => this.noticeBrokerLeft());
  }

  /** No message is waiting or held. */
  get isIdle(): boolean {
    return this.toBroker.isEmpty && this.toProgram.isEmpty;
  }

  /** Breaks the program's side at once, and closes the broker's in order. */
  cut(): void {
    if (this.isBeingClosed) return;
    this.isBeingClosed = true;
    this.toBroker.shut();
    this.mute();
    const { near, far } = this.ends;
    near.destroy();
    const left = this.closeGracefully().then(() => {
      far.end();
      return this.farClosed;
    });
    void within(left, LEAVING_MS).then(() => far.destroy());
  }

  /** Breaks both sides at once, for a broker that has crashed. */
  destroyBothSides(): void {
    this.ends.far.destroy();
    this.cut();
  }

  /** Returns the label of a unit of the program, or undefined if it is no message. It is called when the unit's turn has come. */
  protected abstract labelOf(unit: Unit): BrokerMessageLabel | undefined;

  /** Notes a unit of the program as it is passed on, and returns the bytes that the broker gets. */
  protected abstract forward(unit: Unit): Buffer;

  /** Resolves once the broker has dealt with this unit, which was the last to be passed on. */
  protected abstract awaitBrokerHandled(unit: Unit): Promise<void>;

  /** Makes the broker finish what it has got, and take back what is unacknowledged. */
  protected abstract closeGracefully(): Promise<void>;

  protected takeFromProgram(unit: Unit): void {
    const send = async (deliversResponses: boolean) => {
      if (this.isBeingClosed) return;
      if (!deliversResponses) this.mute();
      const written = writeTo(this.ends.far, this.forward(unit));
      await Promise.all([written, deliversResponses ? undefined : this.awaitBrokerHandled(unit)]);
    };
    this.toBroker.enqueue(unit.bytes.length, () => this.offer(this.labelOf(unit), send));
  }

  /** `awaitResponseMatching` sees the unit at once, even if a delivery before it is held. */
  protected takeFromBroker(unit: Unit, label: BrokerMessageLabel | undefined): void {
    for (const look of this.awaited) look(unit);
    this.toProgram.enqueue(unit.bytes.length, () => this.offer(label, () => this.writeToProgram(unit.bytes)));
  }

  protected async writeToProgram(bytes: Buffer): Promise<void> {
    if (!this.isMuted) await writeTo(this.ends.near, bytes);
  }

  /** True if the program has not read all that was written to it. */
  protected get isProgramBehind(): boolean {
    return this.ends.near.writableNeedDrain;
  }

  /** Sends a command of the harness. Only whole units are ever written, so these bytes fall between two of them. */
  protected writeToBroker(bytes: Buffer): void {
    if (this.ends.far.writable) this.ends.far.write(bytes);
  }

  /** Resolves when the broker sends such a unit, or closes the connection. */
  protected async awaitResponseMatching(isAwaited: (unit: Unit) => boolean): Promise<void> {
    let look: (unit: Unit) => void = () => {};
    const arrived = new Promise<void>((resolve) => {
      look = (unit) => (isAwaited(unit) ? resolve() : undefined);
    });
    this.awaited.add(look);
    await Promise.race([arrived, this.farClosed]);
    this.awaited.delete(look);
  }

  private offer(label: BrokerMessageLabel | undefined, send: BrokerMessage['send']): Promise<void> {
    return label === undefined ? send(true) : this.ends.onBrokerMessage({ ...label, send, cut: () => this.cut() });
  }

  private mute(): void {
    this.isMuted = true;
    this.toProgram.shut();
  }

  /** Closes the connection after the units that the program wrote before it left. */
  private noticeProgramLeft(): void {
    this.mute();
    this.toBroker.enqueue(0, () => this.cut());
  }

  private noticeBrokerLeft(): void {
    const hangUp = () => this.ends.near.destroySoon();
    this.toBroker.shut();
    if (this.isMuted) hangUp();
    else this.toProgram.enqueue(0, hangUp);
    /** A queue that is shut runs nothing more, so `noticeProgramLeft` could not cut the connection. */
    void this.closed.then(() => this.cut());
  }
}

function closeOf(socket: Socket): Promise<void> {
  socket.on('error', () => {});
  return new Promise((resolve) => (socket.destroyed ? resolve() : socket.once('close', () => resolve())));
}
