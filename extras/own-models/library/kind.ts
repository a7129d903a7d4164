/**
 * Tells the commands how to run the models that users write in code (see `runs/kinds/README.md`). `OWN_KIND` is for a system (`defineSystem`) or a protocol
 * (`defineProtocol`).
 */

import { ProtocolSystem } from '../../../extras/own-models/protocol/system.ts';
import { SystemRefused } from '../../../model/system/model.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { remarkOfModel } from '../../../properties/results/remarks/of-models.ts';
import { EXIT } from '../../../runs/exit.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { isUserModelFile } from '../../../runs/inputs/drafts/draft-file.ts';
import { FILE_DETAILS_BY_DRAFT } from '../../../runs/inputs/drafts/file-details.ts';
import { someSucceedsWithinTimeout } from '../../../runs/kinds/bounded-tries.ts';
import type { ModelKind } from '../../../runs/kinds/kind.ts';
import { NO_DEADLOCK } from '../../../sims/generic/no-deadlock.ts';
import { genericScenariosNamed } from '../../../sims/generic/scenario.ts';
import { GenericSystem } from '../../../sims/generic/system.ts';
import { vacuityWarnings } from '../../../sims/generic/vacuity.ts';
import type { System } from '../../../sims/system.ts';
import { loadUserSystem } from './own-system.ts';
import { normalFormOfSystem } from './system-form.ts';

const MIN_RUNS_FOR_VACUITY = 1_000;

/**
 * Returns warnings about what a campaign could not have found, such as a property that is vacuously true. It throws if the model certainly has such a blind
 * spot.
 */
function blindSpotsOfRuns(system: System, runs: number, hasFailures: boolean): readonly Remark[] {
  if (!(system instanceof GenericSystem)) return [];
  const { model, tables } = system.compiled;
  const ofModel = (model.warnings?.() ?? []).map(remarkOfModel);
  if (hasFailures) return ofModel;
  const blindSpot = model.blindSpot?.();
  // The argument `true` says that only some schedules were seen, so the model reports only a mistake that no other schedule can disprove.
  const certain = blindSpot && model.blindSpot?.(true);
  if (certain !== undefined) throw new SystemRefused(certain);
  /** A few runs reach too few states, and a campaign whose blocks all come from records has reached none here. */
  const isTooShort = runs < MIN_RUNS_FOR_VACUITY || tables.rows.length <= tables.parties.length;
  const vacuous = isTooShort ? [] : [...vacuityWarnings(tables, someSucceedsWithinTimeout)];
  return [
    ...ofModel,
    ...(blindSpot === undefined ? [] : [remark('vacuous-property', `in these runs ${blindSpot}`)]),
    ...vacuous.map(([id, text]) =>
      remark('vacuous-property', `after these runs ${text}`, { subject: id, rules: [id] }),
    ),
  ];
}

export const OWN_KIND: ModelKind = {
  nameInMessages: "a system or protocol of one's own",
  recordedAs: ['protocol', 'system'],
  accepts: isUserModelFile,
  optionsRefusedBySim: ['despiteLint', 'draft'],
  simulation(file, { faults, inline }) {
    const own = loadUserSystem(file, inline?.document);
    const system = own as unknown as System;
    const scenarios = orThrow('', genericScenariosNamed(faults), EXIT.usage);
    if (!(own instanceof ProtocolSystem)) return { kind: 'system', system, act: {}, scenarios };
    return { kind: 'protocol', system, act: { participants: own.sent.protocol.participants }, scenarios };
  },
  blindSpotsAfterCampaign: blindSpotsOfRuns,
  fileOf: (system) => (system instanceof ProtocolSystem ? FILE_DETAILS_BY_DRAFT.get(system.sent.protocol) : undefined),
  recordedSystem: ({ draft, definition, foundIn }) => loadUserSystem(draft, definition, foundIn) as unknown as System,
  formOf: normalFormOfSystem,
  builtInProperties: [NO_DEADLOCK],
  searches: async () => (await import('./searches.ts')).OWN_SEARCHES,
};
