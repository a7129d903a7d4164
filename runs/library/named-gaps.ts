/**
 * Keeps the output of a green suite short. A *gap* is a line under `Not tested`. The suites of one test file mostly have the same gaps, so
 * only the first suite that has a gap prints it.
 */
import { countWithNoun } from '../../reports/characters.ts';
import type { SuiteLocation } from './test-runner.ts';

interface Suite {
  readonly title: string;
  /** Stays the same if a runner repeats a test or a file in one process. */
  readonly id: string;
}

/** For each test file, the suite that has printed each gap. */
const namedInFile = new Map<string, Map<string, Suite>>();

/** Returns the gaps that no other suite of the test file has printed, and for each other suite a line that counts the rest. */
export function withoutGapsAlreadyPrinted(
  gaps: readonly string[],
  title: string,
  place: SuiteLocation,
): readonly string[] {
  const { testFile, suiteId: id = title } = place;
  if (testFile === undefined) return gaps;
  const namedBy = namedInFile.get(testFile) ?? new Map<string, Suite>();
  namedInFile.set(testFile, namedBy);
  const newGaps: string[] = [];
  const repeatsOfSuite = new Map<string, number>();
  for (const gap of gaps) {
    const first = namedBy.get(gap) ?? { title, id };
    namedBy.set(gap, first);
    if (first.id === id) newGaps.push(gap);
    else repeatsOfSuite.set(first.title, (repeatsOfSuite.get(first.title) ?? 0) + 1);
  }
  const references = [...repeatsOfSuite].map(
    ([other, count]) => `${countWithNoun(count, 'gap')} that "${other}" has named`,
  );
  return [...newGaps, ...references];
}

/** A green run prints at most so many words, since a longer text is not read. */
const MOST_WORDS = 100;

const wordsIn = (lines: readonly string[]): number => lines.join(' ').split(/\s+/).length;

/** Returns as many of the first lines as fit, and a line that counts the others. The largest gap comes first. */
export function withinWordLimit(lines: readonly string[]): readonly string[] {
  for (let count = lines.length; ; count--) {
    const more = `\`verbose: true\` prints ${countWithNoun(lines.length - count, 'more gap or note', 'more gaps and notes')}.`;
    const shown = count === lines.length ? lines : [...lines.slice(0, count), more];
    if (count === 0 || wordsIn(shown) <= MOST_WORDS) return shown;
  }
}
