/** A suite as tests of a test runner: each test runs one case, so the runner can select, time and report it. */
import { isWanted } from '../../harness/case-row.ts';
import { type CreateTarget, inProcessTarget } from '../../harness/process/targets/in-process.ts';
import type { Target } from '../../harness/process/targets/target.ts';
import type { CaseResult } from '../../properties/results/result.ts';
import { runConformance } from './conformance.ts';
import type { ConformanceOptions } from './conformance-plan.ts';
import { type RoleName, roleFrom, type TargetInput } from './target.ts';

/** What every test runner has: `import { describe, it } from 'vitest'`, or from `node:test`. */
export interface TestRunner {
  readonly describe: (name: string, body: () => void) => unknown;
  readonly it: (name: string, body: () => Promise<void>) => unknown;
}

/** These are about one whole run; the test runner has its own. */
type OfWholeRun = 'junit' | 'html' | 'events' | 'store' | 'resume' | 'shard' | 'onlyFailed' | 'failFast' | 'jobs';

export interface DescribeOptions extends TestRunner, Omit<ConformanceOptions, OfWholeRun> {
  /** The earlier name of `cases`. */
  readonly only?: readonly string[];
  /** The earlier name of `callTimeout`. */
  readonly patienceMs?: number;
}

/** The harness has timeouts of its own, and a case in real time may take minutes. */
const TEST_TIMEOUT_MS = 24 * 3_600_000;

/** A test fails if its case failed, could not run or was not judged. It is skipped if its case does not count. */
export function describeConformance(roleName: RoleName, target: TargetInput, options: DescribeOptions): void {
  const { describe, it, only, patienceMs, cases = only, ...others } = options;
  const { runs, corpus, schedule, seed, depth, timeBudget, maxFailures, searchOnly, ...rest } = others;
  const role = roleFrom(roleName, target);
  const shared = { ...(patienceMs !== undefined && { callTimeout: patienceMs }), ...rest };
  const unknown = options.cases?.find((id) => !role.cases.some((each) => each.id === id));
  if (unknown !== undefined) throw new RangeError(`the role ${role.name} has no case ${unknown}`);
  const hasCases = schedule === undefined && searchOnly !== true;
  const wanted = hasCases ? role.cases.filter((each) => isWanted(each, cases, options.powerLoss)) : [];
  const isAsked = runs === undefined ? (depth ?? timeBudget ?? searchOnly) !== undefined : Number(runs) !== 0;
  const isDefault = runs === undefined && cases === undefined && schedule === undefined && role.generator !== undefined;
  const hasSchedules = isAsked || isDefault || (corpus ?? schedule) !== undefined;
  if (wanted.length === 0 && !hasSchedules) throw new RangeError('no case has one of these ids');
  let [judged, whyNot] = [0, 'no case was run'];
  describe(`${role.name} conformance`, () => {
    for (const { id, title } of wanted)
      register(it, `${id}: ${title}`, async () => {
        const { result, record, text } = await runConformance(roleName, target, { ...shared, cases: [id] });
        const each = result.cases.find((one) => one.id === id);
        if (each === undefined) throw new Error(text);
        const counts = record?.checks.find(({ suite, name }) => suite === 'cases' && name === id)?.required !== false;
        const skipped = whySkipped(each, counts, text);
        if (skipped === undefined) judged++;
        else whyNot = skipped;
        return skipped;
      });
    if (hasSchedules)
      register(it, 'random schedules', async () => {
        const alone = (isAsked || isDefault) && schedule === undefined ? { searchOnly: true } : { cases: [] };
        const { ok, text, result } = await runConformance(roleName, target, { ...others, ...shared, ...alone });
        if (!isAsked && result.random === null) return result.unseen.at(-1) ?? 'no schedule applies to the target';
        if (!ok) throw new Error(text);
        return void judged++;
      });
    /** A build must not be green if nothing was judged. */
    it('some case applies', async () => {
      if (judged === 0) throw new Error(`nothing was judged: ${whyNot}`);
    });
  });
}

/** `describeConformance('sink', …)` for a sink that calls only its host. */
export function describeSinkConformance(sink: CreateTarget | Target, options: DescribeOptions): void {
  const target = typeof sink === 'function' ? { ...inProcessTarget('the sink', sink), needsFolder: true } : sink;
  describeConformance('sink', target, { patienceMs: 10_000, ...options });
}

/** `test` returns why it is skipped. vitest and jest read the third argument of `it`; node:test has no timeout. */
function register(it: TestRunner['it'], name: string, test: () => Promise<string | undefined>): void {
  async function body(): Promise<void> {
    // biome-ignore lint/complexity/noArguments: jest takes a declared parameter for a callback, and vitest for fixtures.
    const context: { readonly skip?: (why: string) => void } | undefined = arguments[0];
    const why = await test();
    if (why !== undefined) context?.skip?.(why);
  }
  Reflect.apply(it, undefined, [name, body, TEST_TIMEOUT_MS]);
}

/** Undefined if the case passed. Throws if it failed or could not run. */
function whySkipped({ verdict, failed, violated }: CaseResult, counts: boolean, text: string): string | undefined {
  switch (verdict.verdict) {
    case 'passed':
      return undefined;
    case 'not applicable':
      return verdict.why;
    case 'could not run':
      throw new Error(
        verdict.fault === 'limit'
          ? `not judged: ${verdict.why}`
          : `could not run, by fault of the ${verdict.fault}: ${verdict.why}`,
      );
    case 'failed': {
      const seen = [
        ...failed.map(({ clause, saw }) => `${clause}: ${saw}`),
        ...violated.map(({ property, rule }) => `${property}: ${rule}`),
      ];
      if (!counts) return `it breaks only clauses that do not count at this level: ${seen.join('; ')}`;
      throw new Error(text);
    }
  }
}
