/**
 * Turns the options of `finality verify` and `explore` into the model checker's input: the composite that is run (`Act`), and the bounds, which say how often
 * each fault may happen.
 */
import type { Draft } from '../../model/composite/draft.ts';
import { type Act, actWithPreparingCopies } from '../../sims/composite/act.ts';
import { parseAllowOption } from '../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../../sims/systems/composite/model-checked/bounds.ts';
import { EXIT } from '../exit.ts';
import { InputError, usageError } from '../input-error.ts';
import { compositeFrom, type ReadingOptions } from './composite-file.ts';
import { choiceFrom, integerFrom } from './documents.ts';

export interface ExplorationOptions extends ReadingOptions {
  readonly children?: string | number;
  readonly composites: string | number;
  readonly allow: string;
  readonly logAccess: 'atomic' | 'split';
}

/** The act of a document, and the draft under the profile that it claims. */
export function exploredAct(
  file: string,
  asked: Draft,
  options: ExplorationOptions,
): { readonly act: Act; readonly draft: Draft } {
  const { act, draft } = compositeFrom(file, asked, options);
  const { children } = options;
  return {
    act: children === undefined ? act : actWithPreparingCopies(act, integerFrom('--children', children, 1, 16)),
    draft,
  };
}

export function boundsFrom(options: ExplorationOptions, draft: Draft): CompositeBounds {
  const composites = integerFrom('--composites', options.composites, 1, 2) === 2 ? 2 : 1;
  // A dishonest (`rogue`) coordinator may lie twice by default.
  const rogueActs = draft.rules.coordinator === 'rogue' ? 2 : 0;
  const logAccess = choiceFrom('--log-access', options.logAccess, ['atomic', 'split']);
  const bounds = { ...FAULT_FREE, logAccess, composites, rogueActs, ...boundsNamed(options.allow) } as const;
  if (composites === 2 && bounds.secondCoordinator) refuseWithTwoComposites('--allow second-coordinator');
  return bounds;
}

function boundsNamed(allow: string): Partial<CompositeBounds> {
  const read = parseAllowOption(allow);
  if (!read.ok) throw new InputError(`--allow ${allow}`, read.problems, EXIT.usage);
  return read.value;
}

/** A command calls this before it reads a draft file, which takes seconds. */
export function refuseUnknownFaults(allow: string | undefined): void {
  if (allow !== undefined) boundsNamed(allow);
}

export function refuseWithTwoComposites(option: string): never {
  throw usageError(`--composites 2 and ${option} cannot be explored together: leave one of them out`);
}
