/**
 * Says which of the user's invariants on the whole books a case may check. The option `always` is one such invariant, and an effects file can have more.
 * Each getter returns a `BooksCheck`, which is a function that resolves with what is wrong, or with undefined. The getter returns undefined if there is
 * nothing to check.
 */
import type { BooksCheck } from '../setup/queries.ts';
import type { HooksDriver } from './driver.ts';

/** The line under `Not tested` if `wasBrokenBefore` is set. */
export const GAP_OF_BROKEN_INVARIANT =
  '`always` in the cases before whose first call it failed already: begin with books in which `always` holds';

export class Invariants {
  /** The option `always` failed before the first call, so the invariants say nothing about this case. */
  wasBrokenBefore = false;
  private readonly driver: HooksDriver;

  constructor(driver: HooksDriver) {
    this.driver = driver;
  }

  /**
   * The option `always`, which is checked after every call. Hooks that call the simulated provider get unusual acts, which `always` need not expect, so
   * it is left out for them.
   */
  get cheapCheck(): BooksCheck | undefined {
    return this.wasBrokenBefore || this.driver.hasProviderRecords ? undefined : this.driver.fixture.books.invariant;
  }

  /** The option `always`, and also the invariants that are commands or queries, which are too slow for every call. */
  get fullCheck(): BooksCheck | undefined {
    return this.wasBrokenBefore ? undefined : this.driver.fixture.books.audit;
  }

  /** Call this before the first call of the case. */
  async begin(): Promise<void> {
    this.wasBrokenBefore = (await this.cheapCheck?.()) !== undefined;
  }
}
