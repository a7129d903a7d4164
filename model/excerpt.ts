/** Shortens text from outside, such as the output of a program under test, before an error message quotes it. */

export const MAX_EXCERPT = 500;

/** The characters after the last space, quote or bracket. */
const LAST_WORD = /[^\s"[\]{}<>]*$/;

/**
 * Returns `text` if it is short. Otherwise it returns the beginning, and says how many characters are left out. A
 * caller that has only the beginning of a long text passes the length of the whole text as `wholeLength`.
 *
 * The cut never falls inside a word. `runs/secrets.ts` later replaces the secrets in all output by `***`, and it would
 * not recognize half of a secret.
 */
export function excerpt(text: string, wholeLength: number = text.length): string {
  if (wholeLength <= MAX_EXCERPT) return text;
  const start = text.slice(0, MAX_EXCERPT).replace(LAST_WORD, '');
  return `${start} (and ${wholeLength - start.length} more characters)`;
}
