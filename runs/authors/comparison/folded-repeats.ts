/**
 * Shortens a printed run in which a party retries endlessly. For example, the steps `a b a b a b a b` become `a b (the previous 2 steps happen 3 more times)`.
 */

const LONGEST_LOOP = 8;
const LEAST_REPEATS = 3;

/** How often the `length` steps from `start` on are repeated directly afterwards. */
function repeatsAt(texts: readonly string[], start: number, length: number): number {
  let end = start + length;
  while (end < texts.length && texts[end] === texts[end - length]) end++;
  return Math.floor((end - start) / length) - 1;
}

/** `noteStep` makes the step that stands for the repeats. */
export function withRepeatedStepsCollapsed<Step extends { readonly text: string }>(
  steps: readonly Step[],
  noteStep: (text: string) => Step,
): readonly Step[] {
  const texts = steps.map(({ text }) => text);
  const lengths = Array.from({ length: LONGEST_LOOP }, (_, index) => index + 1);
  const folded: Step[] = [];
  for (let start = 0; start < steps.length;) {
    const length = lengths.find((each) => repeatsAt(texts, start, each) >= LEAST_REPEATS);
    if (length === undefined) {
      folded.push(steps[start++] as Step);
      continue;
    }
    const repeats = repeatsAt(texts, start, length);
    const subject = length === 1 ? 'step happens' : `${length} steps happen`;
    folded.push(...steps.slice(start, start + length), noteStep(`(the previous ${subject} ${repeats} more times)`));
    start += length * (repeats + 1);
  }
  return folded;
}
