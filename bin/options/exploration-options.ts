/** What an exploration is of and what may go wrong in it: the same options wherever every schedule is meant. */
import { type Command, Option } from 'commander';
import type { Draft } from '../../model/composite/draft.ts';
import { EXIT } from '../../runs/exit.ts';
import { InputError, usageError } from '../../runs/input-error.ts';
import { compositeFrom, type ReadingOptions } from '../../runs/inputs/composite-file.ts';
import { integerFrom } from '../../runs/inputs/documents.ts';
import { type Act, resized } from '../../sims/systems/composite/act.ts';
import {
  allowanceLines,
  allowedFrom,
  boundFrom,
  formOf,
  MOST_ALLOWED,
} from '../../sims/systems/composite/explored/allowances.ts';
import { CALM, type CompositeBounds } from '../../sims/systems/composite/explored/bounds.ts';
import { EXPLORED } from '../../sims/systems/composite/mishaps.ts';

export interface ExplorationOptions extends ReadingOptions {
  readonly children?: string;
  readonly composites: string;
  readonly allow: string;
  readonly logAccess: 'atomic' | 'split';
}

/** `--allow` had an option for each of its names. They are still read, but no longer shown. */
const EARLIER = EXPLORED.map((row) => {
  const flag = `--${row.bound.limits.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  return { row, flag, option: row.bound.kind === 'switch' ? flag : `${flag} <value>` };
});

/** `allowed`: what may go wrong if `--allow` is not given. */
export function withExploration(command: Command, allowed: string): Command {
  command
    .option('--children <n>', 'number of required children, each like the first (default: as in the document)')
    .option('--allow <list>', 'all that may go wrong, joined by commas, or none: see below', allowed)
    .option('--composites <n>', '2: another list under the same id has the same children at the same sinks', '1')
    .addOption(
      new Option('--log-access <how>', 'an access to the log is one step, or three: request, effect and reply')
        .choices(['atomic', 'split'])
        .default('atomic'),
    )
    .option('--despite-lint', 'go on if the lint refuses the document');
  for (const { option } of EARLIER) command.addOption(new Option(option).hideHelp());
  return command;
}

export const ALLOWANCE_HELP = `What may go wrong (--allow). N counts over all parties together, ${MOST_ALLOWED} at most; a name alone means once, or always.
${allowanceLines().join('\n')}`;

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
  const bounds = { ...CALM, logAccess: options.logAccess, composites, rogueActs, ...allowed(options) } as const;
  if (composites === 2 && bounds.secondCoordinator) refuseBesideTwoComposites('--allow second-coordinator');
  return bounds;
}

function allowed(options: ExplorationOptions): Partial<CompositeBounds> {
  const read = allowedFrom(options.allow);
  if (!read.ok) throw new InputError(`--allow ${options.allow}`, read.problems, EXIT.usage);
  return Object.assign({}, read.value, ...EARLIER.map((each) => earlier(each, options)));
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
