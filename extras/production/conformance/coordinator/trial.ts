/**
 * One trial of a coordinator: it holds the session with the process, runs the monitors on the trace, collects the failed checks, and renders the report's
 * schedule and diagram. run-schedule.ts runs one or more schedules in a trial. `finality explain ID` describes each property and clause that is named here.
 *
 * The base class `AdapterTrial` feeds each recorded observation to the monitors, and calls `check` with `byMonitor` for a violation. `options.reuse` hands a
 * running session from one trial to the next.
 */

import { AdapterTrial, type Monitors } from '../../../../conformance/harness/adapter-trial.ts';
import type { Incarnations } from '../../../../conformance/harness/process/incarnations.ts';
import { withoutTrialName } from '../../../../conformance/harness/runner/schedule-lines.ts';
import { trialTimeline } from '../../../../conformance/harness/runner/trial-timeline.ts';
import type { Identity, TrialCheck, TrialOptions } from '../../../../conformance/harness/trial.ts';
import { REFERENCE_SWITCHES } from '../../../../model/composite/switches.ts';
import type { Observation } from '../../../../model/observation.ts';
import { RUNNING_CAUSE } from '../../../../properties/composite/running-cause.ts';
import { isPropertyId } from '../../../../properties/registry.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { Timeline } from '../../../../properties/results/timeline.ts';
import { withArrows } from './arrows.ts';
import type { ExplainedViolation } from './clauses.ts';
import type { CoordinatorMethods } from './contract.ts';
import { Session } from './session.ts';

/** Reports leave these observations out. */
const HIDDEN = [
  'composite.issued',
  'reserved',
  'released',
  'child.receipt',
  'stopped',
  'run.ended',
  'prepared',
  'rejected',
];
/** A restart reads every composite that the process has had, so a process is reused only up to this many. */
const MAX_COMPOSITES = 40;

/** Each row has a clause that covers several kinds of damage, the property that indicates one of them, and the reason code for that. */
const DAMAGE_CODES = [
  ['CEF-COO-04', 'CAUSE', 'coordinator/committed-late'],
  ['CEF-COO-12', 'RCPT', 'coordinator/false-success'],
  ['CEF-CMP-05', 'DUP', 'coordinator/reversed-twice'],
  ['CEF-PRE-14', 'EXTRA', 'coordinator/posted-early'],
] as const;

const MONITORS: Monitors = {
  properties: [
    'WIN',
    'REDRIVE',
    RUNNING_CAUSE,
    'RCPT',
    'CUR',
    'COVER',
    'EXTRA',
    'DUP',
    'BIND',
    'NoSplit',
    'TB',
    'CLOSE',
    'T2',
  ],
  /** The readings of mitigation allow what strict composites never show: children that are attempted last. */
  judgement: { isComplete: true, readings: { ...REFERENCE_SWITCHES, profile: 'mitigation_cdl' } },
  mayBeLate: (id) => ['TB', 'CLOSE', 'T2', 'CAUSE'].includes(id),
  traceFormat: { isShown: ({ type }) => !HIDDEN.includes(type) },
};

export class CoordinatorTrial extends AdapterTrial<CoordinatorMethods> {
  readonly session: Session;
  readonly incarnations: Incarnations<CoordinatorMethods>;
  /** The schedule came to its end with nothing open, so another one may use the process. */
  hasEndedCleanly = false;
  /** The running schedule sets this, to turn a violated property into a clause, a message and a reason. */
  explain: ((property: string, last: Observation) => ExplainedViolation | undefined) | undefined;
  /** Where the current schedule begins in the trace. */
  scheduleStartIndex = 0;
  /** The indexes of the `CHART_PATHS` that the coordinator has followed. */
  readonly walked: number[] = [];

  constructor(options: TrialOptions) {
    super(options, MONITORS);
    this.session = options.reuse?.take(Session) ?? new Session(options, this.dataDir);
    this.incarnations = this.session.incarnations;
    this.session.listener = {
      called: () => undefined,
      fail: (...args) => this.fail(...args),
      warn: (what) => this.remark('outside-contract', what),
    };
  }

  override async start() {
    if (this.incarnations.isDown) await this.session.start();
    return this.incarnations.introduction;
  }

  override check(check: TrialCheck): void {
    const last = this.recorder.trace.at(-1);
    const explained = check.byMonitor === true && last !== undefined ? this.explain?.(check.clause, last) : undefined;
    if (explained !== undefined) this.fail(...explained, check.mayBeLate);
    super.check(check);
  }

  fail(clause: string, saw: string, why: Reason, mayBeLate = false): void {
    if (!this.failures.some((each) => each.clause === clause))
      super.check({ clause, ok: false, saw: withoutTrialName(saw), reason: why, mayBeLate });
  }

  /** A schedule goes on after its first wrong step, and what fails then follows from that step. */
  override reasonsFor({ clause }: TrialCheck): readonly Reason[] {
    const { failures } = this;
    const first = failures.find((each) => !isPropertyId(each.clause))?.reason;
    const damage = DAMAGE_CODES.find(
      ([of, property]) => of === clause && failures.some((each) => each.clause === property),
    );
    return [...(first ? [first] : []), ...(damage ? [reason(damage[2], {})] : [])];
  }

  get identity(): Identity {
    const { name, version } = this.incarnations.introduction.coordinator;
    return { name, version };
  }

  override get hasVirtualClock(): boolean {
    return true;
  }

  override get isFreeOfRealTime(): boolean {
    return this.options.target.name.startsWith('builtin:');
  }

  now(): number {
    return this.session.now;
  }

  override schedule() {
    return super.schedule(this.recorder.trace.slice(this.scheduleStartIndex));
  }

  /** A violation names its composite. Any other failure lies in the last schedule, and often in one composite of it. */
  private get shownTrace(): Observation[] {
    const { trace, violations } = this.recorder;
    const [first] = this.failures;
    if (violations.length > 0 || first === undefined) return trace;
    const needsOthers = first.clause === 'CEF-PRE-19' || first.reason?.code.startsWith('coordinator/beside-') === true;
    const own = needsOthers ? undefined : trace[first.reason?.events[0] ?? -1]?.composite;
    return trace.slice(this.scheduleStartIndex).filter(({ composite }) => composite === (own ?? composite));
  }

  override timeline(): Timeline {
    const { trace } = this.recorder;
    /** A session may have composites of earlier trials, which had traces of their own. */
    const lost = this.session.composites.flatMap(({ given, history }) =>
      history.calls.flatMap(({ isLost, events: [sent = -1] }) =>
        isLost && trace[sent]?.composite === given.compositeId ? [sent] : [],
      ),
    );
    return withArrows(
      trialTimeline({ ...this.recorder, trace: this.shownTrace }, MONITORS.traceFormat, this.failures),
      trace,
      new Set(lost),
    );
  }

  override async end(): Promise<void> {
    const { reuse } = this.options;
    const isReusable =
      this.hasEndedCleanly && this.failures.length === 0 && this.session.composites.length < MAX_COMPOSITES;
    this.session.listener = undefined;
    await (reuse !== undefined && isReusable ? reuse.leave(this.session) : this.session.end());
  }
}
