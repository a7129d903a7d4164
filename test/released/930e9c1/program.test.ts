/** Every export of 930e9c1, with the arguments and types of that release. */
import { describe, expect, it } from 'vitest';
import {
  type Act,
  actDigest,
  actOfDocument,
  actSchema,
  type CampaignResult,
  type CheckVerdict,
  type Choices,
  CompiledDraft,
  type CompositeDocument,
  CompositeJudge,
  type CreateSink,
  compositeDigest,
  cutAt,
  type DescribeOptions,
  type Draft,
  type DraftDefinition,
  defineDraft,
  describeSinkConformance,
  type FailureSummary,
  type InProcessSink,
  type InputProblem,
  type Judgement,
  judgementFor,
  judgeReplay,
  lengthOf,
  lint,
  type MachineChange,
  type Monitor,
  type MutantResult,
  type Observation,
  type Output,
  observationSchema,
  outputs,
  type Parsed,
  PROPERTIES,
  type Property,
  type PropertyId,
  type PropertyVerdict,
  parseDraft,
  profileOf,
  propertyVerdict,
  REFERENCE,
  Refusal,
  type Run,
  readCompositeDocument,
  readFailure,
  runTape,
  SCENARIOS,
  type Scenario,
  SeededChoices,
  type SinkHost,
  scenarioSchema,
  searchCampaign,
  shrink,
  type Tape,
  TapeChoices,
  type TestRunner,
  TraceCheck,
  traceJsonSchema,
  workerPool,
} from '../../../index.ts';
import { storedFiles } from '../stored.ts';

const files = storedFiles('930e9c1');
const bytesOf = (name: string): Buffer => Buffer.from(files.get(name) ?? '');

function value<T>(read: Parsed<T>): T {
  if (read.ok) return read.value;
  throw new Error(read.problems.map(({ reason }: InputProblem) => reason).join());
}

const document: CompositeDocument = value(readCompositeDocument(bytesOf('documents/invoice-strict.composite.json')));
const act: Act = actSchema.parse(value(actOfDocument(document)));
const { failure, draft } = value(readFailure(JSON.parse(String(bytesOf('failures/T1-c2c5da166d.json')))));
const mutant: Draft = draft;
const replay = (compiled: CompiledDraft): Run => runTape(compiled, failure.act, failure.scenario, failure.tape);

describe('a program for 930e9c1', () => {
  it('reads a document', () => {
    expect([lint(document), profileOf(document)]).toEqual([[], 'strict']);
    for (const digest of [actDigest({ a: 1 }), compositeDigest('ALL_REQUIRED', [])]) expect(digest).toMatch(/^sha256:/);
  });

  it('replays and shrinks a failure', () => {
    const compiled = new CompiledDraft(mutant, PROPERTIES);
    const run = replay(compiled);
    const replayed = judgeReplay(failure, { switches: mutant.switches }, run);
    if (replayed.verdict !== 'STILL FAILS') throw new Error(replayed.verdict);
    const children = run.act.children.length;
    expect(lengthOf(cutAt(run, replayed.violation), run.act)).toMatchObject({ steps: failure.steps, children });
    expect(shrink(compiled, failure, 'T1', false, 20)?.run.scenario.composites).toBe(failure.scenario.composites);
    expect(judgeReplay(failure, REFERENCE, replay(new CompiledDraft(REFERENCE, PROPERTIES))).verdict).toBe('FIXED');
  });

  it('searches', async () => {
    const scenarios: readonly Scenario[] = [scenarioSchema.parse(SCENARIOS[0])];
    const pool = workerPool(1);
    const searched = await searchCampaign(pool, value(parseDraft('reference')), { act, scenarios, seed: '1' }, 10, 1);
    await pool.close();
    const result: CampaignResult = searched.result;
    const failures: readonly (FailureSummary | MutantResult['failure'])[] = result.failures;
    expect([result.runs, failures, searched.found.map((each) => each.failure.act.compositeId)]).toEqual([10, [], []]);
  });

  it('judges by a property of its own, which reads the judgement', () => {
    const id: PropertyId = 'T1';
    const monitor = (judgement: Judgement): Monitor<unknown, unknown> => ({
      whole: 0,
      child: 0,
      step: (whole, child) => ({ whole, child, violated: judgement.decisionTrust === 'reread' && judgement.assumesA7 }),
    });
    const own: Property = { ...(PROPERTIES[0] as Property), id, observes: ['prepared'], monitor };
    const { trace, violations } = replay(new CompiledDraft(REFERENCE, [own]));
    expect(violations).toEqual([{ property: id, at: trace.find(({ type }) => type === 'prepared')?.seq }]);
    const judgement = judgementFor(REFERENCE.switches);
    const { decisionTrust, assumesA7, stalledState, effectDef, contained, optionalWhen, profile, quorumOutcome } =
      judgement;
    const literal = {
      decisionTrust,
      assumesA7,
      stalledState,
      effectDef,
      contained,
      optionalWhen,
      profile,
      quorumOutcome,
    };
    expect(Object.values(literal)).not.toContain(undefined);
    const violatedBy = (judge: CompositeJudge) =>
      trace.flatMap((each: Observation) => judge.observe(observationSchema.parse(each)));
    expect(violatedBy(new CompositeJudge([own], judgement))).toEqual([id]);
    expect(violatedBy(new CompositeJudge([own], literal))).toEqual([id]);
    expect(violatedBy(new CompositeJudge([own], { ...judgement, decisionTrust: 'relay' }))).toEqual([]);
    const verdict: PropertyVerdict = propertyVerdict({ violations: 1, exercised: 1, unjudged: 0 }, 1);
    expect(verdict).toBe('violated');
  });

  it('checks a trace', () => {
    const check = new TraceCheck();
    value(check.write(bytesOf('failures/I1-ecb9d6aa62.trace.ndjson')));
    const [composite] = value(check.end('a trace')).composites;
    expect(composite?.violations.map(({ property }) => property)).toContain('I1');
    expect(traceJsonSchema()).toHaveProperty('$schema');
  });

  it('records choices', () => {
    const seeded = new SeededChoices('1');
    const picked = seeded.pick(0, 1_000);
    const tape: Tape = seeded.tape(['site']);
    const again: Choices = new TapeChoices(tape, ['site']);
    expect(again.pick(0, 1_000)).toBe(picked);
  });

  it('defines a draft', () => {
    const child: MachineChange = (given) => given;
    const definition: DraftDefinition = defineDraft({ extends: 'reference', machines: { child } });
    const output: Output = { type: 'disarm', timer: 'reservation' };
    expect([definition.extends, outputs.disarm('reservation').type]).toEqual(['reference', output.type]);
  });

  it('tests a sink with its own test runner', async () => {
    const tests: (() => Promise<void>)[] = [];
    const runner: TestRunner = { describe: (_, body) => body(), it: (_, body) => tests.push(body) };
    const options: DescribeOptions = { ...runner, only: ['timer-log-empty'], patienceMs: 1_000 };
    const sink: CreateSink = (_: SinkHost): InProcessSink => ({
      handle: () => Promise.reject(new Refusal({ code: -32_601, message: 'closed today' })),
    });
    describeSinkConformance(sink, options);
    const verdict: CheckVerdict['verdict'] = 'could not run';
    await expect(tests[0]?.()).rejects.toThrow(verdict);
  });
});
