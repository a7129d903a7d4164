/**
 * Compares two drafts in every property and every setting. For each difference it finds the shortest schedule, and
 * plays it on the other draft as far as possible.
 */
import { changedTransitions, idleText } from '../../model/composite/changed-transitions.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { MACHINES, machineOf } from '../../model/composite/machines.ts';
import { MachineTable } from '../../model/machine/table.ts';
import { judgementFor, type PropertyId } from '../../properties/property.ts';
import { PROPERTIES, property } from '../../properties/registry.ts';
import type { ComparisonResult, TellingSchedule } from '../../properties/results/result.ts';
import { Rows } from '../explorer/rows.ts';
import { childAt } from '../systems/composite/act.ts';
import { compositeAssembly } from '../systems/composite/explored/assembly.ts';
import { CALM, type CompositeBounds } from '../systems/composite/explored/bounds.ts';
import { isJudgedByStep } from '../systems/composite/explored/observer.ts';
import { boundsOfSetting, type Fallen, plainAct, type Scene } from '../systems/composite/explored/scene.ts';
import { SETTINGS } from '../systems/composite/explored/settings.ts';
import { isRequired } from '../systems/composite/required.ts';
import { sent } from '../systems/composite/system.ts';
import type { JobRunner } from '../workers/jobs.ts';
import { type ComparedRuns, compareRuns } from './compared-runs.ts';
import {
  type ComparisonOptions,
  changeOf,
  type Pair,
  schedulesOf,
  tellingSchedule,
  verdictOf,
} from './compared-scenes.ts';
import { compareOpenDrafts } from './open-comparison.ts';

interface Setup {
  readonly name: string;
  readonly children: number;
  readonly judgedBy: 'steps' | 'Theorem 2';
  readonly bounds: CompositeBounds;
}

/** A draft with its machines as tables, so that they are computed only once for all settings. */
function closed(draft: Draft): Draft {
  const machines = Object.fromEntries(
    MACHINES.map((kind) => [kind, new MachineTable(machineOf(draft, kind)).closed()] as const),
  );
  return { ...draft, written: { from: draft.name, rules: [], ...draft.written, machines } };
}

/** Undefined if the comparison was stopped. */
export async function compareDrafts(
  runner: JobRunner,
  drafts: Pair<Draft>,
  options: ComparisonOptions,
): Promise<ComparisonResult | undefined> {
  if (drafts.some(({ written }) => written?.isOpen === true)) return compareOpenDrafts(drafts, options, false);
  const tuned = await compareTuned(runner, drafts, options);
  if (tuned === undefined || drafts.every(({ open }) => open === undefined)) return tuned;
  const own = await compareOpenDrafts(drafts, options, true);
  return (
    own && {
      ...tuned,
      settings: [...tuned.settings, ...own.settings],
      properties: [...tuned.properties, ...own.properties],
      schedules: [...tuned.schedules, ...own.schedules],
    }
  );
}

async function compareTuned(
  runner: JobRunner,
  [a, b]: Pair<Draft>,
  { children, mostStates, stop, progress, idle }: ComparisonOptions,
): Promise<ComparisonResult | undefined> {
  const drafts = [closed(a), closed(b)] as const;
  const changes = changedTransitions(b, a);
  const setups: readonly Setup[] = [
    ...SETTINGS.filter(({ when }) => when === undefined || drafts.some(when)).map((setting) => ({
      name: setting.name,
      children: Math.max(children, setting.children ?? 1),
      judgedBy: 'steps' as const,
      bounds: boundsOfSetting(setting),
    })),
    {
      name: 'Theorem 2, at two children',
      children: 2,
      judgedBy: 'Theorem 2',
      bounds: { ...CALM, coordinatorCrashes: 1 },
    },
  ];
  let done = 0;
  const explored = async (draft: Draft, setup: Setup): Promise<Scene | undefined> => {
    if (stop()) return undefined;
    const { name: _, ...job } = setup;
    const scene = await runner.do({ kind: 'scene', draft: sent(draft), ...job, mostStates, changes });
    progress(++done, setups.length * 2 + 1);
    return scene;
  };
  const inRuns = async (): Promise<ComparedRuns | undefined> => {
    const runs = await compareRuns(runner, drafts, plainAct(children), stop);
    progress(++done, setups.length * 2 + 1);
    return runs;
  };
  const [runs, ...scenes] = await Promise.all([
    inRuns(),
    ...setups.map(async (setup) => {
      const [first, second] = await Promise.all(drafts.map((draft) => explored(draft, setup)));
      return first === undefined || second === undefined ? undefined : ([first, second] as const);
    }),
  ]);
  const seen = scenes.filter((pair) => pair !== undefined);
  if (seen.length < scenes.length || runs === undefined) return undefined;
  if (changes.length > 0 && !seen.some(([, second]) => second.cameUp)) idle?.(idleText(b, a, changes));
  return compared(drafts, children, setups, seen, runs);
}

function compared(
  drafts: Pair<Draft>,
  children: number,
  setups: readonly Setup[],
  scenes: readonly Pair<Scene>[],
  runs: ComparedRuns,
): ComparisonResult {
  const judged = PROPERTIES.filter((each) => isJudgedByStep(each) || each.id === 'T2');
  /** One search judges Theorem 2, and the others judge every other property. */
  const indexes = (id: PropertyId) =>
    [...setups.keys()].filter((index) => (setups[index]?.judgedBy === 'Theorem 2') === (id === 'T2'));
  const scenesOf = (id: PropertyId, side: 0 | 1) => indexes(id).flatMap((index) => scenes[index]?.[side] ?? []);
  const verdicts = judged.map(({ id }) => {
    const first = verdictOf(id, isRequired(property(id), drafts[0]), scenesOf(id, 0));
    const second = verdictOf(id, isRequired(property(id), drafts[1]), scenesOf(id, 1));
    return { property: id, verdicts: [first, second] as const, change: changeOf(first, second) };
  });
  return {
    drafts: [drafts[0].name, drafts[1].name],
    children,
    settings: setups.map(({ name }, index) => {
      const [first, second] = scenes[index] as Pair<Scene>;
      return { name, states: [first.states, second.states], upTo: [first.upTo, second.upTo] };
    }),
    properties: [...verdicts, ...runs.properties],
    schedules: [
      ...schedulesOf(scenes, verdicts, (fallen, falls, index) =>
        telling(fallen, falls, drafts, setups[index] as Setup),
      ),
      ...runs.schedules,
    ],
  };
}

function telling(fallen: Fallen, falls: 0 | 1, drafts: Pair<Draft>, setup: Setup): TellingSchedule {
  const act = plainAct(setup.children);
  return tellingSchedule(fallen, falls, {
    setting: setup.name,
    other: new Rows(
      compositeAssembly(drafts[falls === 0 ? 1 : 0], act, setup.bounds, PROPERTIES.filter(isJudgedByStep)),
    ),
    nameOf: (place) => childAt(act, place),
    judged: { properties: PROPERTIES, judgement: judgementFor(drafts[falls].switches) },
  });
}
