/** Builds a system again from what a record, a saved failure or a queued job says of it. */

import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { DraftForThread, System } from '../../sims/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { systemOnTables } from '../../sims/systems/open-composite/on-tables/simulated.ts';
import { kindRecordedAs } from '../kinds/index.ts';
import { draftWithProfile } from './documents.ts';

/**
 * `draft` is the name of a built-in draft or of a file, and is read as a draft of `kind`, the kind of what was run.
 * `acts` are the transactions that it ran, and `foundIn` is the name that it had.
 */
export function systemFrom(
  draft: string,
  kind: SystemKind['name'],
  definition?: object,
  acts: readonly unknown[] = [],
  foundIn?: string,
): System {
  return kindRecordedAs(kind).recordedSystem({ kind, draft, definition, acts, foundIn });
}

/** A composite that is replayed under another draft keeps the profile with which it was recorded. */
export function withRecordedProfile(asked: System, recorded: System): System {
  if (!(asked instanceof CompositeSystem && recorded instanceof CompositeSystem)) return asked;
  return systemOnTables(draftWithProfile(asked.draft, recorded.draft.switches.profile)) as System;
}

/** What a trace says of the draft behind it. */
export const draftOf = ({ name, sent }: System): Exclude<DraftForThread, string> =>
  typeof sent === 'string' ? { name } : sent;
