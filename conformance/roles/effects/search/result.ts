/** A search as an ordinary conformance result: a case for each rule and effect, and one for each depth that was asked for. */
import type { CaseResult, ConformanceResult, SearchResult } from '../../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../../properties/results/verdict.ts';
import { PowerCoverage } from '../../../power/coverage.ts';
import { clausesOf } from '../../../runner/clause-results.ts';
import { scheduleText } from '../../../search/faults.ts';
import type { Node } from '../../../search/tree.ts';
import type { Level, TreeResult } from '../../../search/tree-search.ts';
import { parseCaseId, RULE, RULES, type RuleId } from '../check/rules/index.ts';
import { type Miss, missedIn } from '../file/lookups.ts';
import { parsePoint } from '../history/points.ts';
import { type Gap, gapsIn, unexercised } from './coverage.ts';
import { failedCase, failureIdOf } from './failed-case.ts';
import { withJump } from './jumps.ts';
import { isOfWorkerTimer, isUnreached, notJudged, type Stop, verdictOnLevel } from './levels.ts';
import { type EffectsPlan, ROLE, type SavedFailure } from './plan.ts';
import type { Run } from './run.ts';
import { ONE_CONSUMER, TIMELESS } from './scope.ts';

export interface EffectsResult {
  readonly result: ConformanceResult;
  /** The failures, each as the content of its file. */
  readonly schedules: readonly { readonly id: string; readonly schedule: SavedFailure }[];
}

const LEVEL_IDS = ['no-faults', 'single-faults', 'pairs', 'triples'];
const MAX_LISTED = 200;

/** What the verdict on a case depends on, beside its own failure. */
interface Searched {
  readonly plan: EffectsPlan;
  readonly nodes: readonly Node<Run>[];
  /** The names of the file that no run has found. */
  readonly missed: readonly Miss[];
  readonly gaps: readonly Gap[];
  /** Why no case at all can be passed. */
  readonly blocker: CheckVerdict | undefined;
}

/** `whyNoPower`: why `--power-loss` cannot run here. */
export function resultOf(plan: EffectsPlan, tree: TreeResult<Run>, stop: Stop, whyNoPower?: string): EffectsResult {
  const { levels, failures } = tree;
  const nodes = levels.flatMap((level) => level.nodes);
  /** A replay plays too little to say that a name never occurs, or that a call never gets a fault. */
  const isReplay = plan.only !== null;
  const missed = missedIn(nodes.map(({ run }) => run.names)).filter(({ isDecisive }) => isDecisive || !isReplay);
  const gaps = isReplay ? [] : gapsIn(nodes);

  const levelVerdicts = levels.map((level) => verdictOnLevel(level, nodes[0]?.run, isReplay, stop));
  const incomplete = levelVerdicts.slice(0, 2).find(({ verdict }) => verdict === 'could not run');
  const misnamed = missed[0]?.isDecisive === true ? notJudged(missed[0].text) : undefined;
  const whyUnclocked = nodes.find(({ run }) => run.unclocked !== undefined)?.run.unclocked;
  const unclocked =
    whyUnclocked === undefined ? undefined : notJudged(`it was run without "clock", since ${whyUnclocked}`);
  const blocker = incomplete ?? misnamed ?? unclocked;

  const ruleCases = ruleCasesOf(tree, { plan, nodes, missed, gaps, blocker });
  const rows = ruleCases.map(({ id, title, hint }) => ({ id, title, hint, clauses: [parseCaseId(id).rule] }));
  const isSound = failures.length === 0 && blocker === undefined && !gaps.some(({ isDecisive }) => isDecisive);
  const power = plan.powerLoss === true ? powerCoverageOf(nodes, whyNoPower) : undefined;
  const options = [...(plan.isContained ? [] : ['--no-contain --yes-sandbox']), ...(power ? ['--power-loss'] : [])];
  const result: ConformanceResult = {
    target: plan.target,
    ...(options.length > 0 && { options: options.join(' ') }),
    role: ROLE,
    sink: nodes.length === 0 ? null : { name: plan.target, version: '' },
    suite: plan.suite,
    requirements: 'effects/1',
    profile: profileOf(plan, isSound),
    level: 'MUST',
    clauses: clausesOf(rows, ruleCases, (id) => ({ level: 'MUST', statement: RULE[id as RuleId].statement })),
    cases: [
      ...ruleCases,
      ...levels.map((level, index) => levelCase(level, levelVerdicts[index], nodes, isReplay)),
      ...(unclocked === undefined ? [] : [plainCase('clock', 'Time passes for every process.', unclocked)]),
      ...(power === undefined ? [] : [power.result]),
    ],
    coverage: { paths: [0, 0], states: [0, 0], transitions: [0, 0] },
    random: null,
    oddities: [
      ...missed.map(({ text }) => text),
      ...warningsOf(nodes),
      ...idleWarningOf(nodes),
      ...timerWarningOf(nodes),
    ],
    unseen: [
      ...(stop?.isBudget === true ? [`the schedules that did not run: ${stop.why}`] : []),
      ...(power?.limitations ?? []),
      ...limitationsOf(plan, nodes),
      ...(blocker === undefined ? gaps : []).flatMap(({ text, isDecisive }) => (isDecisive ? [] : text)),
    ],
    search: searchResultOf(plan, levels),
  };
  return { result, schedules: savedFailuresOf(tree, plan) };
}

function powerCoverageOf(nodes: readonly Node<Run>[], whyNot: string | undefined): PowerCoverage {
  const coverage = new PowerCoverage();
  if (whyNot !== undefined) coverage.noteWhyNot(`--power-loss cannot run: ${whyNot}`);
  for (const { run } of nodes) coverage.recall(run.power);
  return coverage;
}

function plainCase(id: string, title: string, verdict: CheckVerdict, kept: readonly string[] = []): CaseResult {
  return { id, title, verdict, failed: [], kept, violated: [], schedule: [], hint: '' };
}

/** What follows from a failure is not reported as another one, and is no pass either. */
const leftOutBy = ({ schedule, run }: Node<Run>, does: string): CheckVerdict => ({
  verdict: 'not applicable',
  why: `left out: the failure of ${run.broken[0]} with ${scheduleText(schedule)} ${does}`,
  followsFrom: run.broken[0] ?? '',
});

/** A replay asks only about the cases that its saved failures name. */
function ruleCasesOf({ failures }: TreeResult<Run>, searched: Searched): readonly CaseResult[] {
  const { plan, nodes } = searched;
  const asked = plan.only?.flatMap(({ breaks }) => breaks.filter((id) => plan.cases.includes(id))) ?? plan.cases;
  const ids = [...new Set([...asked, ...failures.map(({ label }) => label)])];
  const rankOf = (id: string) => RULES.indexOf(parseCaseId(id).rule);
  const rulesAlsoBroken = new Set(nodes.flatMap(({ run }) => run.alsoBroken.map((id) => parseCaseId(id).rule)));
  return ids
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((id) => {
      const failure = failures.find(({ label }) => label === id);
      if (failure !== undefined) return failedCase(failure, plan.target, nodes);
      const { rule } = parseCaseId(id);
      const verdict = verdictWithoutFailure(id, searched);
      return plainCase(
        id,
        RULE[rule].statement,
        verdict,
        verdict.verdict === 'passed' && !rulesAlsoBroken.has(rule) ? [rule] : [],
      );
    });
}

function verdictWithoutFailure(id: string, { plan, nodes, missed, gaps, blocker }: Searched): CheckVerdict {
  const { name } = parseCaseId(id);
  const breaking = nodes.find(({ run }) => run.alsoBroken.includes(id));
  if (breaking !== undefined) return leftOutBy(breaking, 'breaks this rule too');
  if (blocker !== undefined) return blocker;
  const neverCalled = missed.find((miss) => miss.id === `/effects/${name}`);
  if (neverCalled !== undefined) return { verdict: 'not applicable', why: neverCalled.text };
  const gap = gaps.find(({ effect, isDecisive }) => isDecisive && effect === name);
  if (gap !== undefined) return notJudged(gap.text);
  return (plan.only === null ? unexercised(id, nodes) : undefined) ?? { verdict: 'passed' };
}

function levelCase(
  { faults }: Level<Run>,
  verdict: CheckVerdict | undefined,
  nodes: readonly Node<Run>[],
  isReplay: boolean,
): CaseResult {
  const id = isReplay && faults > 0 ? 'replay' : (LEVEL_IDS[faults] ?? '');
  const title = `Every planned schedule with ${faults} ${faults === 1 ? 'fault' : 'faults'} is run and checked.`;
  if (verdict !== undefined && verdict.verdict !== 'passed') return plainCase(id, title, verdict);
  const failed = nodes.find(({ schedule, run }) => schedule.length <= faults && run.broken.length > 0);
  return plainCase(
    id,
    title,
    failed === undefined ? { verdict: 'passed' } : leftOutBy(failed, 'ends the search there'),
  );
}

function profileOf({ canPrepare }: EffectsPlan, isSound: boolean): ConformanceResult['profile'] {
  if (canPrepare === false) return 'mitigation';
  return canPrepare === true && isSound ? 'strict' : null;
}

/** Each warning once, with the first schedule that gave it. */
function warningsOf(nodes: readonly Node<Run>[]): readonly string[] {
  return [...new Set(nodes.flatMap(({ run }) => run.warnings))].slice(0, MAX_LISTED).map((warning) => {
    const [first, ...others] = nodes.filter(({ run }) => run.warnings.includes(warning));
    return `${warning}: with ${scheduleText(first?.schedule ?? [])}${others.length === 0 ? '' : `, and in ${others.length} more`}`;
  });
}

function idleWarningOf(nodes: readonly Node<Run>[]): readonly string[] {
  const calls = new Set(nodes.flatMap(({ run }) => run.idle ?? []));
  const names = [...calls].sort().map((call) => `"${call}"`);
  return calls.size === 0
    ? []
    : [`reads and statements that the idle program repeats got no faults: ${names.join(', ')}`];
}

function timerWarningOf(nodes: readonly Node<Run>[]): readonly string[] {
  const missed = nodes.filter((node) => isUnreached(node) && isOfWorkerTimer(node, nodes[0]?.run));
  const places = new Set(missed.map(({ schedule }) => parsePoint(schedule[0]?.at ?? '').place));
  return places.size === 0
    ? []
    : [`statements that the worker sends only in some runs got not all their faults: ${[...places].sort().join(', ')}`];
}

/** A program that was seen to work in the background has timers, so the lack of a clock then matters most. */
function limitationsOf(plan: EffectsPlan, nodes: readonly Node<Run>[]): readonly string[] {
  const hasTwoConsumers = nodes.some(({ run }) => run.hasTwoConsumers);
  const limitations = plan.limitations.filter((each) => each !== ONE_CONSUMER || !hasTwoConsumers);
  if (!nodes.some(({ run }) => run.hasBackground)) return limitations;
  return limitations.toSorted((a, b) => Number(b === TIMELESS) - Number(a === TIMELESS));
}

function searchResultOf(plan: EffectsPlan, levels: readonly Level<Run>[]): SearchResult {
  const unreached = levels.flatMap(({ nodes }) => nodes.filter(isUnreached));
  return {
    subject: plan.subject,
    isContained: plan.isContained,
    isPruned: plan.isPruned,
    isReplay: plan.only !== null,
    seed: plan.seed,
    levels: levels.map(({ faults, possible, planned, nodes }) => ({
      faults,
      possible,
      planned,
      ran: nodes.length,
      failed: nodes.filter(({ run }) => run.broken.length > 0).length,
      notJudged: nodes.filter(({ run }) => run.unjudged !== null).length,
      notReached: nodes.filter(isUnreached).length,
    })),
    unreached: unreached.slice(0, MAX_LISTED).map(({ schedule }) => scheduleText(schedule)),
  };
}

function savedFailuresOf(
  { failures }: TreeResult<Run>,
  { target, powerLoss }: EffectsPlan,
): EffectsResult['schedules'] {
  const byId = new Map(failures.map((failure) => [failureIdOf(failure, target), failure]));
  return [...byId].map(([id, { schedule, run }]) => ({
    id,
    schedule: {
      format: 'composite-finality/effects-failure',
      version: 1,
      target,
      ...(powerLoss && { options: '--power-loss' as const }),
      breaks: run.broken,
      steps: [...withJump(schedule, run.time?.jumpMs)],
    },
  }));
}
