/** The act and the bounds of an exploration, from its options. */
import type { Draft } from '../../model/composite/draft.ts';
import { type Act, resized } from '../../sims/composite/act.ts';
import { MODEL_CHECKED_FAULTS } from '../../sims/composite/faults.ts';
import { allowedFrom, boundFrom, formOf } from '../../sims/systems/composite/model-checked/allow-option.ts';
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

/** `--allow` had an option for each of its names. They are still read, but no longer shown. */
export const EARLIER: readonly {
  readonly row: (typeof MODEL_CHECKED_FAULTS)[number];
  readonly flag: string;
  readonly option: string;
}[] = MODEL_CHECKED_FAULTS.map((row) => {
  const flag = `--${row.bound.limits.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  return { row, flag, option: row.bound.kind === 'switch' ? flag : `${flag} <value>` };
});

/** The act of a document, and the draft under the profile that it claims. */
export function exploredAct(
  file: string,
  asked: Draft,
  options: ExplorationOptions,
): { readonly act: Act; readonly draft: Draft } {
  const { act, draft } = compositeFrom(file, asked, options);
  const { children } = options;
  return { act: children === undefined ? act : resized(act, integerFrom('--children', children, 1, 16)), draft };
}

export function boundsFrom(options: ExplorationOptions, draft: Draft): CompositeBounds {
  const composites = integerFrom('--composites', options.composites, 1, 2) === 2 ? 2 : 1;
  const rogueActs = draft.rules.coordinator === 'rogue' ? 2 : 0;
  const logAccess = choiceFrom('--log-access', options.logAccess, ['atomic', 'split']);
  const bounds = { ...FAULT_FREE, logAccess, composites, rogueActs, ...allowed(options) } as const;
  if (composites === 2 && bounds.secondCoordinator) refuseBesideTwoComposites('--allow second-coordinator');
  return bounds;
}

function boundsNamed(allow: string): Partial<CompositeBounds> {
  const read = allowedFrom(allow);
  if (!read.ok) throw new InputError(`--allow ${allow}`, read.problems, EXIT.usage);
  return read.value;
}

/** A command calls this before it reads a draft file, which takes seconds. */
export function refuseUnknownFaults(allow: string | undefined): void {
  if (allow !== undefined) boundsNamed(allow);
}

function allowed(options: ExplorationOptions): Partial<CompositeBounds> {
  return Object.assign({}, boundsNamed(options.allow), ...EARLIER.map((each) => earlier(each, options)));
}

function earlier({ row, flag }: (typeof EARLIER)[number], options: object): Partial<CompositeBounds> {
  const value = (options as Readonly<Partial<Record<string, string | true>>>)[row.bound.limits];
  if (value === undefined) return {};
  const bounds = boundFrom(row, value === true ? undefined : value);
  if (bounds !== undefined) return bounds;
  throw usageError(`${flag} ${value}: not possible; use --allow ${formOf(row)}`);
}

export function refuseBesideTwoComposites(option: string): never {
  throw usageError(`--composites 2 and ${option} cannot be explored together: leave one of them out`);
}
