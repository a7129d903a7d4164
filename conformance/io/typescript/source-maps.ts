/** tsc moves the lines of a file, so the positions in a stack trace need its source map. */
import { SourceMap } from 'node:module';

const maps = new Map<string, string>();

export const rememberSourceMap = (file: string, map: string): void => void maps.set(file, map);

/** A position is written as `:23:5`. */
export function positionInSource(file: string, position: string): string {
  const map = maps.get(file);
  if (map === undefined) return position;
  const [, line = 1, column = 1] = position.split(':').map(Number);
  const entry = new SourceMap(JSON.parse(map)).findEntry(line - 1, column - 1);
  return 'originalLine' in entry ? `:${entry.originalLine + 1}:${entry.originalColumn + 1}` : position;
}
