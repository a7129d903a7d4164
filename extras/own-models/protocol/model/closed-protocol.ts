/**
 * Checks a protocol's definition, and computes each of its charts as a complete table, which is called *closing* it. The result is plain data, which
 * can go to other threads and machines without the user's code. Every transition that does something gets a `moved` observation, which is all that
 * the monitors and schedules need.
 *
 * An `Omission` describes the piece, such as a transition or an output, that a mutant lacks. `refuseStateOutsideContext` throws if a chart keeps state
 * outside its context.
 */

import { type AnyStateMachine, createMachine } from 'xstate';
import { withoutVersion } from '../../../../model/format-version.ts';
import { type Parsed, parsed } from '../../../../model/input.ts';
import { refusedWithZodIssues } from '../../../../model/json/schema-problems.ts';
import { refuseStateOutsideContext } from '../../../../model/machine/chart-states.ts';
import type { CompleteTable } from '../../../../model/machine/complete-table.ts';
import {
  machineWithOmission,
  type Omission,
  omissionsOf,
  parseOmissionName,
} from '../../../../model/machine/omissions.ts';
import { MachineTable } from '../../../../model/machine/table.ts';
import type { ObservationBody } from '../../../../model/observation.ts';
import type { Output } from '../../../../model/outputs.ts';
import type { ProtocolDefinition, ProtocolEvent, ProtocolProperty } from './definition.ts';
import { definitionSchema } from './definition-schema.ts';
import { deadHandlersIn, eventsOf, nameProblemIn, uncheckedText } from './names.ts';
import { PARTS, type Part } from './parts.ts';

export interface ClosedProtocol {
  readonly name: string;
  readonly participants: number;
  readonly names?: NonNullable<ProtocolDefinition['names']>;
  readonly charts: Readonly<Record<Part, CompleteTable>>;
  readonly events: readonly ProtocolEvent[];
  /** The events that the author lists under `faults`. */
  readonly mishaps: readonly ProtocolEvent[];
  readonly losesMessages: boolean;
  readonly timers: Readonly<Record<string, number>>;
  readonly properties: readonly ProtocolProperty[];
  /** The name of each piece that a mutant could lack, such as `participant.working.PREPARE`. */
  readonly pieces: readonly string[];
  readonly unreachable?: NonNullable<ProtocolDefinition['unreachable']>;
  /** The texts about handlers whose event never comes. They make `verify` and `prove` inconclusive. */
  readonly unchecked?: readonly string[];
  /** The events of those handlers, so that a second run can try whether they are harmless. It is absent if one of them belongs to a timer. */
  readonly spare?: readonly ProtocolEvent[];
}

const MOST_STATES = 1024;

/** `omit` names a piece to leave out, which makes a mutant. A problem points to its place in the definition. */
export function closedProtocol(value: unknown, omit?: string): Parsed<ClosedProtocol> {
  const content = withoutVersion(value, 'protocol');
  if (!content.ok) return content;
  const read = definitionSchema.safeParse(content.value);
  if (!read.success)
    return refusedWithZodIssues(
      read.error.issues,
      'see docs/extras/own-models/your-own-system.md; for machines with data, use defineSystem (docs/extras/own-models/own-systems.md)',
    );
  const definition = value as ProtocolDefinition;
  const nameProblem = nameProblemIn(definition);
  if (nameProblem !== undefined) return { ok: false, problems: [nameProblem] };
  const machines = Object.fromEntries(
    PARTS.map((part) => [part, createMachine(definition[part] as never) as AnyStateMachine]),
  ) as Record<Part, AnyStateMachine>;
  const pieces = PARTS.flatMap((part) => omissionsOf(machines[part]).map(({ name }) => `${part}.${name}`));
  const left = omit === undefined ? undefined : parseOmissionName(PARTS, (part) => machines[part], omit);
  if (left?.ok === false) return left;
  const charts = Object.fromEntries(
    PARTS.map((part) => [
      part,
      closeChart(part, definition, machines[part], left?.value.chart === part ? left.value.omission : undefined),
    ]),
  ) as Record<Part, CompleteTable>;
  const { name, participants, events, faults = [], losesMessages = false, timers = {}, properties } = definition;
  const named = definition.names && { names: definition.names };
  const dead = deadHandlersIn(definition);
  const unchecked = dead.map(uncheckedText);
  const spare = dead.map(({ part, event }) => ({ name: `${event} comes to the ${part}`, to: part, event }));
  const mayBeHarmless = dead.length > 0 && !dead.some(({ event }) => event.startsWith('TIMER.'));
  const { unreachable } = definition;
  const idle = { ...(unreachable && { unreachable }), ...(unchecked.length > 0 && { unchecked }) };
  return parsed({
    name,
    participants,
    ...named,
    charts,
    events,
    mishaps: faults,
    losesMessages,
    timers,
    properties,
    pieces,
    ...idle,
    ...(mayBeHarmless && { spare }),
  });
}

/** Computes one chart's table. A row's number is its state times the number of events, plus its event. */
function closeChart(
  part: Part,
  definition: ProtocolDefinition,
  machine: AnyStateMachine,
  omission: Omission | undefined,
): CompleteTable {
  const alphabet = [...eventsOf(definition[part])].map((type) => ({ type }));
  const made = omission === undefined ? machine : machineWithOmission(machine, omission);
  const role = { role: part, machine: made, alphabet };
  const table = new MachineTable(role, { states: MOST_STATES }).toCompleteTable();
  if (omission === undefined) refuseStateOutsideContext([[role]]);
  return {
    ...table,
    rows: table.rows.map(([row, next, outputs]) => {
      const from = Math.floor(row / alphabet.length);
      if (next === from && outputs.length === 0) return [row, next, outputs];
      const { key, tags } = table.states[next] ?? { key: '', tags: [] };
      const moved = {
        type: 'moved',
        event: alphabet[row % alphabet.length]?.type ?? '',
        state: nameOf(key),
        tags: [...tags],
      };
      const told: Output = { type: 'observe', observation: moved as ObservationBody };
      return [row, next, [told, ...outputs]];
    }),
  };
}

/** Returns a state's name as its author wrote it, followed by its context if it has one. */
function nameOf(key: string): string {
  const [value, context] = JSON.parse(key) as readonly [unknown, object];
  const name = typeof value === 'string' ? value : JSON.stringify(value);
  return Object.keys(context).length === 0 ? name : `${name} ${JSON.stringify(context)}`;
}
