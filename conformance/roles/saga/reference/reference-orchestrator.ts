/** An orchestrator of sagas that passes the suite: what it is asked, and what it goes on with after a crash. */
import { wallTime } from '../../../process/clock.ts';
import { Refusal, type TargetObject } from '../../../process/targets/in-process.ts';
import type { Entry } from '../contract/methods.ts';
import type { Workflow } from '../contract/workflow.ts';
import type { Begun, Journal, Line } from './journal.ts';
import { type Ended, SagaRun } from './saga-run.ts';

type Params = Readonly<Record<string, unknown>>;

const OWN = new Set<Line['written']>(['accepted', 'again', 'ended']);

export class Orchestrator implements TargetObject {
  readonly journal: Journal;
  private readonly life = new AbortController();
  private readonly runs = new Map<string, Promise<Ended>>();

  constructor(journal: Journal) {
    this.journal = journal;
  }

  /** Call it at every start: sagas that a crash has interrupted go on without being asked for. */
  recover(): this {
    for (const begun of this.journal.begun()) this.resume(begun);
    return this;
  }

  async handle(method: string, params: unknown): Promise<object> {
    const given = params as Params;
    const saga = String(given.saga);
    switch (method) {
      case 'initialize':
        return {
          protocolVersion: '0.1',
          orchestrator: { name: 'reference', version: '1' },
          capabilities: { journal: true, decisions: true },
        };
      case 'saga.start':
        this.start({ saga, workflow: given.workflow as Workflow, url: String(given.url), since: wallTime() });
        return {};
      case 'saga.result':
        return this.result(saga);
      case 'saga.journal':
        return { entries: this.entries(saga) };
      case 'saga.decide':
        this.decide(this.begunAs(saga), String(given.step), given.decision === 'accept');
        return {};
      default:
        throw new Refusal({ code: -32601, message: `there is no method ${method}` });
    }
  }

  close(): void {
    this.life.abort(new Error('killed'));
    this.journal.close();
  }

  start(begun: Begun): void {
    if (this.journal.begin(begun)) this.keep(begun.saga, this.runOf(begun).run());
  }

  result(saga: string): Promise<Ended> {
    return this.runs.get(saga) ?? this.resume(this.begunAs(saga));
  }

  resume(begun: Begun): Promise<Ended> {
    const last = this.journal.lines(begun.saga).at(-1);
    if (last?.written === 'ended') return this.keep(begun.saga, Promise.resolve(JSON.parse(last.detail) as Ended));
    return this.keep(begun.saga, this.runOf(begun).run());
  }

  decide(begun: Begun, step: string, accepts: boolean): void {
    const written = accepts ? 'accepted' : 'again';
    this.journal.append(begun.saga, { written, step, key: '', detail: '', at: wallTime() });
    this.keep(begun.saga, this.runOf(begun).goOn());
  }

  entries(saga: string): readonly Entry[] {
    return this.journal
      .lines(saga)
      .filter(({ written }) => !OWN.has(written))
      .map(({ written, step, key }) => ({ entry: written as Entry['entry'], step, ...(key === '' ? {} : { key }) }));
  }

  runOf(begun: Begun): SagaRun {
    return new SagaRun(begun, this.journal, this.life.signal);
  }

  begunAs(saga: string): Begun {
    const begun = this.journal.begun().find((each) => each.saga === saga);
    if (begun === undefined) throw new Refusal({ code: -32602, message: `there is no saga ${saga}` });
    return begun;
  }

  keep(saga: string, run: Promise<Ended>): Promise<Ended> {
    this.runs.set(saga, run);
    /** It ends with its orchestrator. Any other error comes as the answer to saga.result. */
    run.catch(() => {});
    return run;
  }
}
