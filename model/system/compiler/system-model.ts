/**
 * Validates what `defineSystem` returns, and builds the `Model` that the generic engine runs: parties, observers, network and properties (`claims`).
 * The model can also rebuild itself in variants: `remade` with the order of Sets and keys, and `withEventsOf` and `withFurtherFaults` to examine
 * handlers that never ran.
 *
 * `OrderMatters` is thrown when a step depends on the order of Sets or keys. `time` gives timers and messages clocks, and `timely` lets timers fire
 * only when nothing else can happen. A `blindSpot` is something that a condition reads and can never see.
 */

import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { refusedWithZodIssues } from '../../../model/json/schema-problems.ts';
import { warningsIn } from '../../../model/machine/surplus.ts';
import { literalsIn } from '../../../model/machine/written-parts.ts';
import { notesOfKind } from '../../../model/model-note.ts';
import { modelPropertiesOf } from '../../../model/system/claims.ts';
import type { SystemDefinition } from '../../../model/system/definition.ts';
import { definitionSchema, MAX_PARTIES } from '../../../model/system/definition-schema.ts';
import {
  defaultNetworkCapacity,
  type Model,
  OrderMatters,
  repeatsOf,
  type StateCondition,
  SystemRefused,
} from '../../../model/system/model.ts';
import { furtherFaultsOf, withEventOf } from './further-faults.ts';
import { observersOf, refuseUnknownEvents, withObservers } from './observed-parties.ts';
import { caveatsOf } from './role-warnings.ts';
import { buildPartiesOfRoles } from './roles.ts';

const REMEDY = 'see docs/extras/own-models/own-systems.md';

export function readSystem(value: unknown): Parsed<SystemDefinition> {
  const read = definitionSchema.safeParse(value);
  if (!read.success) return refusedWithZodIssues(read.error.issues, REMEDY);
  const demandsNothing = Object.keys({ ...read.data.properties, ...read.data.observers }).length === 0;
  return demandsNothing
    ? refused('/properties', 'a system needs a property', REMEDY)
    : parsed(value as SystemDefinition);
}

/** `name` is used if the definition has none. A mutant lacks a piece on purpose, so its names need not fit together. */
export function systemModel(definition: SystemDefinition, name: string, isMutant = false): Parsed<Model> {
  const { roles, network = {}, faults = {}, time, ordered, within, unreachable, properties } = definition;
  const { order = 'none', loses = false, timely = false } = network;
  const links = { order, loses, ...repeatsOf(order, network.repeats ?? false, network.redelivers) };
  const capacity = network.capacity ?? defaultNetworkCapacity(order);
  if (time !== undefined && timely)
    return refused('/network/timely', '`time` says already when a timer fires', 'leave `timely` out');
  try {
    const { roleWarnings: sightings, ...cast } = buildPartiesOfRoles(roles, {
      crashes: faults,
      isMutant,
      keepsOrder: ordered === true,
      unreachable,
    });
    const { length } = cast.parties;
    if (length === 0 || length > MAX_PARTIES)
      return refused('/roles', `there are ${length} parties`, `give from 1 to ${MAX_PARTIES}`);
    if (length === 1 && (faults.partition ?? 0) > 0)
      return refused('/faults/partition', 'one party cannot be partitioned', 'leave it out');
    const observers = observersOf(definition, ordered === true);
    if (length + observers.length > MAX_PARTIES)
      return refused('/observers', `parties and observers are more than ${MAX_PARTIES}`, 'leave some out');
    if (!isMutant) for (const observer of observers) refuseUnknownEvents(observer, definition);
    const claims = [...modelPropertiesOf(properties, time !== undefined), ...observers.flatMap((each) => each.claims)];
    const twice = claims.find(({ id }, place) => claims.findIndex((each) => each.id === id) < place);
    if (twice !== undefined) return refused('/observers', `two properties are called "${twice.id}"`, 'rename one');
    const remarks = warningsIn(definition);
    if (remarks.refusal !== undefined) return refused('', remarks.refusal, 'put all data into one object');
    const { warnings, blindSpot } = caveatsOf([...sightings, ...observers.map(({ seen }) => seen)], properties, links);
    return parsed({
      name: definition.name ?? name,
      ...cast,
      parties: withObservers(cast.parties, observers),
      network: {
        ...links,
        timely,
        capacity,
        isCapacityAssumed: network.capacity === undefined,
        partitions: faults.partition ?? 0,
      },
      ...(within && { within: within as unknown as StateCondition }),
      claims,
      ...(time && { time: { latency: time.latency, drift: time.drift ?? 0 } }),
      ...(ordered !== true && {
        remade: (keepsOrder) => remade({ ...definition, ...(keepsOrder && { ordered: true }) }, name, isMutant),
      }),
      warnings: () => [...notesOfKind('surplus-argument', remarks.warnings), ...warnings()],
      literals: () => literalsOf(definition),
      withEventsOf: (handlers) => {
        const model = systemModel(handlers.reduce(withEventOf, definition), name);
        return model.ok ? model.value : undefined;
      },
      withFurtherFaults: () => withFurtherFaults(definition, name),
      ...(!isMutant && { blindSpot }),
    });
  } catch (error) {
    if (error instanceof OrderMatters) return systemModel({ ...definition, ordered: true }, name, isMutant);
    if (error instanceof SystemRefused) return refused('', error.message, REMEDY);
    throw error;
  }
}

/** Returns the literals from which made-up states are drawn. A string that stands only in a property may be misspelt, so properties give just their numbers. */
function literalsOf({ roles, properties }: SystemDefinition): readonly unknown[] {
  const ofProperties = literalsIn(Object.values(properties).map((each) => Object(each).conditions));
  return [...literalsIn(roles), ...ofProperties.filter((each) => typeof each === 'number')];
}

const withFurtherFaults = (
  definition: SystemDefinition,
  name: string,
): ReturnType<NonNullable<Model['withFurtherFaults']>> =>
  furtherFaultsOf(definition).map((further) => ({
    fault: further.fault,
    model: () => {
      const model = systemModel(further.definition, name);
      return model.ok ? model.value : undefined;
    },
  }));

function remade(definition: SystemDefinition, name: string, isMutant: boolean): Model {
  const model = systemModel(definition, name, isMutant);
  if (model.ok) return model.value;
  throw new SystemRefused(model.problems[0]?.reason ?? '');
}
