/** Reads the user's model and the role that `--system` and `--as` name, for `finality test party` and `check --system`. */

import { TestedRole } from '../../../extras/own-models/party/tested-role.ts';
import { ProtocolSystem } from '../../../extras/own-models/protocol/system.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import type { SystemDefinition } from '../../../model/system/definition.ts';
import { SystemRefused } from '../../../model/system/model.ts';
import { filesOfOptions } from '../../../runs/fingerprints/asked-files.ts';
import { badInput, InputError, orThrow, usageError } from '../../../runs/input-error.ts';
import { type Count, integerFrom } from '../../../runs/inputs/documents.ts';
import { nameWithParameters, type SettingOptions } from '../../../runs/inputs/settings.ts';
import { resolveDraftInput } from '../../../runs/library/given.ts';
import { DEFAULT_MAX_STATES, type ModelOptions } from '../../../runs/library/tester.ts';
import { resolveRandomSeed } from '../../../runs/store/results.ts';
import { EXPORTS_A_DRAFT } from './own-file.ts';
import { buildModelWithOmissions, loadUserModel, type OwnModel } from './own-system.ts';

export interface SystemOptions extends ModelOptions, SettingOptions {
  /** The most states of the system that are searched. A larger model is tested on seeded runs. */
  readonly maxStates?: Count;
  /** The seed of the random paths through the model. */
  readonly seed?: string;
}

export interface GivenSystem {
  /** The name that reports use. */
  readonly name: string;
  readonly definition: SystemDefinition;
  /** Its file, and those that it imports. None if it was given as a value. */
  readonly files: readonly string[];
  readonly limits: { readonly maxStates: number; readonly seed: string };
}

/** `foundIn` is the system's name in a saved failure, whose parameters are taken over. */
export function loadSystemOfOptions(options: SystemOptions, foundIn?: string): GivenSystem {
  const { system, set, maxStates = DEFAULT_MAX_STATES, seed = '1' } = options;
  if (system === undefined) throw usageError('a party needs its model: give --system FILE and --as ROLE');
  const limits = {
    maxStates: integerFrom('--max-states', maxStates, 1, 5_000_000),
    seed: resolveRandomSeed(String(seed)),
  };
  const { name, definition: value } = resolveDraftInput(system);
  const own = partyModelFrom(nameWithParameters(name, set), value, foundIn);
  if (own instanceof ProtocolSystem)
    throw badInput(
      `${name} is a protocol, and a party needs a system`,
      'write it with defineSystem: docs/extras/own-models/own-systems.md',
    );
  const made = orThrow(name, buildModelWithOmissions(own, own.more));
  return {
    name: made.name,
    definition: made.definition,
    files: value === undefined ? filesOfOptions({ draft: name }) : [],
    limits,
  };
}

/** The reader of own models advises `--draft` for the file of a draft, and the commands for a party have no such option. */
function partyModelFrom(name: string, value?: object, foundIn?: string): OwnModel {
  try {
    return loadUserModel(name, value, foundIn);
  } catch (error) {
    if (!(error instanceof InputError) || error.problems[0]?.reason !== EXPORTS_A_DRAFT) throw error;
    throw badInput(
      `${name} is a draft, and a party needs a system`,
      'write it with defineSystem: docs/extras/own-models/own-systems.md',
    );
  }
}

export function testedRoleOf({ name, definition, limits }: GivenSystem, role: string | undefined): TestedRole {
  const roles = Object.keys(definition.roles);
  if (role === undefined) throw usageError(`give --as ROLE; the roles of ${name} are ${roles.join(', ')}`);
  if (!roles.includes(role))
    throw usageError(`--as ${role}: ${name} has no such role: ${nearestNameAdvice(role, roles)}`);
  const tested = new TestedRole(definition, role, limits);
  try {
    // Reading this getter searches the model, so that a mistake in the model is reported here.
    tested.searched;
  } catch (error) {
    if (!(error instanceof SystemRefused)) throw error;
    throw new InputError(name, [
      { pointer: '', reason: error.message, remedy: 'see docs/extras/own-models/own-systems.md' },
    ]);
  }
  return tested;
}
