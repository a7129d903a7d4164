/**
 * One saga of a trial. It creates the saga's ledger, services and faults, routes the orchestrator's HTTP calls to them, and keeps the end that the
 * orchestrator has reported.
 */

import type { Recorder } from '../../../conformance/harness/runner/recorder.ts';
import type { Injector } from '../../../conformance/harness/search/injector.ts';
import type { SagaEnd } from '../../../model/saga/observations.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';
import { CallRules } from './call-rules.ts';
import type { Workflow } from './contract/workflow.ts';
import { ServiceEffects } from './effects.ts';
import { FaultPlan } from './faults.ts';
import { Ledger } from './ledger.ts';
import { diagnoseChangedEnd } from './reasons/ends.ts';
import { SagaTraceHistory } from './reasons/history.ts';
import type { SagaRunContext } from './run-context.ts';
import type { SagaCaseScenario, SagaPlan } from './scenario.ts';
import { type ReplyOrNone, Services } from './services.ts';
import type { ServiceCall } from './services-server.ts';
import { SagaTraceWriter } from './witness.ts';

export interface ReportedEnd {
  readonly state: SagaEnd;
  readonly open: readonly string[];
  readonly at: number;
}

export interface SagaOptions {
  /** The name of the trial. */
  readonly name: string;
  readonly scenario: SagaCaseScenario;
  readonly plan: SagaPlan;
  readonly workflow: Workflow;
  readonly recorder: Recorder;
  readonly injector: Injector<string> | undefined;
  /** The real ms for which a response is held back. */
  readonly holdMs: number;
}

const KEY = /^[\x20-\x7e]{1,255}$/;
const LONGEST_ID = 128;
const LASTING_READS = 5;

export class Saga {
  /** The saga's name in traces and in its URL. */
  readonly label: string;
  /** The id that the orchestrator gets, which a scenario may make long or odd. */
  readonly id: string;
  readonly plan: SagaPlan;
  readonly workflow: Workflow;
  readonly begunAt: number;
  readonly ledger: Ledger;
  readonly effects: ServiceEffects;
  readonly services: Services;
  readonly witness: SagaTraceWriter;
  readonly history: SagaTraceHistory;
  readonly faults: FaultPlan;
  private readonly context: SagaRunContext;
  /** When the orchestrator first confirmed the start, or a decision. The deadline counts from here at the latest. */
  confirmedAt: number | undefined;
  /** The end that the orchestrator has reported, unless a decision or a bounce has come since. */
  outcome: ReportedEnd | undefined;
  /** The clause that a change of that end would break: the general rule, or that of a repeated start or a restart since the end. */
  clauseIfEndChanges: 'CONTRACT-END' | 'CONTRACT-START' | 'SAGA-26' = 'CONTRACT-END';
  /** True if a kill has cut off one of the saga's calls, and none has come since. */
  isInterruptedByKill = false;
  /** True once the harness has stopped waiting for the saga's end. */
  isAbandoned = false;
  posts = 0;
  /** If set, it reads the orchestrator's journal before a POST is served. */
  readJournal: ((step: string, key: string) => Promise<void>) | undefined;

  constructor(context: SagaRunContext, { name, scenario, plan, workflow, recorder, injector, holdMs }: SagaOptions) {
    const { input = {} } = plan;
    const tail = plan.id ?? `saga-${plan.name.slice(1)}`;
    const head = `${name}.`.slice(0, LONGEST_ID - tail.length);
    this.label = `${name}.saga-${plan.name.slice(1)}`;
    this.id = `${scenario.hasLongIds === true ? head.padEnd(LONGEST_ID - tail.length, 'x') : head}${tail}`;
    this.context = context;
    this.plan = plan;
    this.workflow = workflow;
    this.begunAt = context.now();
    const ledger = new Ledger(workflow, input, this.begunAt);
    const witness = new SagaTraceWriter(this.label, recorder, () => context.now());
    this.ledger = ledger;
    this.witness = witness;
    this.history = new SagaTraceHistory(witness.lines);
    this.effects = new ServiceEffects(context, ledger, witness, scenario, plan);
    this.faults = new FaultPlan(plan.name, plan.faults ?? [], injector);
    const [rules, withAdded] = [new CallRules(context, ledger, input, this.history), scenario.withAdded === true];
    const { effects, faults } = this;
    const { outage = LASTING_READS } = scenario;
    this.services = new Services({ context, ledger, effects, rules, witness, plan: faults, withAdded, outage, holdMs });
    for (const each of ledger.steps) each.refusesNewEffects = each.name === plan.refuses;
    witness.started(ledger, context.graceMs);
  }

  /** The latest time at which the saga's deadline can lie. */
  get deadline(): number {
    return (this.confirmedAt ?? this.context.now()) + this.workflow.deadline_ms;
  }

  /** Reports that the orchestrator has broken a rule with this saga. */
  reportViolation(clause: string, saw: string, reason?: Reason): void {
    this.context.reportViolation(clause, saw, reason, this.label);
  }

  /** Forgets the end, since a decision or a bounce has come. */
  reopen(): void {
    this.outcome = undefined;
    this.confirmedAt = undefined;
    this.clauseIfEndChanges = 'CONTRACT-END';
    this.services.reopen();
  }

  async serve(call: ServiceCall): Promise<ReplyOrNone> {
    const { killCount: killsBefore } = this.context;
    this.isInterruptedByKill = false;
    const served = await this.answer(call, killsBefore);
    if (this.context.killCount !== killsBefore) this.isInterruptedByKill = true;
    return served;
  }

  private async answer({ method, path, key: given, body }: ServiceCall, killsBefore: number): Promise<ReplyOrNone> {
    const { context, ledger, services, outcome } = this;
    const [name = '', inverse, ...more] = path;
    const stepLedger = ledger.stepNamed(name);
    const refuse = (error: string): ReplyOrNone => {
      context.reportViolation('CONTRACT-SERVICES', `${method} {url}/${path.join('/')}: ${error}`);
      return { status: 400, body: { error } };
    };
    if (stepLedger === undefined || more.length > 0 || (inverse ?? 'inverse') !== 'inverse')
      return refuse('the workflow has no such step');
    if (method === 'GET' && inverse === undefined) return services.read(stepLedger);
    if (method !== 'POST') return refuse('only GET and POST are served');
    const key = given ?? `(no key, call ${ledger.calls + 1} of ${this.plan.name})`;
    if (typeof key !== 'string' || !KEY.test(key))
      return refuse('an Idempotency-Key is 1 to 255 printable ASCII characters');
    if (outcome !== undefined && context.now() >= outcome.at + context.graceMs)
      this.reportViolation(
        this.clauseIfEndChanges,
        `${path.join('/')} is POSTed after the saga has ended as ${outcome.state}`,
        diagnoseChangedEnd(this),
      );
    await this.readJournal?.(name, key);
    if (context.killCount !== killsBefore) return null;
    this.posts++;
    return inverse === undefined
      ? services.do(stepLedger, key, body, this.deadline)
      : services.undo(stepLedger, key, body);
  }
}
