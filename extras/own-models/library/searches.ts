/**
 * Connects `verify`, `prove`, `compare` and `replay` to the engines for user-defined models (see `runs/kinds/README.md`). `OWN_SEARCHES` is for a system or a
 * protocol. A `PathReplayModel` is what a saved path is replayed on. `judgeSpareHandlers`
 * runs a check again, with faults that trigger the handlers whose events never come, if all else holds.
 */

import { protocolExplorable, protocolSettingSchema } from '../../../extras/own-models/protocol/explorable.ts';
import { provableProtocol } from '../../../extras/own-models/protocol/provable.ts';
import { judgeSpareHandlers } from '../../../extras/own-models/protocol/spare-handlers.ts';
import { MOST_PARTICIPANTS, ProtocolSystem } from '../../../extras/own-models/protocol/system.ts';
import { verifyingProtocol } from '../../../extras/own-models/protocol/verification.ts';
import type { Parsed } from '../../../model/input.ts';
import { classified } from '../../../reports/policy/plan-members.ts';
import { verifyWithEnginePlan } from '../../../runs/authors/verification/one-engine.ts';
import { usageError } from '../../../runs/input-error.ts';
import { integerFrom } from '../../../runs/inputs/documents.ts';
import { FILE_DETAILS_BY_DRAFT } from '../../../runs/inputs/drafts/file-details.ts';
import { someSucceedsWithinTimeout } from '../../../runs/kinds/bounded-tries.ts';
import { genericReplayModel } from '../../../runs/kinds/generic-replay.ts';
import {
  isOfGenericEngine,
  type PathReplayModel,
  type PreparedProof,
  type PreparedVerification,
  refusedAsOtherKindOfModel,
  replayModelOfSetting,
  type Searches,
} from '../../../runs/kinds/searches.ts';
import { type ResolvedInputs, refuseOptionsWithoutEffect } from '../../../runs/library/given.ts';
import { OPTIONS_ONLY_FOR_COMPOSITES, type ProveOptions, refuseProof } from '../../../runs/library/prove-options.ts';
import { refuseVerifyOptionsExcept, SYSTEM_RUNS, type VerifySettings } from '../../../runs/library/verify-options.ts';
import { NO_DEADLOCK } from '../../../sims/generic/no-deadlock.ts';
import { GenericSystem } from '../../../sims/generic/system.ts';
import { verifyingGeneric } from '../../../sims/generic/verification.ts';
import type { SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import {
  allHold,
  type SearchSizeLimits,
  type VerificationOutput,
} from '../../../sims/model-checker/verification-result.ts';
import type { System } from '../../../sims/system.ts';
import { ownComparison } from './compare-systems.ts';
import { loadUserModel, loadUserSystem } from './own-system.ts';
import { normalFormOfSystem } from './system-form.ts';

export const OWN_SEARCHES: Searches = {
  verifier({ file, inline }, options) {
    const own = loadUserSystem(file, inline.document);
    if (own instanceof GenericSystem) {
      refuseVerifyOptionsExcept(options, "a system of one's own", [
        'symmetry',
        'liveness',
        'closure',
        'deadlock',
        'runs',
      ]);
      return (settings, limits) => systemSearch(own, { ...settings, runs: options.runs ?? SYSTEM_RUNS }, limits);
    }
    refuseVerifyOptionsExcept(options, "a protocol of one's own", ['children', 'symmetry', 'deadMessages']);
    return (settings, limits) => protocolSearch(own, settings, limits);
  },
  proof: protocolProof,
  ownComparison,
  replayModelOf: (saved, system) => (isOfGenericEngine(saved) ? genericReplayModel : protocolWalkable)(saved, system),
};

/** `check` cannot judge the traces of an own model, because its properties are in its own file. */
const withoutTraces = (verified: VerificationOutput): VerificationOutput => ({ ...verified, traces: [] });

function systemSearch(
  system: GenericSystem,
  { symmetry, closure, deadlock = false, runs }: VerifySettings,
  limits: SearchSizeLimits,
): PreparedVerification {
  if (deadlock && system.properties.some(({ id }) => id === NO_DEADLOCK.id))
    throw usageError(`--deadlock adds the property ${NO_DEADLOCK.id}: give the one in ${system.name} another name`);
  const settings = { symmetry, liveness: closure, ...limits };
  const crossCheckRuns = integerFrom('--runs', runs, 0, 1_000_000);
  const search = (each: GenericSystem) =>
    verifyingGeneric(each, {
      ...settings,
      crossCheckRuns,
      deadlock: deadlock ? 'fails' : 'warns',
      namesIdleHandlers: true,
      refusesHiddenState: true,
      madeUpTries: someSucceedsWithinTimeout,
    });
  return {
    plan: classified('verification', {
      draft: system.name,
      settings: { ...settings, runs: crossCheckRuns, ...(deadlock && { deadlock }) },
    }),
    test: normalFormOfSystem(system),
    reported: withoutTraces,
    verify: (control) => verifyWithEnginePlan(system, { properties: system.properties, search }, control),
  };
}

function protocolSearch(
  system: ProtocolSystem,
  { children, symmetry, deadMessages }: VerifySettings,
  limits: SearchSizeLimits,
): PreparedVerification {
  const participants =
    children === undefined
      ? system.sent.protocol.participants
      : integerFrom('--children', children, 1, MOST_PARTICIPANTS);
  const settings = { participants, symmetry, deadMessages, ...limits };
  return {
    plan: classified('verification', { draft: system.name, settings }),
    test: normalFormOfSystem(system),
    reported: withoutTraces,
    file: FILE_DETAILS_BY_DRAFT.get(system.sent.protocol),
    verify: (control) =>
      judgeSpareHandlers(
        system,
        (each) =>
          verifyWithEnginePlan(
            each,
            { properties: each.properties, search: (own) => verifyingProtocol(own, settings) },
            control,
          ),
        allHold,
      ),
  };
}

function protocolProof({ file, inline }: ResolvedInputs, options: ProveOptions): PreparedProof {
  const system = loadUserModel(file, inline.document);
  if (!(system instanceof ProtocolSystem))
    refuseProof(
      `${file}: a system of one's own`,
      'a proof needs participants that meet only through a coordinator, as defineProtocol has them',
    );
  refuseOptionsWithoutEffect(options, "a protocol of one's own", (option) =>
    ['draft', ...OPTIONS_ONLY_FOR_COMPOSITES].includes(option),
  );
  if (!system.sent.protocol.properties.some((property) => 'never' in property))
    refuseProof(`${file}: a protocol without a "never" property`, 'only those are proved');
  const provable = provableProtocol(system);
  return {
    provable,
    test: normalFormOfSystem(system),
    file: FILE_DETAILS_BY_DRAFT.get(system.sent.protocol),
    faults: provable.settings.map(({ name }) => name),
    around: (prove) =>
      judgeSpareHandlers(
        system,
        (each) => prove(provableProtocol(each)),
        ({ result }) => result.properties.every(({ required, verdict }) => !required || verdict === 'proved'),
      ),
  };
}

function protocolWalkable(saved: SavedPath, system: System): Parsed<PathReplayModel> {
  if (!(system instanceof ProtocolSystem)) return refusedAsOtherKindOfModel(system);
  return replayModelOfSetting(protocolSettingSchema, saved, ({ participants }) =>
    protocolExplorable(system, participants),
  );
}
