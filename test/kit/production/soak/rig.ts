/** Two sidecars, a coordinator and a real log under a steady stream of orders. */
import { sleep, waitUntil } from '../../../../io/clock.ts';
import { etcdCluster, PATIENCE_MS, postgres, site } from '../fixtures.ts';
import { Link } from '../link.ts';
import type { Party, ProductionSite } from '../site.ts';
import type { EtcdCluster, Postgres } from '../stores.ts';

export type StoreName = 'SQLite' | 'PostgreSQL' | 'etcd';
export const SINKS = ['bank', 'hotel'] as const;

const TIMES = ['--call-timeout', '2000', '--alert-after', '4000'];
const ORDER_EVERY_MS = 300;
const SHOWN_CHARACTERS = 3_000;
const A_DAY_MS = 86_400_000;
const USUAL = { ttlMs: 4_000, deadlineMs: 10_000 };

interface Log {
  /** As the parties are given it: through the links. */
  readonly url: string;
  readonly links: readonly Link[];
  readonly server?: Party;
  readonly database?: Postgres;
  readonly cluster?: EtcdCluster;
}

async function logIn(store: StoreName, here: ProductionSite): Promise<Log> {
  const portOf = async (link: Link) => (await link.open()).port;
  if (store === 'SQLite') {
    const server = await here.logServer();
    const link = new Link(Number(new URL(server.url).port));
    return { server, links: [link], url: `http://127.0.0.1:${await portOf(link)}` };
  }
  if (store === 'PostgreSQL') {
    const database = await postgres();
    const link = new Link(database.port);
    return { database, links: [link], url: database.urlOf('finality', await portOf(link)) };
  }
  const cluster = await etcdCluster();
  const links = cluster.nodes.map(({ port }) => new Link(port));
  const ports = await Promise.all(links.map(portOf));
  return { cluster, links, url: `etcd://${ports.map((port) => `127.0.0.1:${port}`).join()}` };
}

export class Rig {
  readonly site: ProductionSite;
  readonly log: Log;
  /** The ids of the orders that were given to the coordinator. */
  readonly orders: string[] = [];
  /** By sink: the keys of the holds that were made between a backup and its restore. */
  readonly forgottenHolds = new Map<string, Set<string>>(SINKS.map((name) => [name, new Set()]));
  private readonly placing = new Set<Promise<unknown>>();
  private stream: NodeJS.Timeout | undefined;
  private issued = 0;
  private isClosed = false;
  private isCatchingUp = false;

  private constructor(here: ProductionSite, log: Log) {
    this.site = here;
    this.log = log;
  }

  static async start(store: StoreName): Promise<Rig> {
    const here = site({ hasDisks: true });
    const rig = new Rig(here, await logIn(store, here));
    await Promise.all(SINKS.map((name) => here.sidecar(name, rig.log.url, ['--quiet', ...TIMES])));
    await here.coordinator(rig.log.url, TIMES);
    await rig.payOne();
    return rig;
  }

  party(name: string): Party {
    return this.site.parties.get(name) as Party;
  }

  startOrders(): void {
    this.stream = setInterval(() => {
      if (this.isCatchingUp) return;
      const placed = this.place().finally(() => this.placing.delete(placed));
      this.placing.add(placed);
    }, ORDER_EVERY_MS);
  }

  async stopOrders(): Promise<void> {
    clearInterval(this.stream);
    await Promise.all(this.placing);
  }

  close(): void {
    this.isClosed = true;
    clearInterval(this.stream);
    for (const link of this.log.links) link.close();
  }

  has(sink: string, what: string, order: string): boolean {
    return this.site.books(sink).some((line) => line.what === what && line.compositeId === order);
  }

  /** Places orders until one is paid everywhere. */
  payOne(): Promise<string> {
    return this.untilOneOrder('is paid', async () => {
      const order = await this.place();
      if (order === undefined) return undefined;
      const isPaid = () => SINKS.every((sink) => this.has(sink, 'paid', order));
      await waitUntil(
        async () => isPaid() || SINKS.some((sink) => this.has(sink, 'released', order)),
        USUAL.deadlineMs,
      );
      return isPaid() ? order : undefined;
    });
  }

  /** Leaves an order that the bank has paid, and the hotel's sidecar killed after its promise. */
  payHalf(): Promise<string> {
    const [bank, hotel, coordinator] = [this.party('bank'), this.party('hotel'), this.party('coordinator')];
    const times = { ttlMs: 10_000, deadlineMs: 10_000 };
    const awaitsOnlyBank = async (order: string) => {
      const { composites } = Object(await coordinator.call('coordinator.list'));
      const { waitsFor = [] } =
        composites.find(({ compositeId }: { compositeId: string }) => compositeId === order) ?? {};
      return waitsFor.length === 1 && waitsFor[0].what === 'vote' && waitsFor[0].childId === 'bank';
    };
    return this.untilOneOrder('is half paid', async () => {
      if (!hotel.isRunning) await hotel.start();
      const order = await this.place(times, () => bank.signal('SIGSTOP'));
      const hasPromised = order !== undefined && (await waitUntil(() => awaitsOnlyBank(order), times.deadlineMs));
      if (hasPromised) await hotel.stop('SIGKILL');
      bank.signal('SIGCONT');
      return hasPromised && (await waitUntil(async () => this.has('bank', 'paid', order), times.deadlineMs))
        ? order
        : undefined;
    });
  }

  /** On a busy machine, or beside another fault, an order may miss its deadline. The stream waits then. */
  private async untilOneOrder(what: string, attempt: () => Promise<string | undefined>): Promise<string> {
    for (const end = performance.now() + PATIENCE_MS; performance.now() < end; await sleep(100)) {
      const order = await attempt();
      this.isCatchingUp = order === undefined;
      if (order !== undefined) return order;
    }
    throw new Error(`no order ${what}\n${this.stateOfParties()}`);
  }

  /** A seed does not repeat the timing of a run, so a failure must show what each party was doing. */
  private stateOfParties(): string {
    const stateOf = ({ name, isRunning, output }: Party) =>
      `${name} ${isRunning ? 'runs' : 'has ended'}, and printed last:\n${output.slice(-SHOWN_CHARACTERS)}`;
    return [...this.site.parties.values()].map(stateOf).join('\n');
  }

  /** Undefined if a sidecar was not there to stage its act. It is given to the coordinator until that has answered. */
  private async place({ ttlMs, deadlineMs } = USUAL, onceStaged?: () => unknown): Promise<string | undefined> {
    const order = `order-${++this.issued}`;
    const children = { bank: { ttlMs }, hotel: { ttlMs } };
    const staged = await this.site.order(order, children, { deadlineMs, validMs: A_DAY_MS }).catch(() => undefined);
    if (staged === undefined) return undefined;
    onceStaged?.();
    this.orders.push(order);
    const give = () => this.party('coordinator').call('coordinator.effectuate', staged.composite);
    while (!this.isClosed && !(await give().catch(() => undefined))) await sleep(200);
    return order;
  }
}
