/** The logs that the parties of a model write in a seeded run, without any common order. */
import { assign, createMachine } from 'xstate';
import { jointVerdicts } from '../../../../../extras/own-models/party/joint/verdicts.ts';
import { toJsonForm } from '../../../../../extras/own-models/party/json-form.ts';
import { LogCheck } from '../../../../../extras/own-models/party/log-check.ts';
import { ModelParty, PartyMachine, seatsOf } from '../../../../../extras/own-models/party/model-party.ts';
import type { Stimulus } from '../../../../../extras/own-models/party/stimulus.ts';
import { always, type RoleDefinition, type SystemDefinition } from '../../../../../model/system/definition.ts';
import type { GlobalStateView, PartyEvent } from '../../../../../model/system/model.ts';
import { SeededChoices } from '../../../../../sims/run/choices.ts';
import { send } from '../../../../../test/sims/generic/fixture.ts';

export type Logs = Record<string, object[]>;

/** It makes a run for each seed, which ends when nothing more happens, or after so many steps. */
export function runsOf(definition: object): (seed: number, maxSteps?: number) => Logs {
  const { roles, network = {}, faults = {} } = definition as SystemDefinition;
  const roleOf = ({ seat }: PartyMachine): RoleDefinition => roles[seat.role] as RoleDefinition;
  const seats = Object.keys(roles).flatMap((role) => seatsOf(roles, role));
  const machines = seats.map((seat) => new PartyMachine(roles[seat.role] as RoleDefinition, seat));
  return (seed, maxSteps = 200) => {
    const choices = new SeededChoices(`${seed}`);
    const parties = machines.map((machine) => new ModelParty(machine, roleOf(machine)));
    const logs: Logs = Object.fromEntries(seats.map(({ id }) => [id, []]));
    const crashes = { ...faults.crash };
    const flying: { readonly to: string; readonly event: PartyEvent }[] = [];
    const take = (party: ModelParty, stimulus: Stimulus): void => {
      const { seat } = party.machine;
      const { sends, timers, state } = party.take(stimulus);
      const log = logs[seat.id] as object[];
      const params =
        'event' in stimulus ? { event: stimulus.event } : 'timer' in stimulus ? { id: stimulus.timer.name } : seat;
      const start = timers.started.map(({ name, ms }) => ({ id: name, ms }));
      const result = {
        sends,
        timers: { start, cancel: timers.stopped.map(({ name }) => name) },
        state: { value: state.value, context: state.context },
      };
      log.push(
        Object(toJsonForm({ seq: log.length, party: seat.id, method: `party.${stimulus.kind}`, params, result })),
      );
      if (stimulus.kind === 'restart') crashes[seat.role] = (crashes[seat.role] ?? 0) - 1;
      if (stimulus.kind === 'message' && !(network.repeats === true && choices.pick(0, 4) === 0))
        flying.splice(
          flying.findIndex(({ to, event }) => to === seat.id && event === stimulus.event),
          1,
        );
      flying.push(...sends.filter(() => network.loses !== true || choices.pick(0, 5) > 0));
    };
    const possibleAt = (party: ModelParty): readonly Stimulus[] => {
      const { seat } = party.machine;
      const { spontaneous = [], faults: own = [] } = roleOf(party.machine);
      const inbox = flying.filter(({ to }) => to === seat.id).map(({ event }) => event);
      const heads = inbox.filter(
        ({ from }, place) => network.order !== 'fifo' || inbox.findIndex((each) => each.from === from) === place,
      );
      return [
        ...heads.map((event): Stimulus => ({ kind: 'message', event })).filter((each) => !party.waits(each)),
        ...party.timers.map((timer): Stimulus => ({ kind: 'timer', timer })),
        ...[...spontaneous, ...own]
          .map((event): Stimulus => ({ kind: 'event', event }))
          .filter((each) => !party.disabled(each)),
        ...((crashes[seat.role] ?? 0) > 0 ? [{ kind: 'restart' } as const] : []),
      ];
    };
    for (const party of parties) take(party, { kind: 'start' });
    for (let step = 0; step < maxSteps; step++) {
      const moves = parties.flatMap((party) => possibleAt(party).map((stimulus) => [party, stimulus] as const));
      const move = moves[choices.pick(0, moves.length)];
      if (move === undefined) break;
      take(...move);
    }
    return logs;
  };
}

/** By the name of a check, or `messages`: its verdict. Throws unless each line is what its machine does. */
export function verdictsOn(system: object, logs: Logs, isComplete: boolean): Record<string, string> {
  const check = new LogCheck(system as SystemDefinition);
  for (const value of Object.values(logs).flat())
    check.read({ ok: true, line: check.lines + 1, value: value as never });
  if (check.failure !== undefined || check.whyLinesWereSkipped !== undefined)
    throw new Error(JSON.stringify(check.failure ?? check.whyLinesWereSkipped));
  const { messages, claims, warnings } = jointVerdicts(check.system, check.histories, isComplete);
  const ofClaims = [...claims].map(([{ id }, { verdict }]) => [id, verdict]);
  return { messages: warnings.length > 0 ? 'misdelivered' : messages.verdict, ...Object.fromEntries(ofClaims) };
}

type Given = { readonly context: { readonly round: number }; readonly event: { readonly round: number } };

const player = (other: string, initial: string) =>
  createMachine({
    context: { round: 0 },
    initial,
    states: {
      holding: {
        on: {
          PASS: {
            target: 'waiting',
            actions: send(other, 'TOKEN', ({ context }: Given) => ({ round: context.round + 1 })),
          },
        },
      },
      waiting: { on: { TOKEN: { target: 'holding', actions: assign({ round: ({ event }) => event.round }) } } },
    },
  });

/** Two parties pass a token for ever, and no state comes twice. */
export const TOKEN_GAME = {
  roles: {
    left: { machine: player('right', 'holding'), spontaneous: [{ type: 'PASS' }] },
    right: { machine: player('left', 'waiting'), spontaneous: [{ type: 'PASS' }] },
  },
  properties: {
    alone: always(
      (world: GlobalStateView) =>
        !Object.values(world)
          .flat()
          .every((each) => each.matches('holding')),
    ),
  },
  observers: {
    arrives: createMachine({
      initial: 'held',
      states: { held: { on: { 'sent.TOKEN': 'flying' } }, flying: { tags: 'pending', on: { 'got.TOKEN': 'held' } } },
    }),
  },
};
