/**
 * Turns the promises that a machine invokes into events. A promise is never run. It may end with each output and each error that its role declares
 * under `invokes`, and each such `PromiseOutcomeEvent` becomes an internal event of the party.
 */

import type { AnyMachineSnapshot, AnyStateMachine, AnyStateNode } from 'xstate';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { dataText } from '../../../model/system/data.ts';
import type { RoleDefinition } from '../../../model/system/definition.ts';
import { type PartyEvent, SystemRefused } from '../../../model/system/model.ts';
import { ANY_ERROR, errorsFor, mayMissBranch } from './guarded-errors.ts';

export interface PromiseOutcomeEvent {
  readonly name: string;
  /** XState's id of the actor. */
  readonly actor: string;
  readonly event: PartyEvent;
  readonly isError: boolean;
  /** True if the error is made up from what the guards compare it with. */
  readonly isGuessed: boolean;
}

/** Recognizes the logic of `fromPromise`: no other kind is done once it gets the event that its promise has resolved. */
function isPromise(logic: unknown): boolean {
  try {
    return Object(logic).transition({ status: 'active' }, { type: 'xstate.promise.resolve' }, {}).status === 'done';
  } catch {
    return false;
  }
}

/**
 * Returns the endings of all promises. `invokes` may name a promise by its `id`, by its name in `setup()`, or by the state that invokes it. Throws
 * `SystemRefused`.
 */
export function promiseOutcomesOf(
  role: string,
  { machine, invokes = {} }: Pick<RoleDefinition<AnyStateMachine>, 'machine' | 'invokes'>,
  nodes: readonly AnyStateNode[],
): readonly PromiseOutcomeEvent[] {
  const known: string[] = [];
  const endings = nodes.flatMap((node) =>
    node.invoke.flatMap(({ id: actor }, index) => {
      const { id, src, onSnapshot } = Object([node.config.invoke].flat()[index]);
      const place = node.path.join('.') || 'the machine';
      const names: readonly string[] = [id, src, place].filter((each) => typeof each === 'string');
      const declared = names.find((each) => Object.hasOwn(invokes, each));
      const logic = typeof src === 'string' ? machine.implementations.actors[src] : src;
      if (logic === undefined && declared === undefined)
        throw new SystemRefused(
          `${role}: ${place} invokes "${src}", which neither setup() nor \`invokes\` has: ${nearestNameAdvice(src, Object.keys(machine.implementations.actors))}`,
        );
      if (logic !== undefined && !isPromise(logic))
        throw new SystemRefused(
          `${role}: ${place} invokes an actor that is no promise: make that a role, and send it messages`,
        );
      if (onSnapshot !== undefined) throw new SystemRefused(`${role}: ${place} has onSnapshot: use onDone and onError`);
      known.push(...names);
      const { outputs, errors: listed } = declared === undefined ? {} : (invokes[declared] ?? {});
      const errors = listed ?? errorsFor(machine, `xstate.error.actor.${actor}`);
      const label = `${names.length > 1 ? names[0] : 'the promise'}${node.invoke.length > 1 ? ` #${index + 1}` : ''} of ${place}`;
      const ending = (kind: 'done' | 'error', how: string, data: object): PromiseOutcomeEvent => ({
        name: `${label} ${how}`,
        actor,
        event: { type: `xstate.${kind}.actor.${actor}`, actorId: actor, ...data },
        isError: kind === 'error',
        isGuessed: kind === 'error' && listed === undefined && errors.length > 1,
      });
      return [
        ...(outputs?.map((output) => ending('done', `gives ${dataText(output)}`, { output })) ?? [
          ending('done', 'is done', {}),
        ]),
        ...errors.map((error) =>
          ending('error', error === ANY_ERROR ? 'fails' : `fails with ${dataText(error)}`, { error }),
        ),
      ];
    }),
  );
  const unknownName = Object.keys(invokes).find((name) => !known.includes(name));
  if (unknownName === undefined) return endings;
  throw new SystemRefused(
    `${role}: \`invokes\` names "${unknownName}", which no state invokes: ${nearestNameAdvice(unknownName, known)}`,
  );
}

/** If the role lists no errors, a few stand for all. This function throws unless they are known to take every branch of `onError`. */
export function refuseGuardOnUnlistedError(
  machine: AnyStateMachine,
  snapshot: AnyMachineSnapshot,
  event: PartyEvent,
): void {
  if (!('error' in event) || dataText(event.error) !== dataText(ANY_ERROR)) return;
  if (mayMissBranch(machine, snapshot, event))
    throw new TypeError(
      'a guard reads the error of a promise: list what it may be, in `invokes: { NAME: { errors: […] } }` of the role',
    );
}

/** Returns the id of the actor whose end this event is, if it is one. */
export const promiseEndedBy = (event: PartyEvent): string | undefined =>
  'actorId' in event && event.type.startsWith('xstate.') ? String(event.actorId) : undefined;
