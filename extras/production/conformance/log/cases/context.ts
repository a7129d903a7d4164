/**
 * Defines a named case of a decision log, and the `LogCaseContext` that its `run` gets. A typical case lets some parties write and read, calls
 * `recordFinalState` to read the final state, and then calls `checkHistory`, which checks the whole history.
 */

import type { CaseRow } from '../../../../../conformance/harness/role.ts';
import type { Register, Writer } from '../../../../../conformance/kit/contract/decision-log.ts';
import { type Reason, reason } from '../../../../../properties/results/reasons/index.ts';
import type { LogRule } from '../contract/rules.ts';
import { describeLogViolation } from '../describe-violation.ts';
import { judgeHistory, type LogProperty, type LogViolation } from '../judge-history.ts';
import type { LogTrial } from '../trial.ts';
import { logViolationReason } from '../violation-reason.ts';

export interface LogCase extends CaseRow {
  readonly clauses: readonly LogRule[];
  /** Returns why the case does not apply to this log, or null if it does. */
  readonly notFor?: (trial: LogTrial) => string | null;
  /** The case kills the log. Where that cannot be done, it is not judged, since nothing shows that the log is durable. */
  readonly kills?: true;
  readonly run: (context: LogCaseContext) => Promise<void>;
}

/** The clauses that `checkHistory` checks. */
export const HISTORY_CLAUSES = [
  'CEF-LOG-01',
  'CEF-LOG-03',
  'CEF-THM-A1',
  'CEF-THM-A2',
  'CEF-THM-A3',
] as const satisfies readonly LogRule[];

const CLAUSE_OF: Readonly<Record<LogProperty, LogRule>> = {
  A1: 'CEF-THM-A1',
  A2: 'CEF-THM-A2',
  A3: 'CEF-THM-A3',
  LIN: 'CEF-LOG-01',
};
const PROPERTIES: readonly LogProperty[] = ['A1', 'A2', 'A3', 'LIN'];

export const COORDINATOR: Writer = { name: 'coordinator', role: 'coordinator' };

const NEW_CHILD: Writer = { name: 'child-late', role: 'child' };

/** Returns `count` parties, coordinators and children in turn. */
export const coordinatorsAndChildren = (count: number): readonly Writer[] =>
  Array.from({ length: count }, (_, index) =>
    index === 0
      ? COORDINATOR
      : index % 2 === 0
        ? { name: `coordinator-${index / 2 + 1}`, role: 'coordinator' }
        : { name: `child-${(index + 1) / 2}`, role: 'child' },
  );

export class LogCaseContext {
  readonly trial: LogTrial;

  constructor(trial: LogTrial) {
    this.trial = trial;
  }

  /** No check is marked `mayBeLate`: a request is recorded before it is sent and a response after it has arrived, so a slow machine cannot cause a failure. */
  check(clause: LogRule, ok: boolean, saw: string, why?: Reason): void {
    this.trial.check({ clause, ok, saw, reason: why });
  }

  /** All these parties write at once: coordinators COMMIT, and children ABORT. */
  write(who: readonly Writer[], register: Register): Promise<unknown> {
    return Promise.all(who.map((each) => this.trial.write(each, register, each.role === 'child' ? 'ABORT' : 'COMMIT')));
  }

  read(who: readonly Writer[], register: Register): Promise<unknown> {
    return Promise.all(who.map((each) => this.trial.read(each, register)));
  }

  /**
   * Adds the final state of each register to the history, as each party sees it. The first writer is a child that has not asked before, so a log that has
   * forgotten a decision lets it win. Reads lie between writes, because a write shows what the register holds even where a read may be stale.
   */
  async recordFinalState(who: readonly Writer[], registers: readonly Register[]): Promise<void> {
    for (const register of registers) {
      await this.write([NEW_CHILD], register);
      await this.write(who, register);
      await this.read(who, register);
      await this.write(who, register);
    }
  }

  /** Checks the history for A1, A2, A3 and LIN, for refusals without a value, and for errors without a fault. It returns the violations. */
  checkHistory(): readonly LogViolation[] {
    const { history, recorder, responseIndexOf: learnedAt, errors } = this.trial;
    const violations = judgeHistory(history);
    for (const { property, register, shownBy } of violations) {
      const [composite = ''] = register.split('\n');
      const seqs = shownBy.map((each) => learnedAt.get(each) ?? 0);
      recorder.violated({
        property,
        composite,
        seq: Math.max(...seqs),
        ...(seqs.length > 1 && { otherSeq: Math.min(...seqs) }),
      });
    }
    for (const property of PROPERTIES) {
      const [first, ...others] = violations.filter((each) => each.property === property);
      const more =
        others.length === 0 ? '' : ` (and in ${others.length} more ${others.length === 1 ? 'register' : 'registers'})`;
      this.check(
        CLAUSE_OF[property],
        first === undefined,
        first === undefined ? 'no answer contradicts it' : `${describeLogViolation(first)}${more}`,
        first &&
          logViolationReason(first, recorder.trace.slice(...first.shownBy.map((each) => learnedAt.get(each) ?? 0))),
      );
    }
    const silent = history.filter(({ answer }) => answer === 'refused').length;
    this.check(
      'CEF-LOG-03',
      silent === 0,
      silent === 0
        ? 'the later writer was told the decision'
        : `${silent} writes were refused without the value that the log holds`,
    );
    const [error] = errors;
    if (error !== undefined)
      this.check(
        'CONTRACT-ANSWERS',
        false,
        `${errors.length} calls got an error while nothing was wrong: ${error}`,
        reason('log/error-without-fault', {}),
      );
    return violations;
  }
}
