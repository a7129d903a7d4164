/** Builds a system again from what a record, a saved failure or a queued job says of it. */

import { OpenCompositeSystem } from '../../extras/own-models/drafts-with-roles/system.ts';
import type { SagaPlan } from '../../extras/sagas/model/plan.ts';
import type { SystemKind } from '../../sims/run/kind.ts';
import type { SentDraft, System } from '../../sims/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import type { Delegation } from '../../sims/systems/delegation/delegation.ts';
import { ownSystemFrom } from '../extras/own-models/own-system.ts';
import { sagaSystemFrom } from '../extras/sagas/saga.ts';
import { delegationSystemFrom } from './delegated-task.ts';
import { draftFrom, draftUnder } from './documents.ts';
import { isDraftFile } from './drafts/draft-file.ts';
import { kindOfDraft } from './input-kind.ts';

/**
 * `draft` is the name of a built-in draft or of a file. A file does not tell its kind, so `recorded` is the kind of
 * what was run, `acts` are the transactions that it ran, and `foundIn` is the name that it had.
 */
export function systemFrom(
  draft: string,
  recorded?: SystemKind['name'],
  definition?: object,
  acts: readonly unknown[] = [],
  foundIn?: string,
): System {
  if (recorded === 'protocol' || recorded === 'system')
    return ownSystemFrom(draft, definition, foundIn) as unknown as System;
  if (recorded === 'open composite') return new OpenCompositeSystem(draftFrom(draft, definition, true)) as System;
  switch (isDraftFile(draft) ? recorded : kindOfDraft(draft)) {
    case 'delegated task':
      return delegationSystemFrom(draft, acts as readonly Delegation[], definition) as System;
    case 'saga':
      return sagaSystemFrom(draft, acts as readonly SagaPlan[], definition) as System;
    default:
      return new CompositeSystem(draftFrom(draft, definition)) as System;
  }
}

/** A composite that is replayed under another draft keeps the profile with which it was recorded. */
export function systemUnder(asked: System, recorded: System): System {
  if (!(asked instanceof CompositeSystem && recorded instanceof CompositeSystem)) return asked;
  return new CompositeSystem(draftUnder(asked.draft, recorded.draft.switches.profile)) as System;
}

/** What a trace says of the draft behind it. */
export const draftOf = ({ name, sent }: System): Exclude<SentDraft, string> =>
  typeof sent === 'string' ? { name } : sent;
