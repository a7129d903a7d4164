/**
 * Has the helpers that indent, wrap, label and shorten the lines of all terminal reports. They work on lists of lines. `joinedIntoLines` and `wrapped`
 * also escape control characters (`sanitizedLine`), since a text may come from a tested program.
 */
import { sanitizedLine } from '../characters.ts';

const WIDTH = 110;

export function indented(lines: readonly string[], by: string = '  '): readonly string[] {
  return lines.map((line) => (line === '' ? line : `${by}${line}`));
}

/** Joins items with a separator and breaks lines only between items. */
export function joinedIntoLines(items: readonly string[], separator: string, width: number = WIDTH): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const [index, item] of items.map(sanitizedLine).entries()) {
    const piece = index === items.length - 1 ? item : `${item}${separator}`;
    if (line !== '' && line.length + piece.trimEnd().length > width) {
      lines.push(line.trimEnd());
      line = '';
    }
    line += piece;
  }
  return line === '' ? lines : [...lines, line.trimEnd()];
}

/** Lines after a label; the second and later ones are indented to match the first. */
export function withHangingLabel(label: string, width: number, lines: readonly string[]): readonly string[] {
  return lines.map((line, index) => `${(index === 0 ? label : '').padEnd(width)}${line}`);
}

/**
 * All items if they need at most `budget` lines; otherwise the first few, a line with the number of omitted items, and
 * the last few.
 */
export function withMiddleOmitted(
  items: readonly string[],
  budget: number,
  missing: (count: number) => string,
): readonly string[] {
  if (items.length <= budget) return items;
  const first = Math.ceil((budget - 1) / 2);
  const last = Math.max(0, budget - 1 - first);
  return [...items.slice(0, first), missing(items.length - first - last), ...items.slice(items.length - last)];
}

/** A text on as many lines as it needs; nothing is cut. */
export const wrapped = (text: string, width: number = WIDTH): readonly string[] =>
  joinedIntoLines(text.split(' '), ' ', width);

/** Wraps one item of a list. Its later lines are indented, so that the items stay apart. */
export function wrappedWithHangingIndent(text: string, width: number): readonly string[] {
  if (text.length <= width) return [sanitizedLine(text)];
  const [first = '', ...later] = wrapped(text, width - 2);
  return [first, ...indented(later)];
}
