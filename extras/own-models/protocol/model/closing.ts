/**
 * Reads the export of a protocol's file, and returns its charts as tables, with warnings about the definition. Tables are plain data, and can be sent
 * to other threads.
 */

import type { InputProblem } from '../../../../model/input.ts';
import { OMIT_PREFIX } from '../../../../model/machine/omissions.ts';
import { surplusArgumentNotes } from '../../../../model/machine/redraws.ts';
import { type ModelNote, notesOfKind } from '../../../../model/model-note.ts';
import { type ClosedProtocol, closedProtocol } from './closed-protocol.ts';
import type { ProtocolDefinition } from './definition.ts';
import { migratedProtocol } from './migration.ts';
import { deadHandlersIn } from './names.ts';
import { EACH_PIECE, type ProtocolMutant, withoutEachPiece } from './pieces.ts';
import { whenWarnings } from './when-reads.ts';

export interface ProtocolAnswer {
  readonly protocol: ClosedProtocol;
  readonly warnings: readonly ModelNote[];
  readonly incomplete?: readonly ProtocolMutant[];
}

/** `more` has the options that follow the file's name. `omit=PIECE` makes one mutant, and `omit=each` adds all mutants as `incomplete`. */
export function protocolAnswer(
  stored: unknown,
  more: readonly string[],
): ProtocolAnswer | { readonly problems: readonly InputProblem[] } {
  const definition = migratedProtocol(stored);
  const omitted = more.find((each) => each.startsWith(OMIT_PREFIX))?.slice(OMIT_PREFIX.length);
  const isEachAsked = omitted === EACH_PIECE;
  const closed = closedProtocol(definition, isEachAsked ? undefined : omitted);
  if (!closed.ok) return closed;
  const protocol = closed.value;
  const written = definition as ProtocolDefinition;
  const warnings = [
    ...notesOfKind(
      'dead-handler',
      deadHandlersIn(written).map(({ text }) => text),
    ),
    ...notesOfKind('reads-others', whenWarnings(written)),
    ...surplusArgumentNotes(written),
  ];
  return { protocol, warnings, ...(isEachAsked && { incomplete: withoutEachPiece(definition, protocol) }) };
}
