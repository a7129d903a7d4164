/**
 * A correct orchestrator, the target `builtin:reference`. `handle` serves the contract's methods, and each saga runs in a `SagaRun` from its journal,
 * also after a crash. An entry's kind is its field `written`: `accepted` and `again` are the owner's decisions. A thrown `Refusal` becomes a JSON-RPC error.
 */
import { Agent } from 'node:http';
import { Refusal, type TargetObject } from '../../../../conformance/harness/process/targets/in-process.ts';
import type { SagaJournalEntry } from '../contract/methods.ts';
import { isSkipped, transitiveDependencies, type Workflow } from '../contract/workflow.ts';
import { VirtualClock } from './clock.ts';
import type { OrchestratorJournal, StartedSaga, StoredEntry } from './journal.ts';
import { type SagaResult, SagaRun } from './saga-run.ts';

type Params = Readonly<Record<string, unknown>>;

/** These kinds of entry are private, and `saga.journal` leaves them out. */
const OWN = new Set<StoredEntry['written']>(['accepted', 'again', 'bounced', 'ended']);

/** Returns the workflow without the steps that this input skips. Each remaining step lists all remaining steps that it builds on. */
function withoutSkippedSteps(workflow: Workflow, input: Params): Workflow {
  const steps = workflow.steps.filter((each) => !isSkipped(each, input));
  const isTaken = (name: string) => steps.some(({ step }) => step === name);
  return {
    ...workflow,
    steps: steps.map((each) => ({ ...each, after: transitiveDependencies(workflow, each).filter(isTaken) })),
  };
}

export class Orchestrator implements TargetObject {
  readonly journal: OrchestratorJournal;
  private readonly shutdown = new AbortController();
  readonly clock = new VirtualClock();
  private readonly agent = new Agent({ keepAlive: true });
  /** The sagas that this process has taken up, each with the error that has stopped its run, if any. */
  private readonly runs = new Map<string, unknown>();

  constructor(journal: OrchestratorJournal) {
    this.journal = journal;
  }

  /** Resumes the sagas that a crash has interrupted, without waiting to be asked for them. */
  recover(): void {
    for (const begun of this.journal.open()) this.resume(begun);
  }

  async handle(method: string, params: unknown): Promise<object> {
    const given = params as Params;
    const saga = String(given.saga);
    switch (method) {
      case 'initialize':
        this.clock.now = Number(given.now);
        this.recover();
        return {
          protocolVersion: '0.2',
          orchestrator: { name: 'reference', version: '1' },
          capabilities: { virtualClock: true, journal: true, decisions: true },
        };
      case 'saga.start':
        this.start({
          saga,
          workflow: withoutSkippedSteps(given.workflow as Workflow, Object(given.input)),
          url: String(given.url),
          since: this.clock.now,
        });
        return {};
      case 'saga.result':
        return this.result(saga);
      case 'clock.advance':
        return this.clock.advance(Number(given.ms));
      case 'saga.bounced':
        this.reopen(this.begunAs(saga), String(given.step), 'bounced');
        return {};
      case 'saga.journal':
        return { entries: this.entries(saga) };
      case 'saga.decide':
        this.reopen(this.begunAs(saga), String(given.step), given.decision === 'accept' ? 'accepted' : 'again');
        return {};
      default:
        throw new Refusal({ code: -32601, message: `there is no method ${method}` });
    }
  }

  close(): void {
    this.shutdown.abort(new Error('killed'));
    this.agent.destroy();
    this.journal.close();
  }

  start(begun: StartedSaga): void {
    if (this.journal.begin(begun)) this.run(begun);
  }

  result(saga: string): SagaResult | { readonly state: 'running' } {
    if (!this.runs.has(saga)) this.resume(this.begunAs(saga));
    if (this.runs.get(saga) !== undefined) throw this.runs.get(saga);
    return this.endOf(saga) ?? { state: 'running' };
  }

  endOf(saga: string): SagaResult | undefined {
    const last = this.journal.lines(saga).at(-1);
    return last?.written === 'ended' ? (JSON.parse(last.detail) as SagaResult) : undefined;
  }

  resume(begun: StartedSaga): void {
    this.runs.set(begun.saga, undefined);
    if (this.endOf(begun.saga) === undefined) this.run(begun);
  }

  /** Runs a saga again after an owner's decision, or a bounce. */
  reopen(begun: StartedSaga, step: string, written: 'accepted' | 'again' | 'bounced'): void {
    this.journal.append(begun.saga, { written, step, key: '', detail: '', at: this.clock.now });
    this.run(begun);
  }

  entries(saga: string): readonly SagaJournalEntry[] {
    return this.journal
      .lines(saga)
      .filter(({ written }) => !OWN.has(written))
      .map(({ written, step, key }) => ({
        entry: written as SagaJournalEntry['entry'],
        step,
        ...(key === '' ? {} : { key }),
      }));
  }

  runOf(begun: StartedSaga): SagaRun {
    return new SagaRun(begun, this.journal, this.shutdown.signal, this.clock, this.agent);
  }

  begunAs(saga: string): StartedSaga {
    const begun = this.journal.find(saga);
    if (begun === undefined) throw new Refusal({ code: -32602, message: `there is no saga ${saga}` });
    return begun;
  }

  run(begun: StartedSaga): void {
    this.runs.set(begun.saga, undefined);
    /**
     * `clock.during` keeps `clock.advance` waiting while this saga works. The run ends when the orchestrator is closed. Any other error is kept, and
     * thrown at `saga.result`.
     */
    void this.clock.during(() =>
      this.runOf(begun)
        .run()
        .catch((error: unknown) => this.runs.set(begun.saga, error)),
    );
  }
}
