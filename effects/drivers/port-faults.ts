/**
 * The faults at the ports under `allow`, whose protocols the harness does not know. Heartbeats and handshakes come at no fixed
 * moment, so an exchange is named by what it has to do with the order under test:
 * - `order`: the program sends bytes that contain the order's id;
 * - `push`: the server does, whether or not it was asked;
 * - `shared`: during a request, the program sends only `{schedule}`, which names what the customers share. In the background that
 *   is likely a poll;
 * - `sequel`: the program's next exchange on that connection, such as an acknowledgement or a commit;
 * - `size`: any other, by its length. These count only at a port where the id is never seen, as under TLS.
 *
 * No content is recorded, since it may be secret.
 */
import type { FaultName } from '../../harness/search/faults.ts';
import type { Point } from '../../harness/search/tree.ts';
import { preciseTime } from '../../io/clock.ts';
import type { Host } from '../database/host.ts';
import { allowed } from '../file/spec.ts';
import { type CallEvent, PROGRAM } from '../history/events.ts';
import { type ExchangeKind, exchangeAt, parsePoint, placeOfExchange } from '../history/points.ts';
import { hasConnection } from '../sandbox/callers.ts';
import type { Connection, ExchangeWatcher } from '../sandbox/exchanges.ts';
import type { RunParts } from './run-parts.ts';

/** A port needs of a run what a store does, and the random part of the order's id. */
type Run = Host & Pick<RunParts, 'deployment' | 'faults'> & { readonly nonce: string };

/** In one run, only the first so many exchanges of each kind at a port get faults. A program may poll by the order's id. */
export const MAX_EXCHANGES = 12;

const FAULTS: Readonly<Record<ExchangeKind, readonly FaultName[]>> = {
  order: ['kill-after', 'reply-lost', 'request-lost'],
  shared: ['kill-after', 'reply-lost', 'request-lost'],
  push: ['reply-lost'],
  sequel: ['reply-lost', 'request-lost'],
  size: ['kill-after', 'reply-lost', 'request-lost'],
};

function labelOf(kind: ExchangeKind, port: number, size: number): string {
  if (kind === 'push') return `the order's id from port ${port}`;
  const what = {
    order: "the order's id",
    shared: "the schedule's id",
    sequel: 'its next message',
    size: `${size} bytes`,
  };
  return `${what[kind]} to port ${port}`;
}

/** Whether the point is named by a size, although the order's id is seen at its port. It then needs no faults. */
export function isNeedlessSize({ id }: Point, points: readonly Point[]): boolean {
  const exchangeOf = (point: string) => exchangeAt(parsePoint(point).place);
  const own = exchangeOf(id);
  if (own?.kind !== 'size') return false;
  return points.map((point) => exchangeOf(point.id)).some((each) => each?.port === own.port && each.kind === 'order');
}

export class PortFaults implements ExchangeWatcher {
  private readonly context: Run;
  /** The connections on which the order's id was the last thing of note. */
  private readonly awaitingSequel = new WeakSet<Connection>();
  /** By port and kind. */
  private readonly counts = new Map<string, number>();

  constructor(context: Run) {
    this.context = context;
  }

  isWatching({ port }: Connection): boolean {
    const { spec, isTrying } = this.context;
    return isTrying && !spec.exemptPorts.includes(port);
  }

  async sent(bytes: Buffer, connection: Connection): Promise<void> {
    const { context } = this;
    const { near, port } = connection;
    const kind = this.kindOf(bytes, connection);
    const place = placeOfExchange(port, kind, bytes.length);
    if (kind === 'size') context.polls.noticeCall(place);
    if (!this.takeTurn(connection, kind)) return connection.send(bytes);

    const event = this.eventOf(kind, connection, bytes);
    const { label, worker, incarnation } = event;
    await context.meet({ place, label, isWrite: true, worker, isGone: () => !near.readable });
    const fault = this.offer(place, kind, event);
    if (fault === undefined) connection.send(bytes);
    else if (fault !== 'request-lost') await connection.sendUnheard(bytes);
    event.doneAt = preciseTime();
    event.endedAt = event.doneAt;
    if (fault === 'kill-after' && context.incarnation === incarnation) await context.killCaller(worker);
    if (fault !== undefined) connection.cut();
  }

  pushed(bytes: Buffer, connection: Connection): void {
    if (!this.hasOrder(bytes, connection) || !this.takeTurn(connection, 'push')) return;
    const event = this.eventOf('push', connection, bytes);
    const place = placeOfExchange(connection.port, 'push', bytes.length);
    this.context.faults.noticeCaller({ place, worker: event.worker });
    event.endedAt = preciseTime();
    if (this.offer(place, 'push', event) !== undefined) connection.cut();
  }

  /** A book's command, or a service, may use the port too, and is never cut off. */
  private isOfProgram({ near }: Connection): boolean {
    const { bystanders, bystanderConnections: known } = this.context.deployment;
    if (!known.has(near)) {
      const running = bystanders.filter(({ isRunning }) => isRunning);
      const { remotePort = 0, localPort = 0 } = near;
      known.set(
        near,
        running.some(({ process }) => hasConnection(process.tree(), remotePort, localPort)),
      );
    }
    return known.get(near) === false;
  }

  private kindOf(bytes: Buffer, connection: Connection): ExchangeKind {
    const isSequel = this.awaitingSequel.delete(connection);
    if (this.hasOrder(bytes, connection)) return 'order';
    if (this.context.phase === undefined && bytes.includes(this.context.nonce)) return 'shared';
    return isSequel ? 'sequel' : 'size';
  }

  /** The orders of a server are `{schedule}` with a letter. A provider's id has the nonce too, and counts as its order's. */
  private hasOrder(bytes: Buffer, connection: Connection): boolean {
    const { nonce, spec } = this.context;
    const ownId = spec.server === undefined ? nonce : `${nonce}[a-z]|_${nonce}`;
    const hasId = new RegExp(`${ownId}|${nonce.toUpperCase()}`).test(bytes.toString('latin1'));
    if (hasId) this.awaitingSequel.add(connection);
    return hasId;
  }

  /** Counts the exchange, and says whether it becomes a fault point. To find its sender is slow, so that is asked last. */
  private takeTurn(connection: Connection, kind: ExchangeKind): boolean {
    const { lookups, spec } = this.context;
    const { port } = connection;
    if (kind === 'size' && !this.needsSizes(port)) return false;
    const count = (this.counts.get(`${port} ${kind}`) ?? 0) + 1;
    if (count > MAX_EXCHANGES || !this.isOfProgram(connection)) return false;
    this.counts.set(`${port} ${kind}`, count);
    lookups.find(['allow', spec.allow?.indexOf(port) ?? 0]);
    return true;
  }

  /** The run without faults does not know yet whether the id will be seen. */
  private needsSizes(port: number): boolean {
    const { root } = this.context;
    if (root === undefined) return !this.counts.has(`${port} order`);
    return root.points.some(({ id, faults }) => {
      const exchange = exchangeAt(parsePoint(id).place);
      return exchange?.port === port && exchange.kind === 'size' && faults.length > 0;
    });
  }

  private eventOf(kind: ExchangeKind, { near, port }: Connection, bytes: Buffer): CallEvent {
    const { workers, incarnation, phase } = this.context;
    return {
      type: 'call',
      from: PROGRAM,
      to: `port ${port}`,
      label: labelOf(kind, port, bytes.length),
      exchange: kind,
      worker: workers.ownerOf(near),
      incarnation,
      phase,
      sentAt: preciseTime(),
      fault: null,
      outcome: 'ok',
      reply: '',
      effect: null,
      verb: null,
      subject: '',
      key: null,
      changes: [],
      isReplay: false,
    };
  }

  /** Records the event, and returns the fault that is due. */
  private offer(place: string, kind: ExchangeKind, event: CallEvent): FaultName | undefined {
    const { context } = this;
    const faults = allowed(FAULTS[kind], context.spec);
    const fault = context.faultAt(place, faults);
    const exposure = context.exposureAt(place, faults);
    context.record(Object.assign(event, { exposure }, fault && { fault, outcome: 'unknown' }));
    if (fault !== undefined) context.disturbed(0);
    return fault;
  }
}
