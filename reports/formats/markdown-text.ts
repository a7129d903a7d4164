/** Text and tables in GitHub's Markdown, in which nothing that a user has written becomes markup. */
import { sanitizedLine, truncated } from '../characters.ts';

/** Of one text after escaping. Only a hostile record has a longer one. */
const MAX_BYTES = 1_200;
/** The most that escaping and UTF-8 make of one character. */
const BYTES_PER_CHARACTER = 6;

const MARKUP = /[\\`*_[\]~#<>&$@|]|:(?=\/)|(?<=www)\./gi;

/** Escapes text so that it never becomes markup, a table cell, a link, a mention, an issue or a formula. */
export function escapeMarkdown(text: string): string {
  const whole = escaped(truncated(sanitizedLine(text), MAX_BYTES).trim());
  if (new TextEncoder().encode(whole).length <= MAX_BYTES) return whole || '(nothing)';
  return escaped(truncated(sanitizedLine(text).trim(), MAX_BYTES / BYTES_PER_CHARACTER));
}

const escaped = (text: string): string =>
  text.replace(MARKUP, (character) =>
    '\\`*_[]~#'.includes(character) ? `\\${character}` : `&#${character.codePointAt(0) ?? 0};`,
  );

/** Begins with an empty line. A table without rows is left out. */
export function markdownTable(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
  maxRows: number,
): readonly string[] {
  if (rows.length === 0) return [];
  const line = (cells: readonly string[]): string =>
    `| ${cells
      .slice(0, headings.length)
      .map((cell) => (cell === '' ? '' : escapeMarkdown(cell)))
      .join(' | ')} |`;
  const more = rows.length > maxRows ? ['', `${rows.length - maxRows} more.`] : [];
  return ['', line(headings), line(headings.map(() => '---')), ...rows.slice(0, maxRows).map(line), ...more];
}
