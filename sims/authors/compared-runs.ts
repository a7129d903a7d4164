/**
 * Compares two drafts in properties that only a clock or the end of a run can show. Both drafts get the same seeded
 * runs; a violation in only one of them is shrunk and then played on the other.
 */

import type { Draft } from '../../model/composite/draft.ts';
import type { Observation } from '../../model/observation.ts';
import { traceWords } from '../../properties/event-words.ts';
import type { PropertyId } from '../../properties/property.ts';
import { PROPERTIES, property } from '../../properties/registry.ts';
import { arrowOf, registrySteps } from '../../properties/registry-steps.ts';
import type {
  ComparedProperty,
  ComparedVerdict,
  ScheduleStep,
  TellingSchedule,
} from '../../properties/results/result.ts';
import { sentence } from '../../properties/sentences.ts';
import type { Act } from '../composite/act.ts';
import { MAIN_SCENARIOS } from '../composite/scenario.ts';
import type { BlockResult } from '../run/campaign.ts';
import { cutAt, type Run, runTape } from '../run/run.ts';
import { runTimeline } from '../run/run-timeline.ts';
import { failingOf, runsUntil, shortestOf } from '../run/search.ts';
import { isRequired } from '../systems/composite/required.ts';
import { type CompositePlan, CompositeSystem } from '../systems/composite/system.ts';
import type { JobRunner } from '../workers/jobs.ts';

/** Properties that a search without time cannot judge. */
const BY_RUNS = ['CLOSE', 'TB'] as const satisfies readonly PropertyId[];
/** Runs per draft. */
const RUNS = 4_000;
const ENOUGH = 4;

export interface ComparedRuns {
  readonly properties: readonly ComparedProperty[];
  readonly schedules: readonly TellingSchedule[];
}

type Pair<T> = readonly [T, T];

/** Undefined if the comparison was stopped. */
export async function compareRuns(
  runner: JobRunner,
  drafts: Pair<Draft>,
  act: Act,
  stop: () => boolean,
  scenarios: CompositePlan['scenarios'] = MAIN_SCENARIOS,
): Promise<ComparedRuns | undefined> {
  const plan: CompositePlan = { act, scenarios, seed: '1' };
  const run = (draft: Draft) =>
    runsUntil(runner, new CompositeSystem(draft), plan, BY_RUNS, RUNS, { enough: ENOUGH, stop });
  const seen = await Promise.all([run(drafts[0]), run(drafts[1])]);
  if (stop()) return undefined;
  const properties: ComparedProperty[] = [];
  const schedules: TellingSchedule[] = [];
  for (const id of BY_RUNS) {
    const verdicts = [verdictOf(id, drafts[0], seen[0]), verdictOf(id, drafts[1], seen[1])] as const;
    const telling = await tellingOf(runner, id, drafts, plan, seen);
    if (telling === undefined) {
      const isViolated = verdicts.some(({ verdict }) => verdict === 'violated');
      /**
       * If one draft's runs missed the violation, but it also fails the schedule found for the other, it fails in both.
       */
      const same = isViolated
        ? verdicts.map((each) => ({ ...each, verdict: 'violated' as const, runs: null }))
        : verdicts;
      properties.push({ property: id, verdicts: [same[0] ?? verdicts[0], same[1] ?? verdicts[1]], change: 'same' });
      continue;
    }
    const { falls, steps, schedule } = telling;
    const [first, second] = verdicts;
    properties.push({
      property: id,
      verdicts: falls === 0 ? [{ ...first, steps }, second] : [first, { ...second, steps }],
      change: falls === 0 ? 'repaired' : 'broken',
    });
    schedules.push(schedule);
  }
  return { properties, schedules };
}

function verdictOf(id: PropertyId, draft: Draft, seen: BlockResult): ComparedVerdict {
  const about = { claimed: isRequired(property(id), draft), steps: null, upTo: null };
  if (failingOf(seen, id).length > 0) return { ...about, verdict: 'violated', runs: null };
  const exercised = seen.exercised[PROPERTIES.findIndex((each) => each.id === id)] ?? 0;
  return { ...about, verdict: exercised > 0 ? 'held' : 'not exercised', runs: seen.runs };
}

/** For a violation in only one draft: the shortest schedule found. Undefined if there is none. */
async function tellingOf(
  runner: JobRunner,
  id: PropertyId,
  drafts: Pair<Draft>,
  plan: CompositePlan,
  seen: Pair<BlockResult>,
) {
  const failing = seen.map((each) => failingOf(each, id).slice(0, ENOUGH)) as unknown as Pair<BlockResult['failing']>;
  if (failing[0].length > 0 === failing[1].length > 0) return undefined;
  const falls = failing[0].length > 0 ? 0 : 1;
  const found = await shortestOf(runner, new CompositeSystem(drafts[falls]), plan, failing[falls]);
  if (found === undefined) return undefined;
  const { act, scenario, tape } = found.failure;
  const played = (draft: Draft) => runTape(new CompositeSystem(draft), act, scenario, tape);
  const [here, there] = [played(drafts[falls]), played(drafts[falls === 0 ? 1 : 0])];
  const violation = here.violations.find((each) => each.property === id);
  if (violation === undefined || there.violations.some((each) => each.property === id)) return undefined;
  const timeline = runTimeline(new CompositeSystem(drafts[falls]), here, violation);
  const schedule = { ...scheduleOf(id, falls, here, cutAt(here, violation), there), timeline };
  return { falls, steps: found.summary.steps, schedule } as const;
}

/** The last line is the observation that completes the violation, even if it does not count as a step. */
function scheduleOf(id: PropertyId, falls: 0 | 1, here: Run, cut: readonly Observation[], there: Run): TellingSchedule {
  const { rule, clauses } = property(id);
  const schedule = told(cut, [...new Set([...registrySteps(cut), cut.length - 1])]);
  const other = told(there.trace, registrySteps(there.trace)).map(({ text }) => text);
  const parts = schedule.findIndex(({ text }, index) => other[index] !== text);
  const common = parts < 0 ? schedule.length : parts;
  const setting = `seeded runs, ${here.scenario.name}`;
  return { property: id, rule, clauses, falls, setting, schedule, parting: { common, instead: other.slice(common) } };
}

/** A repeated step is shown once, because a composite that never closes is driven until the run ends. */
function told(trace: readonly Observation[], indexes: readonly number[]): readonly ScheduleStep[] {
  const steps = indexes.flatMap((index) => trace[index] ?? []);
  const words = traceWords(trace);
  const texts = steps.map((each, place) => sentence(each, false, words[indexes[place] as number]));
  return steps.flatMap((step, index) => {
    if (texts[index - 1] === texts[index]) return [];
    const next = texts.findIndex((text, later) => later > index && text !== texts[index]);
    const times = (next < 0 ? texts.length : next) - index;
    return [{ text: `${texts[index]}${times > 1 ? `, ${times} times` : ''}`, ...arrowOf(step) }];
  });
}
