/**
 * A reporter of vitest that adds each test file to the list of `finished-files.ts` as soon as the file has ended. `.ci/full` uses it, so that a killed
 * run can be resumed. With `isKnownOnly` (`.ci/full --known`), only the tests with the tag `known` count.
 */
import type { Reporter, SerializedError, TestModule, Vitest } from 'vitest/node';
import { appendFinished, currentScope } from './finished-files.ts';
import { KNOWN_TAG } from './known.ts';
import { print } from './table.ts';
import { watchUncaughtErrors } from './uncaught-errors.ts';

/** Vitest's types for an error that a test has left uncaught. Any other error is the pool's own, such as the death of a worker. */
const LEFT_BY_A_TEST: readonly unknown[] = ['Uncaught Exception', 'Unhandled Rejection'];

export default class FinishedFilesReporter implements Reporter {
  private readonly scope = currentScope();
  private readonly finished: string[] = [];
  private readonly running = new Set<string>();
  private readonly filesWithErrors = new Set<string>();
  private reportUncaughtErrors: () => void = () => {};

  onInit(vitest: Vitest): void {
    this.reportUncaughtErrors = watchUncaughtErrors(vitest, (error) => {
      for (const file of this.suspectsOf(error)) this.fail(file);
    });
  }

  /** Until a file has ended it counts as failed, so that an earlier pass does not outlive a run whose worker has died. */
  onTestModuleQueued({ relativeModuleId: file }: TestModule): void {
    this.running.add(file);
    appendFinished({ ...this.scope, file, hasPassed: false, hasOnlyBegun: true, tests: 0, seconds: 0 });
  }

  onTestModuleEnd(module: TestModule): void {
    this.reportUncaughtErrors();
    const file = module.relativeModuleId;
    this.running.delete(file);
    const askedFor = [...module.children.allTests()].filter(
      ({ tags }) => !this.scope.isKnownOnly || tags.includes(KNOWN_TAG),
    );
    const haveTestsPassed = askedFor.every((test) => test.result().state === 'passed');
    const hasPassed = haveTestsPassed && module.state() !== 'failed' && !this.filesWithErrors.has(file);
    const { collectDuration, duration } = module.diagnostic();
    const seconds = Math.round((collectDuration + duration) / 1000);
    this.finished.push(file);
    appendFinished({ ...this.scope, file, hasPassed, tests: askedFor.length, seconds });
    /** Vitest prints the errors only at the end of the lane, which a killed run never reaches. */
    for (const test of module.children.allTests('failed'))
      print(
        `${file}: ${test.fullName}`,
        ...(test.result().errors ?? []).flatMap(({ message, diff }) => [message, diff ?? '']),
      );
  }

  onTestRunEnd(): void {
    this.reportUncaughtErrors();
  }

  /** A worker runs one file after another, so a timer of a file that has ended may throw in a later one, which vitest then names. */
  private suspectsOf({ type }: SerializedError): readonly string[] {
    const mayStemFromEarlierFile = LEFT_BY_A_TEST.includes(type) || this.running.size === 0;
    const earlier = mayStemFromEarlierFile ? this.finished : [];
    return [...earlier, ...this.running];
  }

  /** Marks a file as failed by an uncaught error. If the file has ended already, a new line in the list outranks its earlier one. */
  private fail(file: string): void {
    this.filesWithErrors.add(file);
    appendFinished({ ...this.scope, file, hasPassed: false, tests: 0, seconds: 0 });
  }
}
