/**
 * Reduces an exception in a user's code to plain data, which can cross a pipe and go into a report: one line of message, and the stack frames in the user's own
 * files.
 */

import { isAbsolute, relative } from 'node:path';
import { decodeUrlPart } from '../../model/lenient.ts';
import { fieldsOf } from './fields.ts';
import { builtFile, IS_SOURCE, pathInPackage } from './package-files.ts';
import { positionInSource } from './typescript/source-maps.ts';

export interface Thrown {
  readonly message: string;
  /** The frames in the user's own files, the innermost first, as `src/ledger.ts:23:5`. */
  readonly stack: readonly string[];
}

const MAX_FRAMES = 6;
const MAX_CAUSES = 3;
const MAX_MESSAGE = 500;
const FRAME = /^\s+at (async )?(?:.*? \()?(file:\/\/)?(.+?)(:\d+:\d+)\)?$/;
/** Node lists the files that have led to a missing module, which the frames show too. */
const REQUIRE_STACK = /\nRequire stack:.*/s;
/** An ORM throws messages of several lines, and a report shows each on one. */
const LINE_BREAK = /[\r\n\t]\s*/g;
/** The folders of this package's own code, which runs either from its sources or from its build. */
const OUR_FOLDERS = IS_SOURCE ? ['conformance/', 'runs/'].map(pathInPackage) : [builtFile('../')];

/** A place in one of the user's own files, whose path is absolute. */
export interface UserStackFrame {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** The function is not running, and only awaits the code above it. */
  readonly isAwaiting: boolean;
}

/** Returns the frames of a stack trace that lie in the user's own files, the innermost first. */
export function userFramesIn(stack: string): readonly UserStackFrame[] {
  return stack.split('\n').flatMap((text) => {
    const [, awaiting, scheme, written = '', position = ''] = FRAME.exec(text) ?? [];
    const file = scheme === undefined ? written : decodeUrlPart(written);
    const isOurs = OUR_FOLDERS.some((folder) => file.startsWith(folder));
    if (!isAbsolute(file) || isOurs || file.includes('/node_modules/')) return [];
    const [, line = 1, column = 1] = positionInSource(file, position).split(':').map(Number);
    return { file, line, column, isAwaiting: awaiting !== undefined };
  });
}

/** An ORM puts the reason of the database into `cause`. */
function messageOf(error: unknown, causesLeft = MAX_CAUSES): string {
  const { message, code, cause } = fieldsOf(error);
  /** A connection that fails at several addresses has only a code. */
  const own = String(message || code || error)
    .replace(REQUIRE_STACK, '')
    .trim()
    .replace(LINE_BREAK, ' ')
    .slice(0, MAX_MESSAGE);
  const because = cause === undefined || cause === null || causesLeft === 0 ? '' : messageOf(cause, causesLeft - 1);
  return own.includes(because) ? own : `${own}, caused by: ${because}`;
}

export function summarizeThrown(error: unknown): Thrown {
  const { stack = '' } = fieldsOf(error);
  const frames = userFramesIn(String(stack)).slice(0, MAX_FRAMES);
  return {
    message: messageOf(error),
    stack: frames.map(({ file, line, column }) => `${relative('', file)}:${line}:${column}`),
  };
}

/** Returns the message and its place, as words that follow "post threw" in a report. */
export const thrownText = ({ message, stack: [place] }: Thrown): string =>
  place === undefined ? `"${message}"` : `"${message}" at ${place}`;
