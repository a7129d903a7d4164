/**
 * A trial of a target that speaks JSON-RPC, by itself or through an *adapter* that its vendor has written. The trial records a trace, in
 * which a monitor watches each property, such as "no effect happens twice".
 */

import { REFERENCE_SWITCHES } from '../../model/composite/switches.ts';
import { type MonitorSettings, monitorSettingsFor, type Property, type PropertyId } from '../../properties/property.ts';
import { property } from '../../properties/registry.ts';
import type { ScheduleStep } from '../../properties/results/result.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import { CouldNotRun } from '../io/could-not-run.ts';
import type { Contract, Methods, ResultOf } from '../kit/contract/contract.ts';
import { ERROR_CODES } from '../kit/contract/errors.ts';
import { Incarnations, type RoleCallbacks } from './process/incarnations.ts';
import type { Target } from './process/targets/target.ts';
import { Recorder } from './runner/recorder.ts';
import { scheduleLines, type TraceFormat } from './runner/schedule-lines.ts';
import { trialTimeline } from './runner/trial-timeline.ts';
import { Trial, type TrialCheck, type TrialOptions } from './trial.ts';

const JUDGEMENT = monitorSettingsFor(REFERENCE_SWITCHES, 'harness');

export interface Monitors {
  /** The ids of the properties to watch. A role that has a special monitor for a property gives the property in place of its id. */
  readonly properties: readonly (PropertyId | Property)[];
  /** The assumptions under which the monitors check the trace, where they differ from the default. */
  readonly judgement?: Partial<MonitorSettings>;
  /** True if more time could have avoided a violation of the property. By default it could not. */
  readonly mayBeLate?: (id: PropertyId) => boolean;
  readonly traceFormat: TraceFormat;
}

/** The base class `Trial` collects the checks and the warnings (`remark`). This class adds the target's process and the trace. */
export abstract class AdapterTrial<M extends Methods> extends Trial<Target> {
  /** Starts, kills and restarts the target in this trial's folder. Each process of the target is one *incarnation*. A role creates this with `connect`. */
  abstract readonly incarnations: Incarnations<M>;
  readonly recorder: Recorder;
  readonly dataDir: string;
  private readonly traceFormat: TraceFormat;

  constructor(options: TrialOptions, { properties, judgement, mayBeLate, traceFormat }: Monitors) {
    super(options);
    this.dataDir = options.dataDir();
    this.traceFormat = traceFormat;
    this.recorder = new Recorder(
      properties.map((each) => (typeof each === 'string' ? property(each) : each)),
      { ...JUDGEMENT, ...judgement },
      ({ property: id, reason }) =>
        this.check({
          clause: id,
          ok: false,
          saw: property(id).rule,
          reason,
          mayBeLate: mayBeLate?.(id),
          byMonitor: true,
        }),
    );
  }

  /** Notes in `after` how long the trace was when a check failed, so that a report can place the failure. */
  override check(check: TrialCheck): void {
    super.check(check.ok ? check : { ...check, after: check.after ?? this.recorder.trace.length });
  }

  /**
   * Creates the object that runs the target and talks to it. `surroundings.serve` handles the target's calls. By default each call gets an error and a warning.
   */
  protected connect(contract: Contract<M>, surroundings: Partial<RoleCallbacks<M>> = {}): Incarnations<M> {
    const onAnomaly = (what: string) => this.remark('outside-contract', what);
    const serve = (method: string) => {
      onAnomaly(`a call of ${method}: the role ${contract.role} calls no method of the harness`);
      return {
        kind: 'error',
        error: { code: ERROR_CODES.methodNotFound, message: 'there is no such method' },
      } as const;
    };
    const options = { ...this.options, dataDir: this.dataDir };
    return new Incarnations(contract, options, { serve, onAnomaly, answered: () => {}, ...surroundings });
  }

  /** Starts the target at the time 0, and returns its response to `initialize`, which is called its introduction. */
  async start(): Promise<ResultOf<M, 'initialize'>> {
    const introduction = await this.incarnations.start(0);
    if (introduction === undefined) throw new CouldNotRun('harness', 'it was killed while it started');
    return introduction;
  }

  get capabilities(): ResultOf<M, 'initialize'>['capabilities'] {
    return this.incarnations.introduction.capabilities;
  }

  get lastRequest(): string | undefined {
    return this.incarnations.lastRequestedMethod;
  }

  /** Why the target cannot be killed and started again, or null if it can. */
  get cannotCrash(): string | null {
    return this.options.target.cannotCrash;
  }

  /** True if the target was killed, and not started again. */
  get isDown(): boolean {
    return this.incarnations.isDown;
  }

  schedule(trace = this.recorder.trace): readonly ScheduleStep[] {
    return scheduleLines(trace, this.traceFormat);
  }

  timeline(): Timeline {
    return trialTimeline(this.recorder, this.traceFormat, this.failures);
  }

  async end(): Promise<void> {
    await this.incarnations.end();
    this.options.target.forget?.(this.dataDir);
  }
}
