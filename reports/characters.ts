/**
 * Text from files and traces is not trusted: it may contain line breaks, terminal commands, characters that change the
 * reading direction, or halves of surrogate pairs. They are shown as escapes and have no effect.
 */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029\ufffe\uffff]/gu;
const NOT_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

const escaped = (character: string): string => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;

/** The text on one line, without anything that a terminal would execute. */
export function sanitizedLine(text: string): string {
  return text.replace(UNPRINTABLE, escaped);
}

/** Removes characters that XML 1.0 forbids even as references. */
export function escapeNonXml(text: string): string {
  return text.replace(NOT_XML, escaped);
}

/** For formats whose readers refuse long texts: at most `max` code units, and never half a surrogate pair. */
export function truncated(text: string, max: number): string {
  if (text.length <= max) return text;
  const cut = text.slice(0, Math.max(0, max - 1));
  return `${/[\ud800-\udbff]$/.test(cut) ? cut.slice(0, -1) : cut}…`;
}

/** 1234567 as 1,234,567, in every locale. */
export function formatNumber(count: number): string {
  return Number.isSafeInteger(count) ? String(count).replace(/\B(?=(\d{3})+$)/g, ',') : String(count);
}

/** `1 run`, `1,000 runs`. */
export function countWithNoun(count: number, singular: string, plural: string = `${singular}s`): string {
  return `${formatNumber(count)} ${count === 1 ? singular : plural}`;
}
