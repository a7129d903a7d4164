/**
 * Lets a test runner, such as Vitest, run a suite as many tests. Each test runs one *piece*: a case, a group of cases, or the search.
 * The pieces share the facts about the target, and add up to the result of one run.
 */
import type { ConformanceResult } from '../../../properties/results/result.ts';
import type { Role } from '../role.ts';
import { candidatesOf } from './selection.ts';
import { continueSuite, type SuiteOptions } from './suite.ts';
import { casesOfRun, initialProgress, type SuiteProgress, type SuiteRequest } from './suite-progress.ts';
import { buildSuiteResult } from './suite-result.ts';

export class SuiteInPieces {
  /** The progress of all pieces together. */
  private readonly whole: SuiteProgress;

  constructor(role: Role, request: SuiteRequest) {
    this.whole = initialProgress(role, request);
  }

  /** True if the first piece has failed in such a way that no further case can be judged. */
  get hasFailedFatally(): boolean {
    return this.whole.skipReason !== null;
  }

  /** True if the run has this case, after what the pieces so far have found out. The first piece may have any candidate. */
  hasCase(id: string): boolean {
    const { whole } = this;
    const cases = whole.results.size === 0 ? candidatesOf(whole.state.role, whole.request) : casesOfRun(whole);
    return cases.some((each) => each.id === id);
  }

  /** Runs the piece that the options select, and returns the result of that piece alone. */
  async run(options: SuiteOptions): Promise<ConformanceResult> {
    const { whole } = this;
    const { state, powerCoverage, skipReason } = whole;
    const piece: SuiteProgress = { request: options, state, results: new Map(), powerCoverage, skipReason };
    const result = await continueSuite(piece, options, [...whole.results.values()]);

    const isFirstPiece = whole.results.size === 0;
    if (isFirstPiece) whole.skipReason = piece.skipReason;
    for (const [testCase, caseResult] of piece.results) whole.results.set(testCase, caseResult);
    whole.search ??= piece.search;
    return result;
  }

  /** Returns the result of all pieces so far. */
  result(target: string): ConformanceResult {
    return buildSuiteResult(target, this.whole);
  }
}
