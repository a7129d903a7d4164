/** A proof names the written transitions that it has never taken. */

import type { Provable } from '../../sims/prover/proving.ts';
import { TakenTransitions } from '../authors/claims/taken-transitions.ts';
import { FILE_DETAILS } from '../inputs/drafts/file-details.ts';

/** The tables of a draft do not show a transition whose guard is never true, but the outline of its file does. */
export function namingUntaken(provable: Provable, draft: object): Provable {
  const outlines = Object.entries(FILE_DETAILS.get(draft)?.outlines ?? {});
  const isNamedByTables = (rows: readonly string[]): boolean => provable.unreached !== undefined && rows.length > 0;
  const written = outlines.flatMap(([machine, outline]) =>
    outline.filter(({ rows }) => rows !== undefined && !isNamedByTables(rows)).map((each) => ({ ...each, machine })),
  );
  const unreached: Provable['unreached'] = (tables) => {
    const taken = new TakenTransitions(written);
    for (const each of tables) taken.note(each);
    return [...(provable.unreached?.(tables) ?? []), ...taken.names];
  };
  return { ...provable, unreached };
}
