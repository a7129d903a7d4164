/** Reads a failure file that `finality explore` wrote, with the draft that it is to be judged under. */

import { systemOfSaved } from '../../extras/own-models/drafts-with-roles/searches.ts';
import { OpenCompositeSystem } from '../../extras/own-models/drafts-with-roles/system.ts';
import { NO_DEADLOCK } from '../../extras/own-models/engine/deadlock-verdict.ts';
import { OpenSystem } from '../../extras/own-models/engine/system.ts';
import { protocolExplorable, protocolSettingSchema } from '../../extras/own-models/protocol/explorable.ts';
import { ProtocolSystem } from '../../extras/own-models/protocol/system.ts';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { problemsOf } from '../../model/json/schema-problems.ts';
import { misfitOf } from '../../sims/composite/act.ts';
import type { Explorable } from '../../sims/model-checker/explorable.ts';
import { type SavedWalk, savedWalkSchema, WALK_FORMAT } from '../../sims/model-checker/saved-walk.ts';
import type { SystemKind } from '../../sims/run/kind.ts';
import type { System } from '../../sims/system.ts';
import {
  compositeBounds,
  compositeExplorable,
  compositeSettingSchema,
} from '../../sims/systems/composite/model-checked/explorable.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';

/** Finds a draft by its name, or the one that was asked for in its place. */
export type Named = (recorded: string, kind: SystemKind['name']) => Parsed<System>;

export type ReadWalk = { readonly saved: SavedWalk; readonly system: System } & (
  | { readonly explorable: Explorable }
  | { readonly open: OpenSystem }
);

export const isWalk = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && 'format' in value && value.format === WALK_FORMAT.format;

export function readWalk(value: unknown, named: Named): Parsed<ReadWalk> {
  const read = savedWalkSchema.safeParse(value);
  if (!read.success) return { ok: false, problems: problemsOf(read.error.issues, value) };
  const saved = read.data;
  const isOpen = saved.setting.engine === 'open';
  const { composite } = saved.setting;
  const openKind = composite === undefined ? 'system' : 'open composite';
  const system = named(saved.draft, isOpen ? openKind : 'participants' in saved.setting ? 'protocol' : 'composite');
  if (!system.ok) return system;
  const builtIn = system.value instanceof OpenSystem ? [NO_DEADLOCK] : [];
  if (![...system.value.properties, ...builtIn].some(({ id }) => id === saved.property))
    return refused(
      '/property',
      `${system.value.name} has no property ${saved.property}`,
      'name the draft of this file',
    );
  if (isOpen && system.value instanceof OpenCompositeSystem) {
    const open = systemOfSaved(system.value.draft, composite);
    return open.ok ? parsed({ saved, system: system.value as System, open: open.value }) : open;
  }
  if (isOpen)
    return system.value instanceof OpenSystem
      ? parsed({ saved, system: system.value as System, open: system.value })
      : refused('/draft', `${system.value.name} is no system of one's own`, 'name the system of this file');
  const explorable = explorableOf(system.value, saved.setting);
  return explorable.ok ? parsed({ saved, system: system.value, explorable: explorable.value }) : explorable;
}

function explorableOf(system: System, setting: unknown): Parsed<Explorable> {
  if (system instanceof CompositeSystem) {
    const read = compositeSettingSchema.safeParse(setting);
    if (!read.success) return { ok: false, problems: problemsOf(read.error.issues, setting) };
    const misfit = misfitOf(read.data.act, system.draft.switches.profile);
    if (misfit !== undefined) return { ok: false, problems: [misfit] };
    const bounds = compositeBounds(read.data);
    return bounds.ok ? parsed(compositeExplorable(system.draft, read.data.act, bounds.value)) : bounds;
  }
  if (system instanceof ProtocolSystem) {
    const read = protocolSettingSchema.safeParse(setting);
    if (!read.success) return { ok: false, problems: problemsOf(read.error.issues, setting) };
    return parsed(protocolExplorable(system, read.data.participants));
  }
  return refused('/draft', `${system.name} is a draft of delegated tasks`, 'name a draft of composites, or a protocol');
}
