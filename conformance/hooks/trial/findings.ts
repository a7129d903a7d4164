/** What one case knows about the hooks from earlier cases, and what it adds. `../not-tested.ts` reads this when the case has ended. */
import type { Learnt } from '../record/learnt.ts';
import type { HooksDriver } from './driver.ts';

/** A failure that a case has seen on the moved clock, and that was withdrawn for a rerun in real time. `saw` is its message. */
interface WithdrawnFailure {
  readonly saw: string;
  /** The hooks have broken a rule by what they did or said, and not only by giving no definite response. */
  readonly isHarmful: boolean;
}

/** What has gone wrong in a run with the default replicas, which the suite starts although the user has not asked for them. */
interface TroubleOnReplicas {
  readonly saw: string;
  /** The broken rule, if the trouble was a violation. */
  readonly rule: string | undefined;
  /** The processes have not all started. */
  readonly isOfStart: boolean;
}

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
  /** What an earlier trial of this case has seen on the moved clock, before the case was run again in real time. */
  withdrawnFailure: WithdrawnFailure | undefined;
  /** What an earlier trial of this case has seen, before the case was rerun on one process. */
  troubleOnReplicas: TroubleOnReplicas | undefined;
  /** `troubleOnReplicas` has not come again on one process. */
  needsOneProcess = false;
  /** What the vendor's service has lost when the suite tried a restart of it. It is null unless that try has failed. */
  readonly whyServiceIsNotKilled: string | null;
  private readonly wasSeenRemote: boolean;
  private readonly driver: HooksDriver;

  /** `previous` belongs to the trial before, if the case is being rerun. */
  constructor(learnt: Learnt, driver: HooksDriver, previous?: CaseFindings) {
    const { whyServiceIsDirect, relayed, callsOtherMachine } = learnt;
    this.troubleOnReplicas = previous?.troubleOnReplicas;
    this.whyServiceIsNotKilled = learnt.whyServiceIsNotKilled;
    this.withdrawnFailure = previous?.withdrawnFailure;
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
