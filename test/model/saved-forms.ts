/** The ways in which editors, Windows and other tools save a text again. */
import { gzipSync } from 'node:zlib';

const utf8 = (text: string): Uint8Array => Buffer.from(text);
const utf16le = (text: string): Uint8Array => Buffer.from(text, 'utf16le');
const utf16be = (text: string): Uint8Array => Buffer.from(text, 'utf16le').swap16();

export const ENCODINGS: Readonly<Record<string, (text: string) => Uint8Array>> = {
  'UTF-8': utf8,
  'UTF-8 with a mark': (text) => utf8(`\uFEFF${text}`),
  'UTF-16 LE with a mark': (text) => utf16le(`\uFEFF${text}`),
  'UTF-16 BE with a mark': (text) => utf16be(`\uFEFF${text}`),
  CRLF: (text) => utf8(text.replaceAll('\n', '\r\n')),
};

/** All of it at once, as PowerShell and an archiver leave it. */
export const packedOnWindows = (text: string): Uint8Array =>
  gzipSync(utf16le(`\uFEFF${text.replaceAll('\n', '\r\n')}`));

/** Pretty-printed, with comments and trailing commas. */
export const commented = (value: unknown): string =>
  JSON.stringify(value, null, 2)
    .replace(/([^[{,])\n/g, '$1,\n')
    .replaceAll('\n', ' // a "note" {\n/* ] */');

/** Forms of a list of lines. */
export const LAYOUTS: Readonly<Record<string, (lines: readonly object[]) => string>> = {
  'one a line': (lines) => lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  'without the last line break': (lines) => lines.map((line) => JSON.stringify(line)).join('\n'),
  'with blank lines and comments': (lines) =>
    lines.map((line) => `\n# a {\n${JSON.stringify(line)} // b\n \n`).join(''),
  'in a code fence': (lines) => ['```json', ...lines.map((line) => JSON.stringify(line)), '```'].join('\n'),
  'with commas': (lines) => lines.map((line) => `${JSON.stringify(line)},\n`).join(''),
  'a minified array': (lines) => JSON.stringify(lines),
  'a pretty array': (lines) => JSON.stringify(lines, null, '\t'),
  'an array with comments': commented,
  'pretty objects': (lines) => lines.map((line) => JSON.stringify(line, null, 2)).join('\n'),
  'pretty objects without indentation': (lines) =>
    lines.map((line) => JSON.stringify(line, null, 1).replace(/^ +/gm, '')).join('\n'),
};
