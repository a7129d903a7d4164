/**
 * Relays the program's connections to one message broker, and hands each publication, delivery and acknowledgement to `relayWithFaults`, which makes it a
 * fault point. It lives as long as one deployment (an installation of the program), and serves one run after another. `host` is the current run, and
 * `near` is the socket to the program. The deployment calls `open` before each run, `keep` once the services have started, and `restore` between runs.
 * `value` fills placeholders such as `{broker.url}`.
 */
import type { Socket } from 'node:net';
import { threadIdsOf } from '../../../conformance/harness/clock/threads.ts';
import type { InstalledService } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { withDescendants } from '../../../conformance/io/launch/tree.ts';
import type { Broker, BrokerMessage } from '../brokers/broker.ts';
import type { InstalledServer } from '../database/store.ts';
import { fieldsIn } from '../history/content.ts';
import type { Transport } from '../messages/message.ts';
import type { EdgeContext } from './context.ts';
import { nameWithoutIds, relayWithFaults } from './edge-messages.ts';

/** A restart of the broker may take this long without counting against the run's time limit. */
const RESTART_MS = 60_000;

/** The content of a delivery by AMQP begins with its routing key. */
const partsOf = ({ content = '' }: BrokerMessage): readonly string[] =>
  /^([^\s{[]*) (.*)/s.exec(content)?.slice(1) ?? [content];

export class BrokerEdge implements InstalledServer {
  readonly service: InstalledService;
  private readonly broker: Broker;
  private readonly sockets = new Set<Socket>();
  /** The run that it serves, or has served last. */
  private host: EdgeContext | undefined;
  private opening: Promise<void> | undefined;

  constructor(service: InstalledService, broker: Broker) {
    this.service = service;
    this.broker = broker;
  }

  /** The broker's processes, with the ids of their threads: /proc takes such an id for that of a process, and to kill it would end the broker. */
  get pids(): readonly number[] {
    return this.broker.pids.flatMap(withDescendants).flatMap(threadIdsOf);
  }

  open(host: EdgeContext): Promise<void> {
    this.host = host;
    this.opening ??= this.begin(host);
    return this.opening;
  }

  value(part: string): unknown {
    const { name, kind } = this.service;
    const { host, port } = this.host?.site.topology.relayAddressOf(name) ?? {};
    const url = kind === 'nats' ? `nats://${host}:${port}` : `amqp://guest:guest@${host}:${port}`;
    return new Map<string, unknown>(Object.entries({ url, host, port })).get(part);
  }

  keep(): Promise<void> {
    return this.broker.keep();
  }

  restore(): Promise<boolean> {
    return this.broker.restore();
  }

  async isBlocked(): Promise<boolean> {
    return false;
  }

  async close(): Promise<void> {
    this.host?.site.topology.accept(this.service.name, undefined);
    for (const socket of this.sockets) socket.destroy();
  }

  private async begin(host: EdgeContext): Promise<void> {
    const { broker, service } = this;
    await broker.start();
    await broker.clear();
    /** This warning is reported only if no run calls `lookups.find` for the broker. */
    host.lookups.noteMissed(service.place, `no message passed ${service.name} while it was tested`, false);
    host.site.topology.accept(service.name, (near) => {
      this.sockets.add(near.on('close', () => this.sockets.delete(near)));
      broker
        .pass(near, (message) => this.passMessage(message, near))
        .catch((error: unknown) => this.refuseIfGone(error));
    });
  }

  private refuseIfGone(error: unknown): void {
    if (error instanceof CouldNotRun) this.host?.refuse(error);
  }

  private async passMessage(message: BrokerMessage, near: Socket): Promise<void> {
    const { host, service } = this;
    if (host === undefined) return message.send(true);
    if (host.isTrying) host.lookups.noteFound(service.place);
    await relayWithFaults(host, {
      caller: host.deployment.callerOf(near),
      callee: service.name,
      mayRestartCallee: service.has?.includes('restart') === true,
      sort: message.sort,
      label: `${message.verb} ${nameWithoutIds(message.subject, host)}`.trimEnd(),
      content: message.content,
      /** `withNames` replaces the values that differ between runs by placeholders, such as `{order}`. */
      fields: () => partsOf(message).map(host.withNames).flatMap(fieldsIn),
      isGone: () => !near.readable,
      open: (event) => this.transportOf(message, event, host),
    });
  }

  private transportOf(message: BrokerMessage, event: CallEvent, host: EdgeContext): Transport {
    if (message.sort === 'ack') Object.assign(event, { hasDeadLetterRoute: this.broker.hasDeadLetterRoute });
    if (message.isRedelivery) event.reply = 'as a redelivery';
    return {
      carryOut: async (_, reply) => {
        if (event.fault === 'restart') await this.restart(host);
        else if (reply === 'lost') await host.scheduler.withClockHeld(() => message.send(false));
        else await message.send(true);
        event.doneAt = preciseTime();
      },
      answer(what) {
        event.endedAt = event.doneAt ?? preciseTime();
        if (what === 'none' || event.fault === 'restart') message.cut();
      },
    };
  }

  /** The publisher first gets its confirmation. No time passes while the broker is down, since an outage is a fault of its own. */
  private async restart({ scheduler, disturbed, refuse }: EdgeContext): Promise<void> {
    await scheduler.hold({ mostMs: 0 });
    disturbed(RESTART_MS);
    await scheduler.withClockHeld(() => this.broker.restart().catch(refuse));
  }
}
