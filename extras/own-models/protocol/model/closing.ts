/**
 * Reads the export of a protocol's file, and returns its charts as tables, with warnings about the definition. Tables are plain data, and can be sent
 * to other threads.
 */

import type { InputProblem } from '../../../../model/input.ts';
import { OMIT } from '../../../../model/machine/omissions.ts';
import { surplusNotes } from '../../../../model/machine/redraws.ts';
import { type ModelNote, notesNamed } from '../../../../model/model-note.ts';
import { type ClosedProtocol, closedProtocol } from './closed-protocol.ts';
import type { ProtocolDefinition } from './definition.ts';
import { migratedProtocol } from './migration.ts';
import { deadHandlersIn } from './names.ts';
import { EACH_PIECE, type Incomplete, withoutEachPiece } from './pieces.ts';
import { whenWarnings } from './when-reads.ts';

export interface ProtocolAnswer {
  readonly protocol: ClosedProtocol;
  readonly warnings: readonly ModelNote[];
  readonly incomplete?: readonly Incomplete[];
}

/** `more` has the options that follow the file's name. `omit=PIECE` makes one mutant, and `omit=each` adds all mutants as `incomplete`. */
export function protocolAnswer(
  stored: unknown,
  more: readonly string[],
): ProtocolAnswer | { readonly problems: readonly InputProblem[] } {
  const definition = migratedProtocol(stored);
  const omitted = more.find((each) => each.startsWith(OMIT))?.slice(OMIT.length);
  const isEachAsked = omitted === EACH_PIECE;
  const closed = closedProtocol(definition, isEachAsked ? undefined : omitted);
  if (!closed.ok) return closed;
  const protocol = closed.value;
  const written = definition as ProtocolDefinition;
  const warnings = [
    ...notesNamed(
      'dead-handler',
      deadHandlersIn(written).map(({ text }) => text),
    ),
    ...notesNamed('reads-others', whenWarnings(written)),
    ...surplusNotes(written),
  ];
  return { protocol, warnings, ...(isEachAsked && { incomplete: withoutEachPiece(definition, protocol) }) };
}
