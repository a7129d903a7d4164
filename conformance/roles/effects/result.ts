/** A search as an ordinary conformance result: a case for each rule and effect, and one for each depth that was asked for. */
import { createHash } from 'node:crypto';
import type { CaseResult, ConformanceResult } from '../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import { clausesOf } from '../../runner/clause-results.ts';
import { scheduleText } from '../../search/faults.ts';
import { isRace, isReached, type Node } from '../../search/tree.ts';
import type { Level, TreeFailure, TreeResult } from '../../search/tree-search.ts';
import { besideNearest } from './advice/nearest.ts';
import { followsFrom } from './advice/reasons.ts';
import { withJump } from './clock/jumps.ts';
import { type Miss, missedIn } from './file/lookups.ts';
import { type EffectsPlan, ROLE, type SavedFailure } from './plan.ts';
import { labelOf, RULE, RULES, type Rule } from './rules/index.ts';
import { TIMELESS } from './scope.ts';
import type { Run } from './subjects/run.ts';
import { markOf, scheduleOf, tellingIn, timelineOf } from './verdict/story.ts';

export interface EffectsResult {
  readonly result: ConformanceResult;
  /** The failures, each as the content of its file. */
  readonly schedules: readonly { readonly id: string; readonly schedule: SavedFailure }[];
}

/** Why the search ended before its plan. After a time budget, what was played counts as all that was asked for. */
export type Stop = { readonly why: string; readonly isBudget: boolean } | null;

const LEVELS = ['no-faults', 'single-faults', 'pairs', 'triples'];
const PASSED: CheckVerdict = { verdict: 'passed' };
const MAX_LISTED = 200;

const ruleIn = (label: string): Rule => label.replace(/\..*/, '') as Rule;
const statementOf = (rule: Rule): string => RULE[rule].statement;
const notJudged = (why: string): CheckVerdict => ({ verdict: 'could not run', fault: 'limit', why });

/** What follows from a failure is not reported as another one, and is no pass either. */
const leftOut = ({ schedule, run }: Node<Run>, does: string): CheckVerdict => ({
  verdict: 'not applicable',
  why: `left out: the failure of ${run.broken[0]} with ${scheduleText(schedule)} ${does}`,
  followsFrom: run.broken[0] ?? '',
});

const plain = (id: string, title: string, verdict: CheckVerdict, kept: readonly string[] = []): CaseResult => ({
  id,
  title,
  verdict,
  failed: [],
  kept,
  violated: [],
  schedule: [],
  hint: '',
});

export function resultOf(plan: EffectsPlan, { levels, failures }: TreeResult<Run>, stop: Stop): EffectsResult {
  const nodes = levels.flatMap((level) => level.nodes);
  /** A replay plays too little to say that a name never occurs. */
  const missed = missedIn(nodes.map(({ run }) => run.names)).filter(
    ({ isDecisive }) => isDecisive || plan.only === null,
  );
  const misnamed = missed[0]?.isDecisive === true ? notJudged(missed[0].text) : undefined;
  const played = levels.map((level) => coverageOf(level, levels[0]?.nodes[0], plan, stop));
  const unclocked = nodes.find(({ run }) => run.unclocked !== undefined)?.run.unclocked;
  const timeless = unclocked === undefined ? undefined : notJudged(`played without "clock", since ${unclocked}`);
  const gap = played.slice(0, 2).find(({ verdict }) => verdict === 'could not run') ?? misnamed ?? timeless;
  const coverage = levels.map((level, index) => {
    const id = plan.only === null || level.faults === 0 ? (LEVELS[level.faults] ?? '') : 'replay';
    const title = `Every planned schedule with ${level.faults} ${level.faults === 1 ? 'fault' : 'faults'} is played and judged.`;
    const failed = nodes.find(({ schedule, run }) => schedule.length <= level.faults && run.broken.length > 0);
    const verdict = played[index] ?? PASSED;
    return plain(
      id,
      title,
      verdict === PASSED && failed !== undefined ? leftOut(failed, 'ends the search there') : verdict,
    );
  });
  const brokenRules = new Set(nodes.flatMap(({ run }) => run.alsoBroken.map(ruleIn)));
  const asked = plan.only?.flatMap(({ breaks }) => breaks.filter((label) => plan.cases.includes(label))) ?? plan.cases;
  const labels = [...new Set([...asked, ...failures.map(({ label }) => label)])];
  const judged = labels
    .toSorted((a, b) => RULES.indexOf(ruleIn(a)) - RULES.indexOf(ruleIn(b)))
    .map((label) => {
      const failure = failures.find((each) => each.label === label);
      if (failure !== undefined) return failedCase(failure, plan, nodes);
      const breaking = nodes.find(({ run }) => run.alsoBroken.includes(label));
      const verdict =
        breaking === undefined
          ? (gap ?? exercised(label, plan, nodes, missed))
          : leftOut(breaking, 'breaks this rule too');
      const isKept = verdict === PASSED && !brokenRules.has(ruleIn(label));
      return plain(label, statementOf(ruleIn(label)), verdict, isKept ? [ruleIn(label)] : []);
    });
  const rows = judged.map(({ id, title, hint }) => ({ id, title, hint, clauses: [ruleIn(id)] }));
  const unreached = nodes.filter(
    (node) => !isReached(node) && node.run.broken.length === 0 && node.run.unjudged === null,
  );
  /** A program that was seen to work in the background has timers. */
  const isHit = (text: string) => Number(text === TIMELESS && nodes.some(({ run }) => run.hasBackground));
  const result: ConformanceResult = {
    target: plan.target,
    ...(plan.isContained ? {} : { options: '--no-contain --yes-sandbox' }),
    role: ROLE,
    sink: nodes.length === 0 ? null : { name: plan.target, version: '' },
    suite: plan.suite,
    requirements: 'effects/1',
    profile:
      plan.canPrepare === false
        ? 'mitigation'
        : plan.canPrepare === true && failures.length === 0 && gap === undefined
          ? 'strict'
          : null,
    level: 'MUST',
    clauses: clausesOf(rows, judged, (id) => ({ level: 'MUST', statement: statementOf(id as Rule) })),
    cases: [
      ...judged,
      ...coverage,
      ...(timeless === undefined ? [] : [plain('clock', 'Time passes for every process.', timeless)]),
    ],
    coverage: { paths: [0, 0], states: [0, 0], transitions: [0, 0] },
    random: null,
    oddities: [...missed.map(({ text }) => text), ...warningsOf(nodes)],
    unseen: [
      ...(stop?.isBudget === true ? [`the schedules that did not run: ${stop.why}`] : []),
      ...plan.limitations.toSorted((a, b) => isHit(b) - isHit(a)),
    ],
    search: {
      subject: plan.subject,
      isContained: plan.isContained,
      isPruned: plan.isPruned,
      isReplay: plan.only !== null,
      seed: plan.seed,
      levels: levels.map(({ faults, possible, planned, nodes: own }) => ({
        faults,
        possible,
        planned,
        ran: own.length,
        failed: own.filter(({ run }) => run.broken.length > 0).length,
        notJudged: own.filter(({ run }) => run.unjudged !== null).length,
        notReached: own.filter((node) => unreached.includes(node)).length,
      })),
      unreached: unreached.slice(0, MAX_LISTED).map(({ schedule }) => scheduleText(schedule)),
    },
  };
  const saved = new Map(failures.map((failure) => [idOf(failure, plan), failure]));
  return {
    result,
    schedules: [...saved].map(([id, { schedule, run }]) => ({
      id,
      schedule: {
        format: 'composite-finality/effects-failure',
        version: 1,
        target: plan.target,
        breaks: run.broken,
        steps: [...withJump(schedule, run.time?.jumpMs)],
      },
    })),
  };
}

function coverageOf(
  { faults, planned, possible, nodes }: Level<Run>,
  root: Node<Run> | undefined,
  plan: EffectsPlan,
  stop: Stop,
): CheckVerdict {
  const unjudged = nodes.find(({ run }) => run.unjudged !== null);
  if (unjudged !== undefined) {
    const { run, schedule } = unjudged;
    /** A program that cannot be run at all is unusable; everything else is only not judged. */
    const fault = run.blame === 'harness' || (run.blame === 'target' && faults === 0) ? run.blame : 'limit';
    return {
      verdict: 'could not run',
      fault,
      why: faults === 0 ? `${run.unjudged}` : `${run.unjudged} (${scheduleText(schedule)})`,
    };
  }
  const isFirst = faults < 2 || plan.only !== null;
  if (nodes.length < planned && (isFirst || stop?.isBudget !== true || nodes.length === 0))
    return notJudged(
      `${nodes.length} of ${planned} schedules were played: ${stop?.why ?? 'the others are in no shard'}`,
    );
  const missed = nodes.find((node) => !isReached(node) && node.run.broken.length === 0);
  if (isFirst && missed !== undefined)
    return notJudged(
      `the program never made the call of ${scheduleText(missed.schedule)}: it has changed, or differs from run to run`,
    );
  if (possible > 0) return PASSED;
  if (faults > 1) return { verdict: 'not applicable', why: 'no schedule with fewer faults could be extended' };
  const isSound = root?.run.broken.length === 0 && root.run.unjudged === null;
  return notJudged(
    isSound
      ? 'the file leaves out every fault that could strike, or --only does'
      : 'no fault is tried until the program succeeds without faults',
  );
}

function exercised(
  label: string,
  { only, canPrepare }: EffectsPlan,
  nodes: readonly Node<Run>[],
  missed: readonly Miss[],
): CheckVerdict {
  const needs = only !== null ? undefined : RULE[ruleIn(label)].needs;
  const effect = label.slice(label.indexOf('.') + 1);
  const unused = missed.find(({ id }) => id === `/effects/${effect}`);
  if (unused !== undefined) return { verdict: 'not applicable', why: unused.text };
  /** With actions, the case is named after the effect that two of them decide. */
  const isOfActions = ruleIn(label) === 'EFFECT-EXCLUSIVE' && canPrepare === null;
  const isTried = nodes.some(({ schedule }) =>
    schedule.some(({ at, fault }) => (isOfActions || at.split(/[./]/)[0] === effect) && needs?.includes(fault)),
  );
  return needs === undefined || isTried
    ? PASSED
    : { verdict: 'not applicable', why: `no request could get the fault ${needs.join(' or ')}` };
}

/** Two rules that one schedule breaks share its file. */
function idOf({ schedule, run }: Node<Run>, { target }: EffectsPlan): string {
  const digest = createHash('sha256')
    .update(JSON.stringify([target, schedule]))
    .digest('hex');
  return `${ruleIn(run.broken[0] ?? ROLE)}-${digest.slice(0, 10)}`;
}

const harmOf = (label: string, { run }: Node<Run>) => run.harms.find((each) => labelOf(each) === label);

/** Without the schedules whose reason follows from that of another one, which is no longer. */
export function withoutConsequences(label: string, nodes: readonly Node<Run>[]): readonly Node<Run>[] {
  const failing = nodes.flatMap((node) => {
    const reason = harmOf(label, node)?.reason;
    return reason === undefined ? [] : [{ node, reason }];
  });
  return failing
    .filter(({ node, reason }) =>
      failing.every((other) => other.node.schedule.length > node.schedule.length || !followsFrom(reason, other.reason)),
    )
    .map(({ node }) => node);
}

function failedCase(failure: TreeFailure<Run>, plan: EffectsPlan, nodes: readonly Node<Run>[]): CaseResult {
  const { label, run, schedule, count, reproduced } = failure;
  const { harm = '', cause = '', fix = '', effect = null, order, reason } = harmOf(label, failure) ?? {};
  const mark = effect === null ? null : markOf(effect, order);
  const rule = ruleIn(label);
  /** The cause goes through the steps, or all turns on what came before one kill and after it. */
  const isRetold =
    reason?.facts.seen !== undefined || (schedule.length === 1 && run.story.some(({ kind }) => kind === 'crash'));
  const passes = besideNearest(failure, nodes);
  /** What a plain repeat doubles, a free race doubles too, in a way that luck decides. */
  const isImplied = (node: Node<Run>): boolean => reason?.code === 'twice/repeated' && node.schedule.some(isRace);
  const others = withoutConsequences(label, nodes)
    .filter((node) => !isImplied(node))
    .flatMap((node) =>
      node.run.harms
        .filter((each) => labelOf(each) === label)
        .map((each) => ({ cause: each.cause, fix: each.fix, faults: scheduleText(node.schedule) })),
    )
    .filter(
      (each, index, all) => ![fix, ''].includes(each.fix) && all.findIndex((other) => other.fix === each.fix) === index,
    );
  return {
    ...plain(label, statementOf(rule), { verdict: 'failed' }),
    failed: [{ clause: rule, saw: `${harm}: ${cause}` }],
    schedule: scheduleOf(run.story, mark),
    hint: fix,
    ...(reason === undefined ? {} : { reasons: [{ rule, ...reason, events: tellingIn(run.story, isRetold) }] }),
    timeline: timelineOf(run.story, mark),
    finding: {
      id: idOf(failure, plan),
      harm,
      cause,
      faults: scheduleText(schedule),
      ...(passes !== undefined && { passes }),
      schedules: count,
      reproduced,
      others,
    },
  };
}

function warningsOf(nodes: readonly Node<Run>[]): readonly string[] {
  return [...new Set(nodes.flatMap(({ run }) => run.warnings))].slice(0, MAX_LISTED).map((warning) => {
    const [first, ...others] = nodes.filter(({ run }) => run.warnings.includes(warning));
    return `${warning}: with ${scheduleText(first?.schedule ?? [])}${others.length === 0 ? '' : `, and in ${others.length} more`}`;
  });
}
