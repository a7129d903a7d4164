/** Finds the system on which a saved path of the generic engine is replayed: a user's system, or a composite with the draft's roles. */

import { type Parsed, parsed, refused } from '../../model/input.ts';
import { replayGenericWalk } from '../../sims/generic/replayed-walk.ts';
import { GenericSystem } from '../../sims/generic/system.ts';
import type { SavedPath } from '../../sims/model-checker/explorer/saved-path.ts';
import type { System } from '../../sims/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { systemOfSaved } from '../../sims/systems/open-composite/searches.ts';
import { GenericCompositeSystem } from '../../sims/systems/open-composite/system.ts';
import type { PathReplayModel } from './searches.ts';

export function genericReplayModel(saved: SavedPath, system: System): Parsed<PathReplayModel> {
  const on = (open: GenericSystem): Parsed<PathReplayModel> =>
    parsed({ open: open as unknown as System, replayed: () => replayGenericWalk(open, saved) });
  if (system instanceof GenericSystem) return on(system);
  // A comparison also runs a built-in baseline on the generic engine.
  if (!(system instanceof GenericCompositeSystem || system instanceof CompositeSystem))
    return refused('/draft', `${system.name} is no system of one's own`, 'name the system of this file');
  const open = systemOfSaved(system.draft, saved.setting.composite);
  return open.ok ? on(open.value) : open;
}
