/**
 * Warns where an effects file says too little for a bug to be seen, whatever the program does. `../search/job.ts` calls it in the run without faults. Each
 * warning goes to `lookups.noteMissed(path, text, isDecisive)` with its path in the file, and with `false`, since it does not prevent a pass.
 */
import type { NameLookupLog } from '../../../conformance/harness/effects-file/lookups.ts';
import {
  databasesOf,
  type EffectSpec,
  isCommandOrSql,
  routeOf,
  type Spec,
} from '../../../conformance/harness/effects-file/spec.ts';
import { hasUndeclaredEffectOn } from './expectations.ts';

export function reportBlindSpots(spec: Spec, lookups: NameLookupLog): void {
  reportActionsWithoutClaims(spec, lookups);
  reportUnreadDatabase(spec, lookups);
}

/** After an action that does not say what it makes or undoes, any state of an effect counts as right. */
function reportActionsWithoutClaims(spec: Spec, lookups: NameLookupLog): void {
  const required = [...spec.effects, ...spec.books].filter(({ optional }) => optional !== true);
  const names = [...new Set(required.map(({ name }) => name))];
  const actionsThatMaySucceed = spec.actions.filter(({ atMost }) => atMost !== 0);
  for (const action of actionsThatMaySucceed) {
    const unseen = names.filter((name) => hasUndeclaredEffectOn(name, action.name, spec));
    if (unseen.length === 0) continue;
    const text = `${action.name} claims nothing, so it is not seen if ${unseen.join(' or ')} is lost or left over once it has run: say what it "makes", "undoes" or "leaves"`;
    lookups.noteMissed(['actions', action.name, 'makes'], text, false);
  }
}

/** Warns if the file has a database, and no book, invariant or list that would show what is in it. */
function reportUnreadDatabase(spec: Spec, lookups: NameLookupLog): void {
  const { actions, effects, books, always } = spec;
  const [database] = databasesOf(spec);
  const isListed = (effect: EffectSpec) =>
    effect.routes.some(isCommandOrSql) || (effect.at === undefined && routeOf(effect, 'list') !== undefined);
  if (database === undefined || books.length + always.length > 0 || effects.some(isListed)) return;
  const remedy = actions.length > 0 ? '"books", or an invariant under "always"' : 'an effect with a "list"';
  const text = `nothing reads the database, so a row that is lost, doubled or wrong is not seen: add ${remedy}`;
  lookups.noteMissed(database.place, text, false);
}
