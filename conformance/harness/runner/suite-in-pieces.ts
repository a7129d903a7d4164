/**
 * Lets a test runner, such as Vitest, run a suite as many tests. Each test runs one *piece*: a case, a group of cases, or the search.
 * The pieces share the facts about the target, and add up to the result of one run.
 *
 * A runner starts one test after the other. To use several cores, the cases can *run ahead* of their tests, which then only await a result.
 */
import type { Remark } from '../../../properties/results/remarks/index.ts';
import type { CaseResult, ConformanceResult } from '../../../properties/results/result.ts';
import type { CaseRow, Role } from '../role.ts';
import { RunState } from './run-state.ts';
import { candidateCasesOf } from './selection.ts';
import { continueSuite, lanesFor, runSideBySide, type SuiteOptions } from './suite.ts';
import { casesOfRun, initialProgress, type SuiteProgress, type SuiteRequest } from './suite-progress.ts';
import { buildSuiteResult } from './suite-result.ts';

export class SuiteInPieces {
  /** The progress of all pieces together. */
  private readonly total: SuiteProgress;
  /** The pieces of the cases that may run ahead, by the ids of those cases. */
  private readonly piecesAhead = new Map<string, PromiseWithResolvers<ConformanceResult>>();

  constructor(role: Role, request: SuiteRequest) {
    this.total = initialProgress(role, request);
  }

  /** True if the first piece has failed in such a way that no further case can be judged. */
  get hasFailedFatally(): boolean {
    return this.total.skipReason !== null;
  }

  /** True if the run has this case, after what the pieces so far have found out. The first piece may have any candidate. */
  hasCase(id: string): boolean {
    const { total } = this;
    const cases = total.results.size === 0 ? candidateCasesOf(total.state.role, total.request) : casesOfRun(total);
    return cases.some((each) => each.id === id);
  }

  /** Runs the piece that the options select, and returns the result of that piece alone. */
  async run(options: SuiteOptions): Promise<ConformanceResult> {
    const { total } = this;
    const { state, powerCoverage, skipReason } = total;
    const piece: SuiteProgress = { request: options, state, results: new Map(), powerCoverage, skipReason };
    const result = await continueSuite(piece, options, [...total.results.values()]);

    const isFirstPiece = total.results.size === 0;
    if (isFirstPiece) total.skipReason = piece.skipReason;
    for (const [testCase, caseResult] of piece.results) total.results.set(testCase, caseResult);
    total.search ??= piece.search;
    return result;
  }

  /**
   * Call this after the first piece. Runs the other cases side by side, except those that must be last, and returns the result of the run so far. With `needsLanes`, no case
   * runs unless the target has lanes, which are copies of it that share no data.
   */
  async runAhead(options: SuiteOptions, { needsLanes }: { readonly needsLanes: boolean }): Promise<ConformanceResult> {
    const { total } = this;
    const cases = casesOfRun(total).filter(
      (each) => !total.results.has(each) && !total.state.role.runsLast?.(each, options.target),
    );
    const lanes = await lanesFor(cases, total, options);
    let knownRemarks = new Set(total.state.facts.remarks.map(({ text }) => text));
    const onResult = (testCase: CaseRow, result: CaseResult): void => {
      const { remarks } = total.state.facts;
      const ownRemarks = remarks.filter(({ text }) => !knownRemarks.has(text));
      knownRemarks = new Set(remarks.map(({ text }) => text));
      total.results.set(testCase, result);
      const piece = this.pieceOf(testCase, result, ownRemarks);
      this.aheadOf(testCase.id).resolve(buildSuiteResult(options.target.name, piece));
    };
    if (lanes.length > 0 || !needsLanes) await runSideBySide(cases, lanes, total, options, onResult);
    return this.result(options.target.name);
  }

  /** Resolves with the result of this case alone, if the case runs ahead. Otherwise the promise never settles. */
  resultAhead(id: string): Promise<ConformanceResult> {
    return this.aheadOf(id).promise;
  }

  private aheadOf(id: string): PromiseWithResolvers<ConformanceResult> {
    const piece = this.piecesAhead.get(id) ?? Promise.withResolvers();
    this.piecesAhead.set(id, piece);
    return piece;
  }

  /** The piece has only the warnings of its own case, so that they fail no other test. */
  private pieceOf(testCase: CaseRow, result: CaseResult, remarks: readonly Remark[]): SuiteProgress {
    const { total } = this;
    const state = new RunState(total.state.role);
    state.addFacts({ ...total.state.facts, remarks });
    const request = { ...total.request, only: [testCase.id] };
    return { ...total, request, state, results: new Map([[testCase, result]]) };
  }

  /** Returns the result of all pieces so far. */
  result(target: string): ConformanceResult {
    return buildSuiteResult(target, this.total);
  }
}
