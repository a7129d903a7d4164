/** The user's invariants on the whole books, as far as they can tell anything in one case. */
import type { Audit } from '../setup/queries.ts';
import type { HooksDriver } from './driver.ts';

/** The line under `Not tested` if `wasBrokenBefore` is set. */
export const BROKEN_BEFORE =
  '`always` in the cases before whose first call it failed already: begin with books in which `always` holds';

export class Invariants {
  /** The option `always` failed before the first call, so the invariants say nothing about this case. */
  wasBrokenBefore = false;
  private readonly driver: HooksDriver;

  constructor(driver: HooksDriver) {
    this.driver = driver;
  }

  /** The option `always`, which is checked after every call. Hooks that call the simulated provider get odd acts, which it need not expect. */
  get cheap(): Audit | undefined {
    return this.wasBrokenBefore || this.driver.hasProviderRecords ? undefined : this.driver.fixture.books.invariant;
  }

  /** The option `always`, and also the invariants that are commands or queries, which are too slow for every call. */
  get all(): Audit | undefined {
    return this.wasBrokenBefore ? undefined : this.driver.fixture.books.audit;
  }

  /** Call this before the first call of the case. */
  async begin(): Promise<void> {
    this.wasBrokenBefore = (await this.cheap?.()) !== undefined;
  }
}
