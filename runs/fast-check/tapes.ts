/** Draws runs of any kind of model as tapes. */

import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { AnyScenario } from '../../sims/system.ts';
import { usageError } from '../input-error.ts';
import { simulationInputFrom } from '../kinds/index.ts';
import type { SimulationInput } from '../kinds/kind.ts';
import { type DraftInput, given, type Input } from '../library/given.ts';
import { beginWithOptions } from '../library/option-names.ts';
import { Schedules } from './arbitrary.ts';
import type { ModelOptions } from './models.ts';
import { Player } from './player.ts';

export interface ScheduleOptions extends ModelOptions {
  /** The scenarios or faults to draw from, joined by commas. The default is `main`, which has all scenarios. */
  readonly faults?: string;
}

export function schedulesOf<Id extends string, Act, Kind extends AnyScenario>(
  kind: SystemKind<Act, Kind>,
  document: Input,
  options: ScheduleOptions,
): Schedules<Id, Kind> {
  beginWithOptions('an arbitrary of schedules', options);
  const { draft = 'reference', faults = 'main', despiteLint = false } = options;
  const subjectUnder = (under: Input): SimulationInput => {
    const asked = kind.name === 'system' ? given(under, {}) : given(document, { draft: under as DraftInput });
    const subject = simulationInputFrom(asked.file, { ...asked, faults, despiteLint });
    if (subject.kind !== kind.name) throw usageError(`${asked.file} is a ${subject.kind}, not a ${kind.name}`);
    return subject;
  };
  const first: Input = kind.name === 'system' ? document : draft;
  const subject = subjectUnder(first);
  const players = new Map([[first, new Player(subject)]]);
  const playerOf = (under = first): Player => {
    const player = players.get(under) ?? new Player(subjectUnder(under));
    players.set(under, player);
    return player;
  };
  return new Schedules(playerOf, subject.scenarios as readonly Kind[], kind.scenario);
}
