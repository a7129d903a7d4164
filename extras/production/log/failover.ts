/**
 * Joins several endpoints of one store into one production log; open-log.ts uses it if the URL names several. Calls go to one endpoint until it fails, and
 * then to the next. A read tries each in turn, and accepts only one that shows the same identity of the log.
 */
import { LOG_REPLACED_MESSAGE } from './pinned.ts';
import { messageOf, type ProductionLogAccess, type ProductionStore } from './store.ts';

export interface Endpoint {
  readonly name: string;
  open(): Promise<ProductionStore>;
}

export class Failover implements ProductionLogAccess {
  private readonly endpoints: readonly Endpoint[];
  /** The stores by the index of their endpoint. One that could not be opened is tried again at its next turn. */
  private readonly opened = new Map<number, Promise<ProductionStore>>();
  private current = 0;
  /** The first identity of the log that an endpoint has shown. */
  private identity: string | undefined;

  constructor(endpoints: readonly Endpoint[]) {
    this.endpoints = endpoints;
  }

  /** Opens the first endpoint that works, and throws if none does. */
  async open(): Promise<ProductionStore> {
    const first = await this.atAny(async (store) => store);
    const settings = () => this.atAny(async (store) => (await store.settings?.()) ?? []);
    return { ...first, lasting: this, settings, close: () => this.close() };
  }

  read(...[register]: Parameters<ProductionLogAccess['read']>): ReturnType<ProductionLogAccess['read']> {
    return this.atAny(async ({ lasting }) => {
      const found = await lasting.read(register);
      this.identity ??= found.identity;
      if (found.identity !== this.identity) throw new Error(LOG_REPLACED_MESSAGE);
      return found;
    });
  }

  /** A failed write may have taken effect, so it is not retried here: the retry would be reported as refused. */
  write(...written: Parameters<ProductionLogAccess['write']>): Promise<boolean> {
    return this.at(this.current, ({ lasting }) => lasting.write(...written));
  }

  private async close(): Promise<void> {
    await Promise.allSettled([...this.opened.values()].map(async (store) => (await store).close?.()));
  }

  private async atAny<T>(work: (store: ProductionStore) => Promise<T>): Promise<T> {
    const { endpoints, current } = this;
    const reasons: string[] = [];
    for (const offset of endpoints.keys()) {
      const index = (current + offset) % endpoints.length;
      try {
        return await this.at(index, work);
      } catch (error) {
        reasons.push(`${endpoints[index]?.name}: ${messageOf(error)}`);
      }
    }
    throw new Error(reasons.join('; '));
  }

  private async at<T>(index: number, work: (store: ProductionStore) => Promise<T>): Promise<T> {
    try {
      return await work(await this.storeAt(index));
    } catch (error) {
      if (this.current === index) this.current = (index + 1) % this.endpoints.length;
      throw error;
    }
  }

  private storeAt(index: number): Promise<ProductionStore> {
    const opening =
      this.opened.get(index) ??
      (this.endpoints[index] as Endpoint).open().catch((error: unknown) => {
        this.opened.delete(index);
        throw error;
      });
    this.opened.set(index, opening);
    return opening;
  }
}
