/**
 * Tracks what a run creates in the user's store. Each case gets a table, a bucket or a prefix of keys with a random name, so it touches none of the user's
 * data. store-target.ts removes all of them at the end, also after a case that failed or was interrupted. `within(work, ms)` resolves with undefined if `work`
 * takes longer.
 */
import { randomBytes } from 'node:crypto';
import { preciseTime, sleep, within } from '../../../../../conformance/io/clock.ts';
import type { DecisionLog } from '../../../../../conformance/kit/contract/decision-log.ts';
import { messageOf, type OpenStore } from '../../../log/store.ts';

/** Removal is retried this long, since the store may be recovering from a crash when the run ends. */
const REMOVING_MS = 15_000;
const RETRY_MS = 200;

export class Namespaces {
  private readonly open = new Set<Namespace>();
  private readonly opening = new Set<Promise<unknown>>();

  /** `create` gets the random part of the name. */
  async add(
    create: (id: string) => Promise<OpenStore>,
  ): Promise<{ readonly store: OpenStore; readonly log: Namespace }> {
    const made = create(randomBytes(6).toString('hex')).then((store) => {
      const namespace = new Namespace(store, () => this.open.delete(namespace));
      this.open.add(namespace);
      return { store, log: namespace };
    });
    this.opening.add(made);
    return made.finally(() => this.opening.delete(made));
  }

  /** Returns a sentence for each one that could not be removed. */
  async removeAll(): Promise<readonly string[]> {
    await Promise.allSettled(this.opening);
    const until = preciseTime() + REMOVING_MS;
    return (await Promise.all([...this.open].map((each) => each.removeBefore(until)))).flat();
  }
}

/** The log of one case. Its connections stay open until it is removed. */
class Namespace implements DecisionLog {
  private readonly store: OpenStore;
  private readonly removed: () => void;
  private readonly writes = new Set<Promise<unknown>>();
  private isClosed = false;
  private removing: Promise<void> | undefined;

  constructor(store: OpenStore, removed: () => void) {
    this.store = store;
    this.removed = removed;
  }

  readonly write: DecisionLog['write'] = (...args) => this.unlessClosed(() => this.store.write(...args));
  readonly read: DecisionLog['read'] = (register) => this.store.read(register);
  /** This counts as a write, since a store may write a test key to learn a setting. */
  readonly settings = () => this.unlessClosed(() => this.store.settings());

  /** Waits for the open writes first, since one of them would bring its key back. */
  remove(): Promise<void> {
    this.isClosed = true;
    this.removing ??= Promise.allSettled(this.writes)
      .then(() => this.store.remove())
      .then(
        () => this.disconnect(),
        (error: unknown) => {
          this.removing = undefined;
          throw error;
        },
      );
    return this.removing;
  }

  async removeBefore(until: number): Promise<readonly string[]> {
    let reason = 'no answer';
    for (; preciseTime() < until; await sleep(RETRY_MS)) {
      try {
        if (
          await within(
            this.remove().then(() => true),
            until - preciseTime(),
          )
        )
          return [];
      } catch (error) {
        reason = messageOf(error);
      }
    }
    this.disconnect();
    return [`${this.store.namespace} could not be removed (${reason}): remove it by hand`];
  }

  private disconnect(): void {
    this.removed();
    this.store.close().catch(() => {});
  }

  private async unlessClosed<T>(work: () => Promise<T>): Promise<T> {
    if (this.isClosed) throw new Error('the case is over');
    const result = work();
    this.writes.add(result);
    return result.finally(() => this.writes.delete(result));
  }
}
