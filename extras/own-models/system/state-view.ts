/** What a user's code sees of a machine. A name that it does not have is an error. */

import type { AnyMachineSnapshot } from 'xstate';
import { placeOfKey } from '../../../model/machine/statechart.ts';
import { surplusArguments } from '../../../model/machine/surplus.ts';
import type { ModelRemarkName } from '../../../model/model-remark.ts';
import { nearestText } from '../../../model/nearest-name.ts';
import type { StateView } from '../../../model/system/model.ts';
import type { MachineParty } from './action-outputs.ts';
import type { ContextFields } from './context-fields.ts';
import { hasObjects } from './object-identity.ts';

/** XState would drop all arguments but the first. */
export function anyOf<Asked>(
  name: string,
  holds: (asked: Asked) => boolean,
  remarks?: Map<string, ModelRemarkName>,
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

export const stateNameOf = (value: unknown): string => placeOfKey(JSON.stringify([value])) || 'running';

/** A tag or state that the machine lacks would make a condition false or true for ever, so it is refused. */
export function viewOf(snapshot: AnyMachineSnapshot, { chart, seen, id }: MachineParty): StateView {
  const refuse = (what: string, name: string, known: Iterable<string>): never => {
    throw new TypeError(`${id} has no ${what} "${name}": ${nearestText(name, known)}`);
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
        seen.asked.add(`the tag ${tag}`);
        return snapshot.tags.has(tag) || (!chart.tags.has(tag) && refuse('tag', tag, chart.tags));
      },
      seen.remarks,
    ),
    matches: anyOf(
      'matches',
      (value: unknown) => {
        const known = answers.get(value);
        if (known !== undefined) return known;
        for (const path of placeOfKey(JSON.stringify([value])).split(' and ')) {
          const meant = paths.filter(
            (each) => `.${each}`.endsWith(`.${path}`) && (each === path || typeof value !== 'string'),
          );
          if (meant.length === 0) refuse('state', path, paths);
          if (meant.length === 1) seen.asked.add(`the state ${meant[0]}`);
        }
        const answer = snapshot.matches(value as never);
        if (typeof value === 'string') answers.set(value, answer);
        return answer;
      },
      seen.remarks,
    ),
  };
}

let objectReads = 0;

/** How often an array, object, Set or Map has been read from strict data. Code that leaves this unchanged has seen none of them. */
export const countOfObjectReads = (): number => objectReads;

/** For fields that code gets without their guard, so that its reads of them cannot be counted. */
export function countAsRead(fields: object): void {
  if (hasObjects(fields)) objectReads++;
}

/** A field that is misspelt would be undefined, and make a guard or a property false or true for ever. */
export const strict = <Data extends object>(data: Data, name: string, fields?: ContextFields): Data =>
  new Proxy(data, {
    get(target, field): unknown {
      if (field in target || typeof field === 'symbol' || MAY_BE_ABSENT.includes(field)) {
        const value: unknown = Reflect.get(target, field);
        if (typeof value === 'object' && value !== null) objectReads++;
        return value;
      }
      if (fields?.mayLack(field) === true) return undefined;
      if (fields !== undefined) throw new TypeError(`${name} has no field "${field}": ${fields.advice(field)}`);
      if (field === 'output' && 'actorId' in target)
        throw new TypeError(
          'the output of a promise is read: list what it may give, in `invokes: { NAME: { outputs: […] } }` of the role',
        );
      const nearest = nearestText(field, Object.keys(target));
      throw new TypeError(`${name} has no field "${field}": ${nearest}; if it may be absent, ask with \`in\` first`);
    },
  });

const MAY_BE_ABSENT = ['from', 'toJSON', 'then'];
