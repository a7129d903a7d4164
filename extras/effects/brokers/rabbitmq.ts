/** RabbitMQ, on the virtual clock. It takes seconds to start, so one server is kept for a whole search and emptied in between. */
import type { Channel } from 'amqplib';
import { waitUntil } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { BrokerDeclarations } from './amqp-channel.ts';
import { AmqpWire, type Login } from './amqp-wire.ts';
import { RabbitMqAdmin } from './rabbitmq-admin.ts';
import { launchRabbitMq } from './rabbitmq-launch.ts';
import type { SocketsAndHandler } from './relayed-connection.ts';
import { BrokerServer } from './server.ts';

/** A message may expire, and so move to a queue that has just been purged. */
const MAX_PURGES = 3;
/** An exclusive queue goes a moment after its connection. */
const UNLOCKING_MS = 30_000;

type Count = (channel: Channel, queue: string) => Promise<{ readonly messageCount: number }>;

export class RabbitMq extends BrokerServer<AmqpWire> {
  private readonly login: Login = { username: 'finality', password: this.workspace.password };
  /** The queues and exchanges that the relayed connections (`wires`) have declared, since AMQP cannot list them. */
  private readonly declared: BrokerDeclarations = { queues: new Set(), exchanges: new Set() };
  private admin: RabbitMqAdmin | undefined;

  /** While no queue has a timer and no command is recent, the virtual clock may ignore the server's timers (`idle`). Otherwise it heeds them (`published`). */
  get timers(): 'idle' | 'published' {
    return this.declared.hasTimers !== true && [...this.wires].every(({ isQuiet }) => isQuiet) ? 'idle' : 'published';
  }

  get hasDeadLetterRoute(): boolean {
    return this.declared.hasDeadLetterRoute === true;
  }

  noticeJump(ms: number): void {
    for (const wire of this.wires) wire.noticeJump(ms);
  }

  protected launch(port: number): Promise<void> {
    this.admin = undefined;
    return launchRabbitMq(this.workspace, port, this.login, this.setting);
  }

  protected newWire(ends: SocketsAndHandler): AmqpWire {
    return new AmqpWire(ends, this.login, this.declared);
  }

  protected async isEmpty(): Promise<boolean> {
    const waitingCount = await this.sumOverQueues((channel, queue) => channel.checkQueue(queue));
    return waitingCount === 0 && this.areWiresEmpty;
  }

  protected async removeMessages(): Promise<boolean> {
    for (let purges = 0; purges < MAX_PURGES && this.areWiresEmpty; purges++) {
      /** A stream cannot be purged, and the broker says so by closing the connection. */
      const purgedCount = await this.sumOverQueues((channel, queue) => channel.purgeQueue(queue)).catch(
        () => undefined,
      );
      if (purgedCount === undefined) return false;
      if (purgedCount === 0) return this.areWiresEmpty;
    }
    return false;
  }

  protected async removeEverything(): Promise<void> {
    const admin = await this.connectedAdmin();
    const { queues, exchanges } = this.declared;
    for (const queue of queues) {
      const isDeleted = async () => (await admin.ask((channel) => channel.deleteQueue(queue))) !== 'locked';
      if (!(await waitUntil(isDeleted, UNLOCKING_MS)))
        throw new CouldNotRun(
          'harness',
          `RabbitMQ keeps the exclusive queue ${queue}, although its connection is closed`,
        );
    }
    /** The broker forbids this for its own exchanges, whose bindings have gone with the queues. */
    for (const exchange of exchanges) await admin.ask((channel) => channel.deleteExchange(exchange));
    queues.clear();
    exchanges.clear();
  }

  private get areWiresEmpty(): boolean {
    return [...this.wires].every(({ holdsNoMessage }) => holdsNoMessage);
  }

  /** Adds up a count over all queues. It leaves out exclusive queues, which `areWiresEmpty` covers. */
  private async sumOverQueues(count: Count): Promise<number> {
    const admin = await this.connectedAdmin();
    let sum = 0;
    for (const queue of [...this.declared.queues]) {
      if ([...this.wires].some(({ exclusiveQueues }) => exclusiveQueues.has(queue))) continue;
      const response = await admin.ask((channel) => count(channel, queue));
      if (response === 'absent') this.declared.queues.delete(queue);
      if (typeof response === 'object') sum += response.messageCount;
    }
    return sum;
  }

  private async connectedAdmin(): Promise<RabbitMqAdmin> {
    await this.start();
    if (this.admin === undefined || this.admin.isClosed)
      this.admin = await RabbitMqAdmin.over(await this.connect(), this.login);
    return this.admin;
  }
}
