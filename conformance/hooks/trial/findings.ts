/** What one case knows about the hooks from earlier cases, and what it adds. `../not-tested.ts` reads this when the case has ended. */
import type { Learnt } from '../record/learnt.ts';
import type { HooksDriver } from './driver.ts';

export class CaseFindings {
  /** What this case could not look for, as lines under `Not tested`. */
  readonly gaps = new Set<string>();
  /** The lines under `Not tested` about clocks that this case could not move. */
  readonly unmovedClocks = new Set<string>();
  /** The hooks or their service have died or stopped working while time was skipped. */
  hasStoppedInSkip = false;
  /** Why the vendor's service gets the direct URLs of its stores, and not those of relays. It is null unless relays have failed. */
  whyServiceIsDirect: string | null;
  /** An earlier case has seen the hooks send requests of HTTP/1.1, and nothing in another protocol. */
  readonly speaksOnlyHttp: boolean;
  /** What has gone wrong on the default replicas has not come again on one process. */
  needsOneProcess = false;
  /** What the vendor's service has lost when the suite tried a restart of it. It is null unless that try has failed. */
  readonly whyServiceIsNotKilled: string | null;
  private readonly wasSeenRemote: boolean;
  private readonly driver: HooksDriver;

  constructor(learnt: Learnt, driver: HooksDriver) {
    const { whyServiceIsDirect, relayed, callsOtherMachine } = learnt;
    this.whyServiceIsNotKilled = learnt.whyServiceIsNotKilled;
    this.whyServiceIsDirect = whyServiceIsDirect;
    /** `relayed` lists the kinds of pause points that a relay has seen. Traffic in another protocol than HTTP counts as `store write`. */
    this.speaksOnlyHttp = relayed.includes('request') && !relayed.includes('store write');
    this.wasSeenRemote = callsOtherMachine;
    this.driver = driver;
  }

  /** True if the hooks may be using the sandbox of a real provider, where the suite should make few payments. */
  get callsOtherMachine(): boolean {
    return this.wasSeenRemote || this.driver.setup.limits.mayBeRemote || this.driver.fixture.hasRemoteBypass;
  }
}
