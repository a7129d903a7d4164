/**
 * Stops new promises while a setting of the sink's log or journal can lose a write, such as `fsync = off`. Open promises still end as usual. In
 * production, `watch` is called for each store, and `prepare.ts` calls `require` before a new promise. `../settings-watch.ts` reads the settings.
 */
import type { Setting } from '../contract/decision-log.ts';
import { SettingsWatch, UNSAFE_SETTING } from '../settings-watch.ts';
import { retryableError } from './answers.ts';
import type { CommonParts } from './common-parts.ts';
import { KitPart } from './part.ts';

export class Durability extends KitPart<CommonParts> {
  /** The list is empty under test, where the stores are sandboxes. */
  private readonly watches: SettingsWatch[] = [];

  get isWatched(): boolean {
    return this.watches.length > 0;
  }

  /**
   * Begins to watch one store. `accepted` names the settings whose risk the operator accepts. Nothing waits for the first reading, so a store that is
   * down delays no start.
   */
  watch(store: string, read: () => Promise<readonly Setting[]>, accepted: readonly string[]): void {
    const { outside, clock, reminders } = this.sink;
    const alert = (message: string): void => {
      reminders.cancel(`settings of ${store}`);
      reminders.set(`settings of ${store}`, clock.now(), () => ({
        compositeId: '',
        reasonCode: UNSAFE_SETTING,
        message,
      }));
    };
    const watch = new SettingsWatch({
      store,
      accepted,
      alert,
      read: async () => outside.withTimeout(read()),
      now: () => clock.now(),
      warn: (what, error) => outside.warn(what, error, {}),
    });
    this.watches.push(watch);
    void watch.check();
  }

  /** Throws the error response to a prepare if a setting is unsafe. `isDefinite` says that nothing is reserved for the child. */
  async require(isDefinite: boolean): Promise<void> {
    const objections = await Promise.all(this.watches.map((watch) => watch.check()));
    const objection = objections.find((each) => each !== undefined);
    if (objection !== undefined) throw retryableError(UNSAFE_SETTING, objection, { isDefinite });
  }
}
