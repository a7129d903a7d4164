/** What a pass does not show, because of what the file leaves unsaid or because a request never got a clear answer. */
import type { Lookups } from '../file/lookups.ts';
import { type Effect, isLocal, routeOf, type Spec } from '../file/spec.ts';
import { isSilentOn, stateOf } from './claims.ts';
import { changesIn, type Event } from './events.ts';

export function reportBlindSpots({ actions, effects, books, always, database }: Spec, lookups: Lookups): void {
  const required = new Set([...effects, ...books].flatMap(({ name, optional }) => (optional === true ? [] : name)));
  for (const action of actions.filter(({ atMost }) => atMost !== 0)) {
    const unseen = [...required].filter((name) => isSilentOn(name, action)).join(' or ');
    const text = `${action.name} claims nothing, so it is not seen if ${unseen} is lost or left over once it has run: say what it "makes", "undoes" or "leaves"`;
    if (unseen !== '') lookups.miss(['actions', action.name, 'makes'], text, false);
  }
  const isListed = (effect: Effect) =>
    effect.routes.some(isLocal) || (effect.at === undefined && routeOf(effect, 'list') !== undefined);
  if (database !== undefined && books.length + always.length === 0 && !effects.some(isListed)) {
    const remedy = actions.length > 0 ? '"books", or an invariant under "always"' : 'an effect with a "list"';
    lookups.miss(
      ['database'],
      `nothing reads the database, so a row that is lost, doubled or wrong is not seen: add ${remedy}`,
      false,
    );
  }
}

/** For the end of a sentence about a request without a clear answer: what the order has at these providers. */
export function leftAt(providers: readonly Effect[], events: readonly Event[], order: string): string {
  const changes = events.flatMap(changesIn).filter(({ subject }) => subject === order);
  const left = providers.flatMap(({ name, at }) => {
    const state = stateOf(changes.filter(({ effect }) => effect === name));
    return state === 'gone' ? [] : `${name} ${state === 'held' ? 'is held' : 'stands'} at ${at}`;
  });
  return left.length === 0 ? '' : `, while ${left.join(' and ')}`;
}
