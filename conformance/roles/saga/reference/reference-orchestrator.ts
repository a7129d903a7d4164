/** An orchestrator of sagas that passes the suite: what it is asked, and what it goes on with after a crash. */
import { wallTime } from '../../../process/clock.ts';
import { type CreateTarget, Refusal, type TargetHost, type TargetObject } from '../../../process/targets/in-process.ts';
import type { Entry } from '../contract/methods.ts';
import type { Workflow } from '../contract/workflow.ts';
import type { Ways } from '../mutants/ways.ts';
import { type Begun, Journal, type Line } from './journal.ts';
import { type Ended, SagaRun } from './saga-run.ts';

type Params = Readonly<Record<string, unknown>>;

export const referenceOrchestrator =
  (ways: Ways): CreateTarget =>
  async ({ dataDir }: TargetHost) =>
    new Orchestrator(await Journal.open(dataDir), ways);

const OWN = new Set<Line['written']>(['accepted', 'again', 'ended']);

class Orchestrator implements TargetObject {
  private readonly journal: Journal;
  private readonly ways: Ways;
  private readonly life = new AbortController();
  private readonly runs = new Map<string, Promise<Ended>>();

  constructor(journal: Journal, ways: Ways) {
    this.journal = journal;
    this.ways = ways;
    if (ways.restart === 'goes on') for (const begun of journal.begun()) this.resume(begun);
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

  private start(begun: Begun): void {
    if (this.journal.begin(begun)) this.keep(begun.saga, this.runOf(begun).run());
    else if (this.ways.startedAgain === 'is another one') this.start({ ...begun, saga: `${begun.saga}/again` });
  }

  private result(saga: string): Promise<Ended> {
    return this.runs.get(saga) ?? this.resume(this.begunAs(saga));
  }

  private resume(begun: Begun): Promise<Ended> {
    const last = this.journal.lines(begun.saga).at(-1);
    if (last?.written === 'ended') return this.keep(begun.saga, Promise.resolve(JSON.parse(last.detail) as Ended));
    if (this.ways.restart === 'gives up') return this.keep(begun.saga, Promise.resolve({ state: 'compensated' }));
    return this.keep(begun.saga, this.runOf(begun).run());
  }

  private decide(begun: Begun, step: string, accepts: boolean): void {
    const written = accepts ? 'accepted' : 'again';
    this.journal.append(begun.saga, { written, step, key: '', detail: '', at: wallTime() });
    this.keep(begun.saga, this.runOf(begun).goOn());
  }

  private entries(saga: string): readonly Entry[] {
    const entries = this.journal
      .lines(saga)
      .filter(({ written }) => !OWN.has(written))
      .map(({ written, step, key }) => ({ entry: written as Entry['entry'], step, ...(key === '' ? {} : { key }) }));
    if (this.ways.journal === 'is added to') return entries;
    return [...new Map(entries.map((entry) => [entry.step, entry])).values()];
  }

  private runOf(begun: Begun): SagaRun {
    return new SagaRun(begun, this.journal, this.ways, this.life.signal);
  }

  private begunAs(saga: string): Begun {
    const begun = this.journal.begun().find((each) => each.saga === saga);
    if (begun === undefined) throw new Refusal({ code: -32602, message: `there is no saga ${saga}` });
    return begun;
  }

  private keep(saga: string, run: Promise<Ended>): Promise<Ended> {
    this.runs.set(saga, run);
    /** It ends with its orchestrator. Any other error comes as the answer to saga.result. */
    run.catch(() => {});
    return run;
  }
}
