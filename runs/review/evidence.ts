/**
 * Runs the searches that back each issue of our review of the Internet-Draft (`issues.ts`): one that shows the violation, and one of the repaired draft. The
 * printed command and the search are made from the same options, so they cannot drift apart.
 */
import type { ReviewEvidence } from '../../properties/results/findings.ts';
import type { VerificationResult } from '../../properties/results/result.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../inputs/examples.ts';
import { verificationOf } from '../library/verify.ts';
import type { VerifyOptions } from '../library/verify-options.ts';

export interface ReviewSearch {
  /** The property that is violated, and that the repair restores. */
  readonly property: string;
  /** A system among the examples. Without it, the built-in composite is searched. */
  readonly file?: string;
  readonly options: VerifyOptions;
  /** The options that the repair replaces. */
  readonly repair: VerifyOptions;
  /** If the repair weakens the claim: the property that states the weaker one. */
  readonly weakerProperty?: string;
}

/** Seeded runs are left out, since they have other faults than the search. */
const optionsOf = ({ file, options }: ReviewSearch): VerifyOptions =>
  file === undefined ? { ...options, children: options.children ?? 2, runs: 0 } : options;

function flagsOf([option, value]: readonly [string, unknown]): readonly string[] {
  const flag = option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  if (typeof value === 'boolean') return [value ? `--${flag}` : `--no-${flag}`];
  if (typeof value === 'object') return Object.entries(value ?? {}).map(([name, each]) => `--${flag} ${name}=${each}`);
  return [`--${flag} ${value}`];
}

const commandOf = (search: ReviewSearch): string =>
  ['finality verify', search.file ?? [], ...Object.entries(optionsOf(search)).map(flagsOf)].flat().join(' ');

/** The draft of a search, if that is a file among the examples. */
const draftFileOf = ({ options: { draft } }: ReviewSearch): string | undefined =>
  typeof draft === 'string' && draft.startsWith('examples/') ? draft : undefined;

/** Only the search's own property is read, so closure is judged only where that is asked for. */
function resultOf(search: ReviewSearch): Promise<VerificationResult> {
  const file = search.file === undefined ? STRICT_EXAMPLE_PATH : pathInPackage(search.file);
  const draftFile = draftFileOf(search);
  return verificationOf(file, {
    ...optionsOf(search),
    ...(draftFile && { draft: pathInPackage(draftFile) }),
    closure: search.options.liveness === true,
  });
}

export async function runOf(search: ReviewSearch): Promise<Pick<ReviewEvidence, 'command' | 'run'>> {
  const command = commandOf(search);
  const found = (await resultOf(search)).failures.find(({ property }) => property === search.property);
  if (found === undefined) return { command, run: null };
  /** The name of a file, and so the id of its failure, has the path at which the package is installed. */
  const file = search.file ?? draftFileOf(search);
  const portable = file === undefined ? {} : { id: search.property, draft: file };
  return { command, run: { ...found, ...portable, replay: command } };
}

export async function evidenceOf(search: ReviewSearch): Promise<ReviewEvidence> {
  const repaired = { ...search, options: { ...search.options, ...search.repair } };
  const { properties, states } = await resultOf(repaired);
  const verdict = properties.find(({ property }) => property === (search.weakerProperty ?? search.property))?.verdict;
  const repair = verdict === 'held' || verdict === 'violated' ? verdict : 'not judged';
  return { ...(await runOf(search)), repairCommand: commandOf(repaired), repair, states };
}
