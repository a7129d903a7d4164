/** An exception in a user's code, as data that can cross a pipe and go into a report. */

import { isAbsolute, relative } from 'node:path';
import { decoded } from '../../model/lenient.ts';
import { fieldsOf } from './fields.ts';
import { IS_SOURCE, packaged } from './package-files.ts';
import { positionInSource } from './typescript/source-maps.ts';

export interface Thrown {
  readonly message: string;
  /** The frames in the user's own files, the innermost first, as `src/ledger.ts:23:5`. */
  readonly stack: readonly string[];
}

const MAX_FRAMES = 6;
const MAX_CAUSES = 3;
const MAX_MESSAGE = 500;
const FRAME = /^\s+at (?:.*? \(|async )?(file:\/\/)?(.+?)(:\d+:\d+)\)?$/;
/** Node lists the files that have led to a missing module, which the frames show too. */
const REQUIRE_STACK = /\nRequire stack:.*/s;
/** An ORM throws messages of several lines, and a report shows each on one. */
const LINE_BREAK = /[\r\n\t]\s*/g;
const OUR_FOLDERS = (IS_SOURCE ? ['io/', 'kit/', 'harness/', 'conformance/', 'runs/'] : ['dist/']).map(packaged);

function ownFrame(line: string): readonly string[] {
  const [, scheme, file = '', position = ''] = FRAME.exec(line) ?? [];
  const path = scheme === undefined ? file : decoded(file);
  const isOurs = OUR_FOLDERS.some((folder) => path.startsWith(folder));
  return isAbsolute(path) && !isOurs && !path.includes('/node_modules/')
    ? [`${relative('', path)}${positionInSource(path, position)}`]
    : [];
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

export function thrownOf(error: unknown): Thrown {
  const { stack = '' } = fieldsOf(error);
  return { message: messageOf(error), stack: String(stack).split('\n').flatMap(ownFrame).slice(0, MAX_FRAMES) };
}

/** Continues "post threw". */
export const thrownText = ({ message, stack: [place] }: Thrown): string =>
  place === undefined ? `"${message}"` : `"${message}" at ${place}`;
