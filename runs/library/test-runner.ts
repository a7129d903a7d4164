/**
 * Registers a suite with vitest, Jest, node:test or Mocha, and hides how they differ: in skipping a test that has begun, in keeping tests in
 * order, in timeouts, and in telling the test file. `describe.ts` calls `registerSuite`. The *namesakes* of a suite are the earlier suites of
 * its file with the same title.
 */
import { relative, resolve, sep } from 'node:path';
import {
  nameOfSuite,
  type SuiteNode,
  sameTitledSuitesInMocha,
  sameTitledSuitesInVitest,
  type TaskNode,
} from './suite-name.ts';

/** What every test runner has: `import { describe, it } from 'vitest'`, or from `@jest/globals` or `node:test`. */
export interface TestRunner {
  /** The function `describe` of vitest, Jest or `node:test`. */
  readonly describe: (name: string, body: () => void) => unknown;
  /** The function `it` or `test` of the same runner. */
  readonly it: (name: string, body: () => Promise<void>) => unknown;
}

/** Where a suite is, as far as the runner tells. */
export interface SuiteLocation {
  /** Without it, two suites with the same options would count as one run and its repeat. */
  readonly suiteId?: string | undefined;
  /** The name by which baselines and policies know the suite. See `suite-name.ts`. */
  readonly testSuite?: string | undefined;
  readonly testFile?: string | undefined;
  /** The root of vitest's project. Under `projects`, that is not the working directory. */
  readonly projectRoot?: string | undefined;
  /** The runner may leave some tests of the suite out, as under a filter of names. */
  readonly isFiltered?: boolean;
}

export interface RunningTest {
  readonly place: SuiteLocation;
  skip(why: string): void;
  note(text: string): void;
}

/** vitest and node:test give it to the body of a test, and Mocha has it as `this`. */
interface Context {
  readonly task?: {
    readonly suite?: TaskNode & { readonly suite?: TaskNode };
    /** `name` is the path from the root of the project. */
    readonly file?: TaskNode & { readonly filepath: string; readonly projectName?: string };
  };
  readonly filePath?: string;
  /** These two are Mocha's. */
  readonly test?: { readonly file?: string; readonly parent?: SuiteNode };
  timeout?(ms: number): void;
  skip?(why: string): void;
  diagnostic?(text: string): void;
}

/** Jest keeps its private state in globals that are named by symbols. Use this only where Jest has no public interface. */
function jestGlobal<Value>(description: string): Value | undefined {
  const symbol = Object.getOwnPropertySymbols(globalThis).find((each) => each.description === description);
  return symbol && Reflect.get(globalThis, symbol);
}

interface JestSuite {
  readonly name: string;
  readonly children?: readonly { readonly name: string }[];
}

/** The suite whose tests are being registered. */
const suiteOfJest = (): JestSuite | undefined =>
  jestGlobal<{ readonly currentDescribeBlock?: JestSuite }>('JEST_STATE_SYMBOL')?.currentDescribeBlock;

/** No suite can opt out of Jest's `randomize`, and the last test concludes from the others. So Jest gets only a copy to shuffle. */
function keepOrderInJest(title: string): void {
  const suite = suiteOfJest();
  if (suite?.name !== title || suite.children === undefined) return;
  const { children } = suite;
  Object.defineProperty(suite, 'children', { get: () => [...children], set: () => {} });
}

/**
 * Jest has no way to skip a test that has begun, and only the running target shows whether a case applies. So the returned function
 * sets the status in Jest's own entry of the test that was just registered.
 */
function skipInJest(name: string): (() => void) | undefined {
  const entry = suiteOfJest()?.children?.at(-1);
  if (entry?.name !== name || !('status' in entry)) return undefined;
  /** A hook of the user, such as `afterEach`, may still fail the test. */
  const status = (): string => (Object(entry).errors?.length > 0 ? 'done' : 'skip');
  return () => Object.defineProperty(entry, 'status', { get: status, set: () => {} });
}

interface StateOfExpect {
  readonly testPath?: string;
}

/** With `injectGlobals: false` there is no global `expect`, and only Jest's private state has the path. */
function testFileOfJest(): string | undefined {
  const expect: { getState?(): StateOfExpect } | undefined = Reflect.get(globalThis, 'expect');
  const state = expect?.getState?.() ?? jestGlobal<{ readonly state?: StateOfExpect }>('$$jest-matchers-object')?.state;
  return state?.testPath;
}

/**
 * The test file that runs now, for code that has no context of a test. node:test runs each file as a program, and so a user's own
 * program counts as a test file too. Mocha does not tell its file.
 */
export function runningTestFile(): string | undefined {
  const expectOfVitest: { getState?(): StateOfExpect } | undefined = Reflect.get(
    globalThis,
    Symbol.for('expect-global'),
  );
  const ofRunner = expectOfVitest?.getState?.().testPath ?? testFileOfJest();
  const [, program] = process.argv;
  if (ofRunner !== undefined || program === undefined) return ofRunner;
  const isOwnProgram = relative('', program)
    .split(sep)
    .every((name) => name !== '..' && name !== 'node_modules');
  const hasAllTestFiles = process.execArgv.includes('--test');
  return isOwnProgram && !hasAllTestFiles ? program : undefined;
}

/** The titles of the suites so far. Jest and node:test load this module anew for each test file. */
const titles: string[] = [];

interface Registration {
  readonly title: string;
  /** Jest has no ids of suites, so their number in the file serves as one. */
  readonly number: number;
  /** How many suites with the same title were registered before this one. */
  readonly namesakes: number;
}

/** The flags by which node:test and Mocha select tests. */
const FILTER_FLAG = /^(--test-(name|skip)-pattern|--test-only|--f?grep|-[gf])(=|$)/;

const hasSkippedTest = ({ mode, tasks = [] }: TaskNode): boolean => mode === 'skip' || tasks.some(hasSkippedTest);

function isFiltered(suiteOfVitest: TaskNode | undefined): boolean {
  if (suiteOfVitest !== undefined) return hasSkippedTest(suiteOfVitest);
  const stateOfJest = jestGlobal<{ readonly testNamePattern?: unknown }>('JEST_STATE_SYMBOL');
  if (stateOfJest !== undefined) return Boolean(stateOfJest.testNamePattern);
  return [...process.execArgv, ...process.argv].some((word) => FILTER_FLAG.test(word));
}

/** vitest and Mocha may load several files into one process, so there only their own tree of suites shows the namesakes in a file. */
function placeOf({ task, filePath, test }: Context, registration: Registration, isInGroup: boolean): SuiteLocation {
  const suite = isInGroup ? task?.suite?.suite : task?.suite;
  const { name = '', filepath, projectName } = task?.file ?? {};
  const fileOfJest = testFileOfJest();
  const testFile = filepath ?? filePath ?? test?.file ?? fileOfJest;
  const namesakes =
    sameTitledSuitesInVitest(suite, task?.file) ?? sameTitledSuitesInMocha(test?.parent) ?? registration.namesakes;
  return {
    suiteId: suite?.id ?? (fileOfJest && `${relative('', fileOfJest)}#${registration.number}`),
    testSuite: nameOfSuite({ project: projectName, file: testFile, title: registration.title, namesakes }),
    testFile,
    isFiltered: isFiltered(suite),
    projectRoot: filepath?.endsWith(`/${name}`) ? resolve(filepath.slice(0, -name.length)) : undefined,
  };
}

// biome-ignore lint/suspicious/noConsole: it is all that vitest and Jest show of a test that passes.
const show = (text: string): void => console.info(text);

export interface RunnerTest {
  readonly name: string;
  /** The tests of one group must follow each other. */
  readonly group?: string | undefined;
  readonly seconds: number;
  run(test: RunningTest): Promise<void>;
}

/** vitest and Jest read the third argument of `it`, Mocha takes the timeout from the running test, and node:test has none. */
function registerTest(
  it: TestRunner['it'],
  registration: Registration,
  { name, group, seconds, run }: RunnerTest,
): void {
  let markSkipped: (() => void) | undefined;
  function body(this: Context | undefined): Promise<void> {
    // biome-ignore lint/complexity/noArguments: Jest takes a declared parameter for a callback, and vitest for fixtures.
    const context: Context = arguments[0] ?? this ?? {};
    if (typeof context.timeout === 'function') context.timeout(1000 * seconds);
    const saySkipped = (why: string): void => show(`Skipped, though this runner shows a pass: ${name} (${why})`);
    return run({
      place: placeOf(context, registration, group !== undefined),
      skip: context.skip?.bind(context) ?? markSkipped ?? saySkipped,
      note: context.diagnostic?.bind(context) ?? show,
    });
  }
  Reflect.apply(it, undefined, [name, body, 1000 * seconds]);
  markSkipped = skipInJest(name);
}

/** For vitest, whose timeout would otherwise count the time that a test waits for its turn. */
const IN_ORDER = { concurrent: false, sequential: true, shuffle: false };

/** The tests run one after the other, even if the runner starts them at once. */
export function registerSuite({ describe, it }: TestRunner, title: string, tests: readonly RunnerTest[]): void {
  const namesakes = titles.filter((earlier) => earlier === title).length;
  const registration = { title, namesakes, number: titles.push(title) };
  let previous: Promise<unknown> = Promise.resolve();
  function inTurn(work: () => Promise<void>): Promise<void> {
    const done = previous.then(work);
    previous = done.catch(() => {});
    return done;
  }
  const register = (test: RunnerTest): void =>
    registerTest(it, registration, { ...test, run: (running) => inTurn(() => test.run(running)) });
  function registerGroup(group: string): void {
    describeInOrder(describe, group, () => {
      for (const test of tests) if (test.group === group) register(test);
    });
  }
  /** Mocha would run a group after the last test, which concludes from the others. There the group is a prefix, so a filter sees the same name. */
  describeInOrder(describe, title, (isMocha) => {
    for (const [index, test] of tests.entries()) {
      const { group, name } = test;
      if (group === undefined) register(test);
      else if (isMocha) register({ ...test, name: `${group} ${name}`, group: undefined });
      else if (group !== tests[index - 1]?.group) registerGroup(group);
    }
  });
}

function describeInOrder(
  describe: TestRunner['describe'],
  title: string,
  registerTests: (isMocha: boolean) => void,
): void {
  function body(this: { readonly suites?: unknown } | undefined): void {
    registerTests(Array.isArray(this?.suites));
    keepOrderInJest(title);
  }
  const isVitest = 'shuffle' in describe;
  Reflect.apply(describe, undefined, isVitest ? [title, { ...IN_ORDER }, body] : [title, body]);
}
