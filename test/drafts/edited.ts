/** The reference with edited charts, as a draft that the library takes. */

import type { DraftDefinition } from '../../model/composite/draft-definition.ts';
import type { ChartName } from '../../model/composite/machines.ts';
import type { DrawnState, EditableMachine } from '../../model/machine/redraw.ts';

/** A state in which every name is taken to exist. An edit that names a missing one throws, and the draft is refused. */
export type AnyState = Omit<DrawnState, 'states'> & { states: AnyStates };
// biome-ignore lint/suspicious/noExplicitAny: edits name states freely, and the loader checks the names.
export type AnyStates = any;

export type Edit = (states: AnyStates, chart: AnyState & { context: Record<string, unknown> }) => unknown;

/** For a property of a draft: whether one of the parties is in the state. */
export const isIn = (parties: AnyStates, state: string): boolean => parties.some((it: AnyStates) => it.matches(state));

export function edited(edits: { readonly [Name in ChartName]?: Edit }, more: object = {}): DraftDefinition {
  const changes = Object.entries(edits).map(([name, edit]) => [name, ({ redraw }: EditableMachine) => redraw(edit)]);
  return { extends: 'reference', machines: Object.fromEntries(changes), ...more };
}
