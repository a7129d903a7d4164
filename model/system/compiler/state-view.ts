/**
 * Builds the view of a machine that a user's conditions get, with `matches`, `hasTag` and `context`. Asking for a state or tag that the machine lacks
 * is an error, since it would make a condition constant.
 *
 * `dottedPathOfStateKey` turns a JSON list with an XState value into the state's dotted name, and joins parallel regions with " and ". `remarks` maps the text
 * of each warning to its name.
 */

import type { AnyMachineSnapshot } from 'xstate';
import { dottedPathOfStateKey } from '../../../model/machine/statechart.ts';
import { surplusArguments } from '../../../model/machine/surplus.ts';
import type { ModelNoteName } from '../../../model/model-note.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import type { StateView } from '../../../model/system/model.ts';
import type { MachineParty } from './action-outputs.ts';

/** Lets a test take several arguments, meaning "any of these", and warns of that. XState would silently drop all but the first. */
export function anyOf<Asked>(
  name: string,
  holds: (asked: Asked) => boolean,
  remarks?: Map<string, ModelNoteName>,
): (asked: Asked) => boolean {
  return (first: Asked, ...rest: readonly Asked[]) => {
    /** A number names no state or tag. It is the index that `Array.from` adds. */
    if (rest.every((each) => typeof each === 'number')) return holds(first);
    const all = [first, ...(surplusArguments([first, ...rest], 1) as Asked[])];
    if (all.length > 1)
      remarks?.set(
        `${name}(${JSON.stringify(all).slice(1, -1)}) is read as "any of these": write one call for each`,
        'surplus-argument',
      );
    return all.map((each) => holds(each)).includes(true);
  };
}

export const stateNameOf = (value: unknown): string => dottedPathOfStateKey(JSON.stringify([value])) || 'running';

/** Also notes in `seen.askedByConditions` what was asked for, so that a state which steps only pass through can be reported. */
export function viewOf(snapshot: AnyMachineSnapshot, { chart, seen, id }: MachineParty): StateView {
  const refuse = (what: string, name: string, known: Iterable<string>): never => {
    throw new TypeError(`${id} has no ${what} "${name}": ${nearestNameAdvice(name, known)}`);
  };
  const { paths } = chart;
  const answers = new Map<unknown, boolean>();
  return {
    name: stateNameOf(snapshot.value),
    value: snapshot.value,
    context: snapshot.context,
    hasFailed: snapshot.status === 'error',
    hasTag: anyOf(
      'hasTag',
      (tag: string) => {
        seen.askedByConditions.add(`the tag ${tag}`);
        return snapshot.tags.has(tag) || (!chart.tags.has(tag) && refuse('tag', tag, chart.tags));
      },
      seen.remarks,
    ),
    matches: anyOf(
      'matches',
      (value: unknown) => {
        const known = answers.get(value);
        if (known !== undefined) return known;
        for (const path of dottedPathOfStateKey(JSON.stringify([value])).split(' and ')) {
          const meant = paths.filter(
            (each) => `.${each}`.endsWith(`.${path}`) && (each === path || typeof value !== 'string'),
          );
          if (meant.length === 0) refuse('state', path, paths);
          if (meant.length === 1) seen.askedByConditions.add(`the state ${meant[0]}`);
        }
        const answer = snapshot.matches(value as never);
        if (typeof value === 'string') answers.set(value, answer);
        return answer;
      },
      seen.remarks,
    ),
  };
}
