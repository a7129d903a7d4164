/**
 * Finds the fields of a role that the properties of its system read, by running the properties on proxies. A program must report those fields, or a
 * pass would say nothing about the properties.
 */
import type { GlobalStateView, ModelProperty, PartyView } from '../../../model/system/model.ts';
import { STATE_FIELD } from './state.ts';
import type { StateGraph } from './state-graph.ts';

/** Maps each field, or `$state` for the machine's state, to the first property that reads it. Each property is evaluated in every state of the graph. */
export function fieldsReadBy(
  claims: readonly ModelProperty[],
  graph: StateGraph,
  role: string,
): ReadonlyMap<string, string> {
  const read = new Map<string, string>();
  const seen = new Set<string>();
  let property = '';
  const note = (field: string | symbol): void => {
    if (typeof field === 'string' && !read.has(field)) read.set(field, property);
  };
  const watchedViews = new Map<PartyView, PartyView>();
  const watchedOnce = (view: PartyView): PartyView =>
    watchedViews.get(view) ?? (watchedViews.set(view, watched(view, note)).get(view) as PartyView);
  for (let state = 0; state < graph.size; state++) {
    const key = graph.partyStatesKey(state);
    if (seen.has(key)) continue;
    seen.add(key);
    const plain = graph.partiesByRoleIn(state);
    const world = { ...plain, [role]: plain[role]?.map(watchedOnce) ?? [] };
    for (const claim of claims) {
      property = claim.id;
      evaluate(claim, world);
    }
  }
  return read;
}

function evaluate(claim: ModelProperty, world: GlobalStateView): void {
  try {
    if (claim.kind === 'leadsTo') claim.from(world);
    claim.holds(world);
  } catch {
    /** `verify` reports a property that throws. Here it is enough that its reads so far are noted. */
  }
}

function watched(view: PartyView, note: (field: string | symbol) => void): PartyView {
  const context = new Proxy(
    { ...view.context },
    {
      get: (target, field) => {
        note(field);
        return Reflect.get(target, field);
      },
      has: (target, field) => {
        note(field);
        return Reflect.has(target, field);
      },
      getOwnPropertyDescriptor: (target, field) => {
        note(field);
        return Reflect.getOwnPropertyDescriptor(target, field);
      },
    },
  );
  return new Proxy(
    { ...view, context },
    {
      get: (target, member) => {
        if (member === 'value' || member === 'matches' || member === 'hasTag') note(STATE_FIELD);
        return Reflect.get(target, member);
      },
    },
  );
}
