/**
 * Runs a traced program on a real database behind a relay. Each statement of the program has a mark, such as `mark-pool`, which stands once
 * in its source.
 */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { SourceLog } from '../../../../conformance/harness/source-lines/source-log.ts';
import type { StatementRecord } from '../../../../conformance/hooks/record/statements.ts';
import { copyForEachCase } from '../../../../conformance/hooks/stores/sql/sources.ts';
import { inFolder } from '../../hooks/run.ts';

type Naming = 'right' | 'none' | 'wrong';

export const markOf = ({ contents }: StatementRecord) => /mark-[a-z-]+/.exec(JSON.stringify(contents().pieces))?.[0];

function namingOf(statement: StatementRecord): readonly (readonly [string, Naming])[] {
  const [mark, frame] = [markOf(statement), statement.frames?.[0]];
  if (mark === undefined) return [];
  if (frame === undefined) return [[mark, 'none']];
  const line = readFileSync(frame.file, 'utf8').split('\n')[frame.line - 1];
  return [[mark, line?.includes(mark) ? 'right' : 'wrong']];
}

export async function tracedStatements(kind: 'postgres' | 'mysql', [program = '', ...words]: readonly string[]) {
  const source = copyForEachCase({ kind });
  const statements: StatementRecord[] = [];
  await inFolder(async (folder) => {
    const log = new SourceLog(folder);
    const user = {
      record: (statement: StatementRecord) => void statements.push(statement),
      framesAt: (port: number) => log.framesAt(port),
      watchProcesses: () => () => false,
      beforeFault() {},
      namesOfOrders: () => [],
    };
    const store = await source.open({ user, locks: new Set(), setUp: async () => {}, siteWithClock: undefined });
    const env = log.tracing({ ...process.env, DATABASE_URL: store.url, PGSSLMODE: 'disable' });
    await promisify(execFile)(program, words, { env }).finally(() => store.close().then(() => log.close()));
  }).finally(() => source.end?.());
  return statements;
}

export const namingsIn = async (kind: 'postgres' | 'mysql', command: readonly string[]) =>
  namingsOf(await tracedStatements(kind, command));

/** Returns for each mark how its statements were named, as `right`, or as `none, right` if some of them have got no line. */
export function namingsOf(statements: readonly StatementRecord[]) {
  const byMark = Map.groupBy(statements.flatMap(namingOf), ([mark]) => mark);
  return Object.fromEntries(
    [...byMark].map(([mark, all]) => [mark, [...new Set(all.map(([, naming]) => naming))].sort().join(', ')]),
  );
}
