/**
 * Finds the line of an SQL statement in the user's files without a traced process, and reads the code around a line for a report. `undefinedIfThrows` returns
 * undefined if its function throws, so a file that cannot be read is skipped.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { extname, resolve } from 'node:path';
import { decodeUrlPart } from '../../../model/lenient.ts';
import { undefinedIfThrows } from '../../io/launch/tree.ts';
import { withoutCredentials } from './credentials.ts';
import type { Frame } from './entries.ts';

const LARGEST_FILE = 1_000_000;
const MOST_FILES = 20_000;
/** Only these files are searched and quoted, so no report shows a file of settings or of keys. */
const CODE = /^\.([cm]?[jt]sx?|py|go|java|kt|scala|rb|php|cs|fs|rs|exs?|erl|clj|swift|dart|c|cc|cpp|h|pl|lua|sql)$/;
/** A shorter statement, such as COMMIT, is also sent by libraries. */
const SHORTEST_STATEMENT = 20;
const LINES_AROUND = 2;
/** A longer line probably belongs to a minified bundle. */
const LONGEST_LINE = 400;
/** sqlcommenter writes `file='app%2Fpay.go%3A31'`, and Rails `source_location='app/pay.rb:31:in …'` or `line:app/pay.rb:31`. */
const PLACE_IN_COMMENT = /\/\*(?:(?!\*\/).)*?\b(?:file|source_location|line)(?:='|:)([^',]+?):(\d+)/s;

function codeIn(file: string): string | undefined {
  const isCode = CODE.test(extname(file)) && (undefinedIfThrows(() => statSync(file).size) ?? Infinity) <= LARGEST_FILE;
  return isCode ? undefinedIfThrows(() => readFileSync(file, 'utf8')) : undefined;
}

/** Returns the lines around this one without their credentials, unless its file has no such line. */
export function linesAround({ file, line }: Frame): { firstLine: number; lines: readonly string[] } | undefined {
  const all = codeIn(file)?.split(/\r?\n/) ?? [];
  const firstLine = Math.max(1, line - LINES_AROUND);
  const lines = all.slice(firstLine - 1, line + LINES_AROUND);
  if (line > all.length || lines.some(({ length }) => length > LONGEST_LINE)) return undefined;
  return { firstLine, lines: lines.map((text, offset) => withoutCredentials(text, all[firstLine - 2 + offset])) };
}

export class SourceFiles {
  private readonly folder: string;
  /** The code of each file that git tracks below the folder. */
  private tracked: ReadonlyMap<string, string> | undefined;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Returns the line that a comment of the statement names, or else the only string in the code that has the statement's very text. */
  placeOf(statement: string): Frame | undefined {
    return this.namedInComment(statement) ?? this.writtenOnce(statement);
  }

  private namedInComment(statement: string): Frame | undefined {
    const comment = statement.match(/\/\*.*?\*\//gs)?.at(-1) ?? '';
    const [, path, line] = PLACE_IN_COMMENT.exec(decodeUrlPart(comment)) ?? [];
    const frame = path === undefined ? undefined : { file: resolve(this.folder, path), line: Number(line) };
    return frame !== undefined && frame.line > 0 && linesAround(frame) !== undefined ? frame : undefined;
  }

  private writtenOnce(statement: string): Frame | undefined {
    const words = statement
      .replace(/[\s;]+$/, '')
      .trim()
      .split(/\s+/);
    if (words.join(' ').length < SHORTEST_STATEMENT) return undefined;
    const text = words.map((word) => RegExp.escape(word)).join('\\s+');
    const wholeString = new RegExp(`${text}(?<=["'\`]\\s*${text})(?=[\\s;]*["'\`])`, 'g');
    this.tracked ??= this.readTracked();
    const places = [...this.tracked].flatMap(([file, code]) =>
      [...code.matchAll(wholeString)].map(({ index }) => ({ file, line: code.slice(0, index).split('\n').length })),
    );
    return places.length === 1 ? places[0] : undefined;
  }

  /** With too many files, nothing is searched, since a text could stand a second time in one that was left out. */
  private readTracked(): ReadonlyMap<string, string> {
    const options = { cwd: this.folder, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 26 } as const;
    const listed = undefinedIfThrows(() => execFileSync('git', ['ls-files', '-z'], options))?.split('\0') ?? [];
    const files = listed.filter((name) => CODE.test(extname(name))).map((name) => resolve(this.folder, name));
    return new Map(files.length > MOST_FILES ? [] : files.map((file) => [file, codeIn(file) ?? '']));
  }
}
