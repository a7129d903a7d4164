/** Makes the mutants of a user's protocol for `finality mutate`. Each lacks one piece: a transition, an output, or the `when` of an event. */
import type { Parsed } from '../../../../model/input.ts';
import { type ClosedProtocol, closedProtocol } from './closed-protocol.ts';

/** In place of a piece's name, this value asks for all mutants. */
export const EACH_PIECE = 'each';

export interface ProtocolMutant {
  /** What is left out: `participant.working.PREPARE`, or `when every participant has prepared`. */
  readonly piece: string;
  readonly protocol: ClosedProtocol;
}

/** Returns all mutants. A piece is skipped if its chart cannot be built without it. */
export function withoutEachPiece(definition: unknown, whole: ClosedProtocol): readonly ProtocolMutant[] {
  const ofCharts = whole.pieces.flatMap((piece) => {
    const made = orUndefined(() => closedProtocol(definition, piece));
    return made?.ok === true ? [{ piece, protocol: made.value }] : [];
  });
  const ofConditions = whole.events.flatMap((event, index) => {
    if (event.when === undefined) return [];
    const { when: _, ...always } = event;
    return [{ piece: `when ${event.name}`, protocol: { ...whole, events: whole.events.with(index, always) } }];
  });
  return [...ofCharts, ...ofConditions];
}

/** XState refuses a chart whose transitions lead nowhere. */
function orUndefined(make: () => Parsed<ClosedProtocol>): Parsed<ClosedProtocol> | undefined {
  try {
    return make();
  } catch {
    return undefined;
  }
}
