/**
 * A reporter of vitest that writes each result at once, as one line of JSON, to the file that the variable RESULT_LINES names. `run-search.ts` kills
 * vitest when its time is over, and still gets the results so far from that file.
 */
import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Reporter, SerializedError, TestCase, TestModule, Vitest } from 'vitest/node';
import { watchUncaughtErrors } from './uncaught-errors.ts';

export interface TestResult {
  /** The path from the root of the repository. */
  readonly file: string;
  /** The names of its groups and its own, as vitest's `-t` matches them. Null for a failure outside the tests. */
  readonly test: string | null;
  readonly state: string;
  readonly errors: readonly string[];
}

/** fast-check puts the failed assertion into the cause. */
function textOf({ message, diff, cause }: SerializedError): string {
  const parts = [message, diff, cause === undefined ? undefined : textOf(cause)];
  return parts.filter((part) => typeof part === 'string').join('\n');
}

function write(result: TestResult): void {
  appendFileSync(process.env.RESULT_LINES ?? '', `${JSON.stringify(result)}\n`);
}

export default class ResultLines implements Reporter {
  private writeUncaughtErrors: () => void = () => {};

  onInit(vitest: Vitest): void {
    this.writeUncaughtErrors = watchUncaughtErrors(vitest, (error) => {
      const path = error.VITEST_TEST_PATH ?? vitest.state.getFilepaths().at(-1);
      write({ file: relative('.', String(path)), test: null, state: 'failed', errors: [error.stack ?? textOf(error)] });
    });
  }

  onTestCaseResult(test: TestCase): void {
    const { state, errors = [] } = test.result();
    write({ file: test.module.relativeModuleId, test: test.fullName, state, errors: errors.map(textOf) });
  }

  onTestModuleEnd(module: TestModule): void {
    const errors = [module, ...module.children.allSuites()].flatMap((each) => each.errors());
    if (errors.length > 0)
      write({ file: module.relativeModuleId, test: null, state: 'failed', errors: errors.map(textOf) });
  }

  onTestRunEnd(): void {
    this.writeUncaughtErrors();
  }
}
