/**
 * Where a run was made. Several services often have the same checks under the same subject, so the place is what keeps
 * the known failure of one service from excusing another.
 */
import * as z from 'zod';
import type { RunHeader } from '../run/index.ts';

export interface RunLocation {
  readonly folder: string;
  /** Which suite of the folder the run is. Only a test of a real program has one. */
  readonly testSuite?: string | undefined;
}

/** What an entry of a baseline says of a place. What it leaves out matches every run. */
export type PlacePattern = { readonly [Name in keyof RunLocation]?: RunLocation[Name] | undefined };

/** The working directory of a run, from the root of the repository. */
export const folderOf = ({ folder }: RunHeader): string => folder ?? '.';

const planSchema = z.object({ role: z.string(), target: z.string(), testSuite: z.string() }).partial();

/** Only a test of a real program has these fields. */
const planOf = ({ kind, plan }: RunHeader): z.infer<typeof planSchema> =>
  (kind === 'conformance' && planSchema.safeParse(plan).data) || {};

/** The file and the title of a suite that a test file runs. A command has none, and neither has a record before 0.11.0. */
export const suiteInFileOf = (header: RunHeader): string | undefined => planOf(header).testSuite;

/** The suite of a command is known by its target. Hooks need no such name, because an excuse lists their bugs by target. */
export function placeOf(header: RunHeader): RunLocation {
  const { role, target, testSuite } = planOf(header);
  return { folder: folderOf(header), testSuite: testSuite ?? (role === 'hooks' ? undefined : target) };
}

export const isForPlace = (pattern: PlacePattern, { folder, testSuite }: RunLocation): boolean =>
  (pattern.folder ?? folder) === folder && (pattern.testSuite ?? testSuite) === testSuite;

/** Whether two runs are known to be of different suites in test files. */
export function areOtherSuites(a: RunHeader, b: RunHeader): boolean {
  const [first, second] = [suiteInFileOf(a), suiteInFileOf(b)];
  return first !== undefined && second !== undefined && first !== second;
}

/** As in `the suite "a.test.ts > hooks conformance" of the folder services/cards`. */
export function placeText({ folder = '.', testSuite }: PlacePattern): string {
  if (testSuite === undefined) return `the folder ${folder}`;
  return `the suite "${testSuite}"${folder === '.' ? '' : ` of the folder ${folder}`}`;
}
