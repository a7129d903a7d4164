/**
 * Reads a path of steps that the model checker or `finality explore` has saved as a failure. It also builds the system on which the path is replayed
 * (`PathReplayModel`). The file does not state its kind of model, so that is told from the fields of its `setting`.
 */

import { type Parsed, parsed, refused } from '../../model/input.ts';
import { problemsOfZodIssues } from '../../model/json/schema-problems.ts';
import { SAVED_PATH_FORMAT, type SavedPath, savedPathSchema } from '../../sims/model-checker/explorer/saved-path.ts';
import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { System } from '../../sims/system.ts';
import { kindRecordedAs } from '../kinds/index.ts';
import { isOfGenericEngine, type PathReplayModel } from '../kinds/searches.ts';

/** Finds a draft by its name, or the one that was asked for in its place. */
export type SystemFinder = (recorded: string, kind: SystemKind['name']) => Parsed<System>;

export type SavedPathWithModel = { readonly saved: SavedPath; readonly system: System } & PathReplayModel;

export const isSavedPathFile = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && 'format' in value && value.format === SAVED_PATH_FORMAT.format;

function kindOfWalk(saved: SavedPath): SystemKind['name'] {
  if (isOfGenericEngine(saved)) return saved.setting.composite === undefined ? 'system' : 'open composite';
  if ('delegation' in saved.setting) return 'delegated task';
  if ('plan' in saved.setting) return 'saga';
  return 'participants' in saved.setting ? 'protocol' : 'composite';
}

export async function readSavedPathWithModel(value: unknown, named: SystemFinder): Promise<Parsed<SavedPathWithModel>> {
  const read = savedPathSchema.safeParse(value);
  if (!read.success) return { ok: false, problems: problemsOfZodIssues(read.error.issues, value) };
  const saved = read.data;
  const name = kindOfWalk(saved);
  const system = named(saved.draft, name);
  if (!system.ok) return system;
  const kind = kindRecordedAs(name);
  const builtIn = (isOfGenericEngine(saved) && kind.builtInProperties) || [];
  if (![...system.value.properties, ...builtIn].some(({ id }) => id === saved.property))
    return refused(
      '/property',
      `${system.value.name} has no property ${saved.property}`,
      'name the draft of this file',
    );
  const { replayModelOf: walkable } = await kind.searches();
  const played = await walkable(saved, system.value);
  return played.ok ? parsed({ saved, system: system.value, ...played.value }) : played;
}
