/** One saga of a trial: its id, its services, and what the orchestrator has said of it. */

import type { Recorder } from '../../../conformance/harness/runner/recorder.ts';
import type { Injector } from '../../../conformance/harness/search/injector.ts';
import type { SagaEnd } from '../../../model/saga/observations.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';
import { CallRules } from './call-rules.ts';
import type { Workflow } from './contract/workflow.ts';
import { Effects } from './effects.ts';
import { FaultPlan } from './faults.ts';
import { Ledger } from './ledger.ts';
import { changedEndReason } from './reasons/ends.ts';
import { History } from './reasons/history.ts';
import type { SagaPlan, Scenario } from './scenario.ts';
import { type Served, Services } from './services.ts';
import type { ServiceCall } from './services-server.ts';
import type { Stage } from './stage.ts';
import { SagaWitness } from './witness.ts';

export interface Outcome {
  readonly state: SagaEnd;
  readonly open: readonly string[];
  readonly at: number;
}

export interface SagaOptions {
  /** Of the trial. */
  readonly name: string;
  readonly scenario: Scenario;
  readonly plan: SagaPlan;
  readonly workflow: Workflow;
  readonly recorder: Recorder;
  readonly injector: Injector<string> | undefined;
  /** See `ServicesOptions`. */
  readonly holdMs: number;
}

const KEY = /^[\x20-\x7e]{1,255}$/;
const LONGEST_ID = 128;
const LASTING_READS = 5;

export class Saga {
  /** In traces and in its URL. */
  readonly label: string;
  /** As the orchestrator is told. */
  readonly id: string;
  readonly plan: SagaPlan;
  readonly workflow: Workflow;
  readonly begunAt: number;
  readonly ledger: Ledger;
  readonly effects: Effects;
  readonly services: Services;
  readonly witness: SagaWitness;
  readonly history: History;
  readonly faults: FaultPlan;
  private readonly stage: Stage;
  /** When the orchestrator first confirmed the start, or a decision: its deadline counts from here at the latest. */
  keptAt: number | undefined;
  /** The end that it has said, unless a decision or a bounce came since. */
  outcome: Outcome | undefined;
  /** What has happened since that end, as the clause that a change would break. */
  sinceTheEnd: 'CONTRACT-END' | 'CONTRACT-START' | 'SAGA-26' = 'CONTRACT-END';
  /** A kill has cut off one of its calls, and it has made none since. */
  isCutOff = false;
  /** The harness no longer waits for its end. */
  isGivenUp = false;
  posts = 0;
  /** Reads the journal while a POST is open. */
  look: ((step: string, key: string) => Promise<void>) | undefined;

  constructor(stage: Stage, { name, scenario, plan, workflow, recorder, injector, holdMs }: SagaOptions) {
    const { input = {} } = plan;
    const tail = plan.id ?? `saga-${plan.name.slice(1)}`;
    const head = `${name}.`.slice(0, LONGEST_ID - tail.length);
    this.label = `${name}.saga-${plan.name.slice(1)}`;
    this.id = `${scenario.hasLongIds === true ? head.padEnd(LONGEST_ID - tail.length, 'x') : head}${tail}`;
    this.stage = stage;
    this.plan = plan;
    this.workflow = workflow;
    this.begunAt = stage.now();
    const ledger = new Ledger(workflow, input, this.begunAt);
    const witness = new SagaWitness(this.label, recorder, () => stage.now());
    this.ledger = ledger;
    this.witness = witness;
    this.history = new History(witness.lines);
    this.effects = new Effects(stage, ledger, witness, scenario, plan);
    this.faults = new FaultPlan(plan.name, plan.faults ?? [], injector);
    const [rules, withAdded] = [new CallRules(stage, ledger, input, this.history), scenario.withAdded === true];
    const { effects, faults } = this;
    const { outage = LASTING_READS } = scenario;
    this.services = new Services({ stage, ledger, effects, rules, witness, plan: faults, withAdded, outage, holdMs });
    for (const each of ledger.steps) each.isClosed = each.name === plan.refuses;
    witness.started(ledger, stage.graceMs);
  }

  /** The latest deadline that it can have. */
  get deadline(): number {
    return (this.keptAt ?? this.stage.now()) + this.workflow.deadline_ms;
  }

  /** The orchestrator has broken a rule with this saga. */
  find(clause: string, saw: string, reason?: Reason): void {
    this.stage.find(clause, saw, reason, this.label);
  }

  /** A decision or a bounce has come. */
  reopen(): void {
    this.outcome = undefined;
    this.keptAt = undefined;
    this.sinceTheEnd = 'CONTRACT-END';
    this.services.reopen();
  }

  async serve(call: ServiceCall): Promise<Served> {
    const { life } = this.stage;
    this.isCutOff = false;
    const served = await this.answer(call, life);
    if (this.stage.life !== life) this.isCutOff = true;
    return served;
  }

  private async answer({ method, path, key: given, body }: ServiceCall, life: number): Promise<Served> {
    const { stage, ledger, services, outcome } = this;
    const [name = '', inverse, ...more] = path;
    const of = ledger.of(name);
    const refuse = (error: string): Served => {
      stage.find('CONTRACT-SERVICES', `${method} {url}/${path.join('/')}: ${error}`);
      return { status: 400, body: { error } };
    };
    if (of === undefined || more.length > 0 || (inverse ?? 'inverse') !== 'inverse')
      return refuse('the workflow has no such step');
    if (method === 'GET' && inverse === undefined) return services.read(of);
    if (method !== 'POST') return refuse('only GET and POST are served');
    const key = given ?? `(no key, call ${ledger.calls + 1} of ${this.plan.name})`;
    if (typeof key !== 'string' || !KEY.test(key))
      return refuse('an Idempotency-Key is 1 to 255 printable ASCII characters');
    if (outcome !== undefined && stage.now() >= outcome.at + stage.graceMs)
      this.find(
        this.sinceTheEnd,
        `${path.join('/')} is POSTed after the saga has ended as ${outcome.state}`,
        changedEndReason(this),
      );
    await this.look?.(name, key);
    if (stage.life !== life) return null;
    this.posts++;
    return inverse === undefined ? services.do(of, key, body, this.deadline) : services.undo(of, key, body);
  }
}
