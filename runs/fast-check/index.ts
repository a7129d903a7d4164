/**
 * `composite-finality/fast-check`: arbitraries of schedules, so that a user's own `fc.assert` drives the simulator. fast-check is an
 * optional peer, so nothing else imports this folder.
 */
import { fileURLToPath } from 'node:url';
import type { DelegationPropertyName } from '../../model/delegation/property-names.ts';
import type { SagaPropertyName } from '../../model/saga/property-names.ts';
import type { CompositePropertyId } from '../../properties/property.ts';
import type { SystemKind } from '../../sims/run/kind.ts';
import type { AnyScenario } from '../../sims/system.ts';
import type { Scenario } from '../../sims/systems/composite/scenario.ts';
import { COMPOSITE } from '../../sims/systems/composite/system.ts';
import type { DelegationScenario } from '../../sims/systems/delegation/scenario.ts';
import { DELEGATION } from '../../sims/systems/delegation/system.ts';
import { SAGA } from '../../sims/systems/saga/system.ts';
import type { TimedScenario } from '../../sims/timed/scenario.ts';
import { subjectFrom } from '../inputs/subject.ts';
import { Schedules } from './arbitrary.ts';
import { Player } from './player.ts';

export type { Tape } from '../../sims/run/choices.ts';
export type { PlayedRun, Schedule } from './schedule.ts';
export type { Schedules };

export interface ScheduleOptions {
  /** As `--draft`. Default: `reference`. */
  readonly draft?: string;
  /** As `--faults`. Default: `main`, all scenarios. */
  readonly faults?: string;
}

export function compositeSchedules(
  document: string | URL,
  options: ScheduleOptions = {},
): Schedules<CompositePropertyId, Scenario> {
  return schedulesOf(COMPOSITE, document, options);
}

export function taskSchedules(
  document: string | URL,
  options: ScheduleOptions = {},
): Schedules<DelegationPropertyName, DelegationScenario> {
  return schedulesOf(DELEGATION, document, options);
}

export function sagaSchedules(
  document: string | URL,
  options: ScheduleOptions = {},
): Schedules<SagaPropertyName, TimedScenario> {
  return schedulesOf(SAGA, document, options);
}

function schedulesOf<Id extends string, Act, Kind extends AnyScenario>(
  kind: SystemKind<Act, Kind>,
  document: string | URL,
  { draft = 'reference', faults = 'main' }: ScheduleOptions,
): Schedules<Id, Kind> {
  const file = document instanceof URL ? fileURLToPath(document) : document;
  const subject = subjectFrom(file, { draft, faults });
  if (subject.kind !== kind.name) throw new TypeError(`${file} is a ${subject.kind}, not a ${kind.name}`);
  const players = new Map([[draft, new Player(subject)]]);
  const playerOf = (name = draft): Player => {
    const player = players.get(name) ?? new Player(subjectFrom(file, { draft: name, faults }));
    players.set(name, player);
    return player;
  };
  return new Schedules(playerOf, subject.scenarios as readonly Kind[], kind.scenario);
}
