/**
 * Compares two drafts in every property and every setting. For each difference it finds the shortest schedule, and
 * plays it on the other draft as far as possible.
 */

import { changedTransitions, idleText } from '../../model/composite/changed-transitions.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { MACHINES, machineOf } from '../../model/composite/machines.ts';
import { REFERENCE_SWITCHES } from '../../model/composite/switches.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import { MachineTable } from '../../model/machine/table.ts';
import { judgementFor } from '../../properties/property.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import { fairnessOf } from '../systems/composite/fairness.ts';
import { CALM } from '../systems/composite/model-checked/bounds.ts';
import { boundsOfSetting, plainAct } from '../systems/composite/model-checked/scene.ts';
import { settingsFor } from '../systems/composite/model-checked/settings.ts';
import { CUT_OFF } from '../systems/composite/model-checked/small-closure.ts';
import { scenariosWithin } from '../systems/composite/proved/scenarios.ts';
import { CompositeSystem, sent } from '../systems/composite/system.ts';
import type { JobRunner } from '../workers/jobs.ts';
import { compareRuns } from './compared-runs.ts';
import {
  type Compared,
  type ComparisonOptions,
  compareScenes,
  type NamedSetting,
  type Pair,
  searchBoth,
} from './compared-scenes.ts';
import { compareOpenDrafts } from './open-comparison.ts';
import { judgedIn } from './scenes.ts';

const WITHOUT_ANSWERS: NamedSetting = {
  name: 'Theorem 2, with a child that cannot reach the log',
  judgedBy: 'closure',
  act: plainAct(CUT_OFF.children),
  bounds: { ...CALM, ...CUT_OFF.bounds },
};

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
  options: ComparisonOptions,
): Promise<ComparisonResult | undefined> {
  const { children, allowed } = options;
  const drafts = [closed(a), closed(b)] as const;
  const changes = changedTransitions(b, a);
  const settings: readonly NamedSetting[] = [
    ...settingsFor(drafts, allowed).map((setting) => ({
      name: setting.name,
      judgedBy: 'steps' as const,
      act: plainAct(Math.max(children, setting.children ?? 1)),
      bounds: boundsOfSetting(setting),
    })),
    {
      name: 'Theorem 2, at two children',
      judgedBy: 'closure',
      act: plainAct(2),
      /** A stop breaks assumption A4. */
      bounds: allowed === undefined ? { ...CALM, coordinatorCrashes: 1 } : { ...allowed, stops: 0 },
    },
    ...(allowed === undefined && drafts.some((draft) => fairnessOf(draft).owesNoAnswer) ? [WITHOUT_ANSWERS] : []),
  ];
  const [runs, scenes] = await Promise.all([
    compareRuns(runner, drafts, plainAct(children), options.stop, allowed && scenariosWithin(allowed)),
    searchBoth(runner, [sent(drafts[0]), sent(drafts[1])], settings, { ...options, changes }),
  ]);
  if (scenes === undefined || runs === undefined) return undefined;
  if (changes.length > 0 && !scenes.some(([, second]) => second.cameUp)) options.idle?.(idleText(b, a, changes));
  const searched = compareScenes([new CompositeSystem(drafts[0]), new CompositeSystem(drafts[1])], settings, scenes);
  return {
    ...searched,
    children,
    properties: [...searched.properties, ...runs.properties],
    schedules: [...searched.schedules, ...runs.schedules],
  };
}

/** Two drafts of the gate, or two of sagas, in every property that a search can judge. Undefined if it was stopped. */
export async function compareFamilyDrafts(
  runner: JobRunner,
  drafts: Pair<FamilyDraft>,
  settings: readonly NamedSetting[],
  options: ComparisonOptions,
): Promise<ComparisonResult | undefined> {
  const scenes = await searchBoth(runner, drafts, settings, options);
  const properties = [...new Set(settings.flatMap(judgedIn))];
  const judgement = judgementFor(REFERENCE_SWITCHES);
  const side = (draft: FamilyDraft): Compared => ({ draft, properties, judgement, isRequired: () => true });
  return scenes && { ...compareScenes([side(drafts[0]), side(drafts[1])], settings, scenes), children: 0 };
}
