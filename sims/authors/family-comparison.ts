/** Compares two drafts of the gate, or two of sagas, in every property that a search can judge. */
import { REFERENCE_SWITCHES } from '../../model/composite/switches.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import { judgementFor } from '../../properties/property.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import { Rows } from '../explorer/rows.ts';
import type { Scene } from '../systems/composite/explored/scene.ts';
import type { JobRunner } from '../workers/jobs.ts';
import {
  type ComparisonOptions,
  changeOf,
  type Pair,
  schedulesOf,
  tellingSchedule,
  verdictOf,
} from './compared-scenes.ts';
import { assemblyOf, type FamilySetting, judgedIn, namesIn } from './family-scenes.ts';

/** Undefined if the comparison was stopped. */
export async function compareFamilyDrafts(
  runner: JobRunner,
  drafts: Pair<FamilyDraft>,
  settings: readonly FamilySetting[],
  { mostStates, stop, progress }: Pick<ComparisonOptions, 'mostStates' | 'stop' | 'progress'>,
): Promise<ComparisonResult | undefined> {
  let done = 0;
  const explored = async (draft: FamilyDraft, setting: FamilySetting): Promise<Scene> => {
    const scene = await runner.do({ kind: 'family scene', draft, setting, mostStates });
    progress(++done, settings.length * 2);
    return scene;
  };
  const scenes = await Promise.all(
    settings.map((setting) => Promise.all([explored(drafts[0], setting), explored(drafts[1], setting)])),
  );
  if (stop()) return undefined;
  const judged = [...new Set(settings.flatMap(judgedIn))];
  const properties = judged.map((property) => {
    const own = scenes.filter((_, index) => judgedIn(settings[index] as FamilySetting).includes(property));
    const of = (side: 0 | 1) =>
      verdictOf(
        property.id,
        true,
        own.map((pair) => pair[side]),
      );
    return { property: property.id, verdicts: [of(0), of(1)] as const, change: changeOf(of(0), of(1)) };
  });
  return {
    drafts: [drafts[0].name, drafts[1].name],
    children: 0,
    settings: scenes.map(([first, second], index) => ({
      name: (settings[index] as FamilySetting).name,
      states: [first.states, second.states],
      upTo: [first.upTo, second.upTo],
    })),
    properties,
    schedules: schedulesOf(scenes, properties, (fallen, falls, index) => {
      const setting = settings[index] as FamilySetting;
      return tellingSchedule(fallen, falls, {
        setting: setting.name,
        other: new Rows(assemblyOf(drafts[falls === 0 ? 1 : 0], setting)),
        nameOf: namesIn(setting),
        judged: { properties: judged, judgement: judgementFor(REFERENCE_SWITCHES) },
      });
    }),
  };
}
