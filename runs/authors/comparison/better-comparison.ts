/**
 * Suggests a better command when the baseline is a `published` draft. Such a draft already breaks some claims, so the comparison cannot show whether the
 * change breaks them too. The suggestion compares with `reference`, or adds the basic repairs to both drafts.
 */
import { BASIC_REPAIRS, draftNameSuffixFor } from '../../../model/composite/repairs.ts';
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import { shellWordOfDraftName } from '../../../model/shell-word.ts';
import type { ComparisonResult } from '../../../properties/results/result.ts';
import type { Pair } from './options.ts';

interface NamedDraft {
  readonly name: string;
  readonly base: string;
  /** Present if the draft is a user's file, and not only a name with switches. */
  readonly written?: object;
}

/** Returns undefined unless the baseline is a published draft without any switch. */
export function recommendedComparison([baseline, changed]: Pair<NamedDraft>): ComparisonResult['betterComparison'] {
  if (baseline.name !== baseline.base || !baseline.base.endsWith('published')) return undefined;
  const reference = baseline.base.replace('published', 'reference');
  const comparing = (first: string, second: string): string =>
    `finality compare ${first} ${shellWordOfDraftName(second)}`;
  const advice = `To see what the change itself breaks, compare with ${reference}`;
  if (changed.name === reference) return undefined;
  if (changed.base === reference) return { advice, command: comparing(reference, changed.name) };
  if (changed.written === undefined)
    return { advice, command: comparing(reference, changed.name.replace(changed.base, reference)) };
  if (reference !== 'reference')
    return {
      advice: `${advice}. Write extends: '${reference}' in the file, and run`,
      command: comparing(reference, changed.name),
    };
  const repairs = draftNameSuffixFor(BASIC_REPAIRS, REFERENCE_SWITCHES);
  return {
    advice: `To see all that the change breaks, let the file extend reference. For Theorem 1 and NoSplit, two repairs are enough`,
    command: comparing(`${baseline.name}${repairs}`, `${changed.name}${repairs}`),
  };
}
