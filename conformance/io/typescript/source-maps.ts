/**
 * Maps a position in a stack trace back to the user's TypeScript source. tsc moves the lines of a file, so `loader.ts` stores the source map of each file that
 * tsc has compiled, and `thrown.ts` looks positions up here.
 */
import { SourceMap } from 'node:module';

/** The maps are kept on `process`, since the script that traces a module's process is a separate bundle with its own copy of this file. */
const SHARED_MAPS = Symbol.for('composite-finality source maps');
const maps: Map<string, string> = Reflect.get(process, SHARED_MAPS) ?? new Map();
Reflect.set(process, SHARED_MAPS, maps);

export const rememberSourceMap = (file: string, map: string): void => void maps.set(file, map);

/** A position is written as `:23:5`. */
export function positionInSource(file: string, position: string): string {
  const map = maps.get(file);
  if (map === undefined) return position;
  const [, line = 1, column = 1] = position.split(':').map(Number);
  const entry = new SourceMap(JSON.parse(map)).findEntry(line - 1, column - 1);
  return 'originalLine' in entry ? `:${entry.originalLine + 1}:${entry.originalColumn + 1}` : position;
}
