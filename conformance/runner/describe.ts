/** The suite as tests of a test runner, for an implementation in TypeScript or JavaScript: one test per case. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CaseResult, ConformanceLevel } from '../../properties/results/result.ts';
import { type CreateTarget, inProcessTarget } from '../process/targets/in-process.ts';
import type { Target } from '../process/targets/target.ts';
import type { Role } from '../role.ts';
import { runSuite } from './suite.ts';

/** What every test runner has: `import { describe, it } from 'vitest'`, or from `node:test`. */
export interface TestRunner {
  readonly describe: (name: string, body: () => void) => unknown;
  readonly it: (name: string, body: () => Promise<void>) => unknown;
}

export interface DescribeOptions extends TestRunner {
  /** Ids of the cases; absent: all. */
  readonly only?: readonly string[];
  /** Real ms to wait for an answer; absent: 10,000. */
  readonly patienceMs?: number;
  readonly level?: ConformanceLevel;
}

/** A test fails if its case failed or could not run. It passes if its case does not apply. */
export function describeConformance(role: Role, implementation: CreateTarget | Target, options: DescribeOptions): void {
  const { describe, it, only, patienceMs = 10_000, level = 'MUST' } = options;
  const target =
    typeof implementation === 'function' ? inProcessTarget(`the ${role.name}`, implementation) : implementation;
  const wanted = role.cases.filter(({ id }) => only === undefined || only.includes(id));
  if (wanted.length === 0) throw new RangeError('no case has one of these ids');
  let passed = 0;
  let whyNot = 'no case was run';
  describe(`${role.name} conformance`, () => {
    for (const { id, title } of wanted) {
      it(`${id}: ${title}`, async () => {
        const scratch = mkdtempSync(join(tmpdir(), 'finality-case-'));
        try {
          const dataDir = () => mkdtempSync(join(scratch, 'data-'));
          const { cases } = await runSuite(role, {
            target,
            version: 'describe',
            patienceMs,
            level,
            only: [id],
            dataDir,
          });
          for (const each of cases) {
            mustHold(each);
            if (each.verdict.verdict === 'passed') passed++;
            else if (each.verdict.verdict === 'not applicable') whyNot = each.verdict.why;
          }
        } finally {
          rmSync(scratch, { recursive: true, force: true });
        }
      });
    }
    /** A build must not be green if nothing was judged. */
    it('some case applies', async () => {
      if (passed === 0) throw new Error(`nothing was judged: ${whyNot}`);
    });
  });
}

function mustHold({ verdict, failed, violated, schedule, hint }: CaseResult): void {
  switch (verdict.verdict) {
    case 'passed':
    case 'not applicable':
      return;
    case 'could not run':
      throw new Error(`could not run, by fault of the ${verdict.fault}: ${verdict.why}`);
    case 'failed': {
      const seen = [
        ...failed.map(({ clause, saw }) => `${clause}: ${saw}`),
        ...violated.map(({ property, rule }) => `${property}: ${rule}`),
      ];
      throw new Error([...seen, 'schedule:', ...schedule.map(({ text }) => `  ${text}`), `fix: ${hint}`].join('\n'));
    }
  }
}
