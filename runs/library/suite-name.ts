/**
 * The name by which baselines and policies tell a suite from others, such as
 *
 *     [cards] services/cards/hooks.test.ts > hooks conformance #2
 *
 * It has vitest's project, the test file from the working directory, the title, and a number if an earlier suite of that
 * file has the same title. So the name is the same on every machine, under every filter and in every shard of the runner.
 * It does not change with the suite's options, or if other tests and suites are added.
 */
import { relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { usageError } from '../input-error.ts';

interface NameParts {
  readonly project?: string | undefined;
  readonly file: string | undefined;
  readonly title: string;
  /** How many earlier suites of the file have the same title. */
  readonly namesakes: number;
}

export function nameOfSuite({ project, file, title, namesakes }: NameParts): string {
  const ofProject = project ? `[${project}] ` : '';
  const ofFile = file === undefined ? '' : `${relative('', file).replaceAll(sep, '/')} > `;
  return `${ofProject}${ofFile}${title}${namesakes === 0 ? '' : ` #${namesakes + 1}`}`;
}

/** By the name of a suite without the option `name`, the function that this process has tested under it. */
const targetOfUnnamedSuite = new Map<string, unknown>();

/** Refuses a second function under the same name, since an entry of a baseline would excuse the failures of both. */
export function claimUnnamedSuite(suite: string, target: unknown): void {
  if ((targetOfUnnamedSuite.get(suite) ?? target) !== target)
    throw usageError(
      `another function has been tested as "${suite}" already, and the CI gate could not tell their records apart`,
      "Give each call of runConformance its own option name, such as name: 'cards'.",
    );
  targetOfUnnamedSuite.set(suite, target);
}

/** A file, a suite or a test of vitest. */
export interface TaskNode {
  readonly id: string;
  readonly name: string;
  /** It is `skip` for a test that a filter leaves out. */
  readonly mode?: string;
  readonly tasks?: readonly TaskNode[];
}

/** A suite of Mocha. */
export interface SuiteNode {
  readonly title: string;
  readonly file?: string;
  readonly parent?: SuiteNode;
  readonly suites?: readonly SuiteNode[];
}

const descendantsOf = <Node>(node: Node, childrenOf: (node: Node) => readonly Node[] | undefined): readonly Node[] =>
  (childrenOf(node) ?? []).flatMap((child) => [child, ...descendantsOf(child, childrenOf)]);

export function sameTitledSuitesInVitest(suite: TaskNode | undefined, file: TaskNode | undefined): number | undefined {
  if (suite === undefined || file?.tasks === undefined) return undefined;
  const suites = descendantsOf(file, ({ tasks }) => tasks).filter(({ tasks }) => tasks !== undefined);
  return suites.filter(({ name }) => name === suite.name).indexOf(suite);
}

export function sameTitledSuitesInMocha(suite: SuiteNode | undefined): number | undefined {
  if (suite?.suites === undefined) return undefined;
  const rootOf = (node: SuiteNode): SuiteNode => (node.parent ? rootOf(node.parent) : node);
  const suites = descendantsOf(rootOf(suite), (node) => node.suites);
  return suites.filter(({ title, file }) => title === suite.title && file === suite.file).indexOf(suite);
}

/** A frame is `at name (PATH:1:2)` or `at PATH:1:2`, where the path is absolute or a file's URL. */
const FILE_OF_FRAME = /^\s*at (?:async |.*? \()?((?:file:|\/|[A-Za-z]:).*):\d+:\d+\)?$/m;

/** The file that has called this running function. */
export function fileOfCaller(callee: (...args: never[]) => unknown): string | undefined {
  const holder: { stack?: unknown } = {};
  Error.captureStackTrace(holder, callee);
  const file = FILE_OF_FRAME.exec(String(holder.stack))?.[1];
  return file?.startsWith('file:') ? fileURLToPath(file) : file;
}
