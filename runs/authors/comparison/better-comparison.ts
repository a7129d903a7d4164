/** A published text breaks claims by itself, so a comparison with it cannot show that a change breaks them too. This finds one that can. */
import { BASIC_REPAIRS, suffixFor } from '../../../model/composite/repairs.ts';
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import { draftWord } from '../../../model/shell-word.ts';
import type { ComparisonResult } from '../../../properties/results/result.ts';
import type { Pair } from './options.ts';

interface NamedDraft {
  readonly name: string;
  readonly base: string;
  readonly written?: object;
}

/** Undefined unless the baseline is a published text as it is printed. */
export function betterComparison([baseline, changed]: Pair<NamedDraft>): ComparisonResult['betterComparison'] {
  if (baseline.name !== baseline.base || !baseline.base.endsWith('published')) return undefined;
  const reference = baseline.base.replace('published', 'reference');
  const comparing = (first: string, second: string): string => `finality compare ${first} ${draftWord(second)}`;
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
  const repairs = suffixFor(BASIC_REPAIRS, REFERENCE_SWITCHES);
  return {
    advice: `To see all that the change breaks, let the file extend reference. For Theorem 1 and NoSplit, two repairs are enough`,
    command: comparing(`${baseline.name}${repairs}`, `${changed.name}${repairs}`),
  };
}
