/** Two sidecars, a coordinator and a real log under a steady stream of orders. */
import { onTestFinished } from 'vitest';
import { sleep, waitUntil } from '../../../../../conformance/io/clock.ts';
import type { Listed } from '../../../../../extras/production/coordinator/ports.ts';
import { PATIENCE_MS, site } from '../fixtures.ts';
import type { Party } from '../party.ts';
import { bankHooks, type ProductionSite } from '../site.ts';
import { startIssuer } from './issuer.ts';
import { type Log, logIn, type StoreName } from './log.ts';
import { childrenOf, type Order, refuserOf, SINKS, type Terms, USUAL_TIMES, VALID_MS } from './orders.ts';

const TIMES = ['--call-timeout', '2000', '--alert-after', '4000'];
const ORDER_EVERY_MS = 300;
const SHOWN_CHARACTERS = 3_000;

export class Rig {
  readonly site: ProductionSite;
  readonly log: Log;
  /** Those that were given to the coordinator. */
  readonly orders: Order[] = [];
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

  /** It ends with the test. With `hasDisks`, the power of each party can be cut. */
  static async start(store: StoreName, options: { readonly hasDisks: boolean }): Promise<Rig> {
    const here = site(options);
    const rig = new Rig(here, await logIn(store, here));
    onTestFinished(() => rig.close());
    await Promise.all(
      SINKS.map((name) => here.sidecar(name, rig.log.url, ['--quiet', ...TIMES], `reversible:${bankHooks(name)}`)),
    );
    await here.coordinator(rig.log.url, ['--ped', await startIssuer(here), ...TIMES]);
    await rig.payOne();
    return rig;
  }

  party(name: string): Party {
    return this.site.parties.get(name) as Party;
  }

  startOrders(): void {
    let count = 0;
    this.stream = setInterval(() => {
      if (this.isCatchingUp) return;
      const terms = { ...USUAL_TIMES, refusedBy: refuserOf(++count) };
      const placed = this.place(terms).finally(() => this.placing.delete(placed));
      this.placing.add(placed);
    }, ORDER_EVERY_MS);
  }

  async stopOrders(): Promise<void> {
    clearInterval(this.stream);
    await Promise.all(this.placing);
  }

  has(sink: string, what: string, order: string): boolean {
    return this.site.books(sink).some((line) => line.what === what && line.compositeId === order);
  }

  /** The orders that the coordinator has not finished. */
  async openOrders(): Promise<readonly Listed[]> {
    return Object(await this.party('coordinator').call('coordinator.list')).composites;
  }

  /** Places orders until one is paid everywhere. */
  payOne(): Promise<string> {
    const isPaid = (order: string) => SINKS.every((sink) => this.has(sink, 'paid', order));
    return this.untilOneOrder('is paid', () => this.placeAndAwait(USUAL_TIMES, isPaid));
  }

  /** Places orders that the hotel refuses, until the bank has refunded one. */
  refundOne(): Promise<string> {
    const isRefunded = (order: string) => this.has('bank', 'refunded', order);
    const terms = { ...USUAL_TIMES, refusedBy: 'hotel' };
    return this.untilOneOrder('is refunded', () => this.placeAndAwait(terms, isRefunded));
  }

  /** Leaves an order that the bank has paid, and the hotel's sidecar killed after its promise. */
  payHalf(): Promise<string> {
    const [bank, hotel] = [this.party('bank'), this.party('hotel')];
    const times = { ttlMs: 10_000, deadlineMs: 10_000 };
    const awaitsOnlyBank = async (order: string) => {
      const { waitsFor = [] } = (await this.openOrders()).find(({ compositeId }) => compositeId === order) ?? {};
      return waitsFor.length === 1 && waitsFor[0]?.what === 'vote' && waitsFor[0].childId === 'bank';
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

  /** Undefined if a sidecar was not there to stage its act. */
  async stage(terms: Terms): Promise<Order | undefined> {
    const order = { ...terms, id: `order-${++this.issued}` };
    return this.site.stage(order.id, childrenOf(order)).then(
      () => order,
      () => undefined,
    );
  }

  /** Gives it to the coordinator until that has answered. Its deadline counts from now. */
  async submit(order: Order): Promise<void> {
    const composite = this.site.issue(order.id, childrenOf(order), { deadlineMs: order.deadlineMs, validMs: VALID_MS });
    this.orders.push(order);
    const give = () => this.party('coordinator').call('coordinator.effectuate', composite);
    while (!this.isClosed && !(await give().catch(() => undefined))) await sleep(200);
  }

  private close(): void {
    this.isClosed = true;
    clearInterval(this.stream);
    for (const link of this.log.links) link.close();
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
  stateOfParties(): string {
    const stateOf = ({ name, isRunning, output }: Party) =>
      `${name} ${isRunning ? 'runs' : 'has ended'}, and printed last:\n${output.slice(-SHOWN_CHARACTERS)}`;
    return [...this.site.parties.values()].map(stateOf).join('\n');
  }

  /** Resolves with the order's id, if it could be staged. */
  private async place(terms: Terms, onceStaged?: () => unknown): Promise<string | undefined> {
    const order = await this.stage(terms);
    if (order === undefined) return undefined;
    onceStaged?.();
    await this.submit(order);
    return order.id;
  }

  /** Resolves with the order's id, if it has come to that end by its deadline. */
  private async placeAndAwait(terms: Terms, hasEnded: (order: string) => boolean): Promise<string | undefined> {
    const order = await this.place(terms);
    if (order === undefined) return undefined;
    const isReleased = () => SINKS.some((sink) => this.has(sink, 'released', order));
    await waitUntil(async () => hasEnded(order) || isReleased(), terms.deadlineMs);
    return hasEnded(order) ? order : undefined;
  }
}
