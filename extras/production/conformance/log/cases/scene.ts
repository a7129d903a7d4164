/** A directed case of a decision log: what is done, and what its history must show. */

import type { CaseRow } from '../../../../../conformance/harness/role.ts';
import type { Register, Writer } from '../../../../../conformance/kit/contract/decision-log.ts';
import { type Reason, reason } from '../../../../../properties/results/reasons/index.ts';
import { breachReason } from '../breach-reason.ts';
import { breachWords } from '../breach-words.ts';
import type { LogRule } from '../contract/rules.ts';
import { type Breach, judgeHistory, type LogProperty } from '../judge-history.ts';
import type { LogTrial } from '../trial.ts';

export interface LogCase extends CaseRow {
  readonly clauses: readonly LogRule[];
  /** Why it does not apply to this log; null if it does. */
  readonly notFor?: (trial: LogTrial) => string | null;
  /** It kills the log. Where that cannot be done, the result is open: nothing shows that the log is durable. */
  readonly kills?: true;
  readonly run: (scene: LogScene) => Promise<void>;
}

/** What every case with a history judges. */
export const OF_HISTORIES = [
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

const LATECOMER: Writer = { name: 'child-late', role: 'child' };

/** Coordinators write COMMIT, and children ABORT. */
export const parties = (count: number): readonly Writer[] =>
  Array.from({ length: count }, (_, index) =>
    index === 0
      ? COORDINATOR
      : index % 2 === 0
        ? { name: `coordinator-${index / 2 + 1}`, role: 'coordinator' }
        : { name: `child-${(index + 1) / 2}`, role: 'child' },
  );

export class LogScene {
  readonly trial: LogTrial;

  constructor(trial: LogTrial) {
    this.trial = trial;
  }

  /** No check may be late: an answer is recorded after it arrived, and a question before it is sent. */
  check(clause: LogRule, ok: boolean, saw: string, why?: Reason): void {
    this.trial.check({ clause, ok, saw, reason: why });
  }

  /** Each tries to write the decision that it may write. */
  write(who: readonly Writer[], register: Register): Promise<unknown> {
    return Promise.all(who.map((each) => this.trial.write(each, register, each.role === 'child' ? 'ABORT' : 'COMMIT')));
  }

  read(who: readonly Writer[], register: Register): Promise<unknown> {
    return Promise.all(who.map((each) => this.trial.read(each, register)));
  }

  /**
   * What the log has come to, as each party sees it. The first is a child that has not asked before: a log that has
   * forgotten a decision lets it win. Reads lie between writes, because a write shows what the register holds also where
   * a read may be stale.
   */
  async settle(who: readonly Writer[], registers: readonly Register[]): Promise<void> {
    for (const register of registers) {
      await this.write([LATECOMER], register);
      await this.write(who, register);
      await this.read(who, register);
      await this.write(who, register);
    }
  }

  /** Holds the history against A1, A2, A3 and LIN. */
  judge(): readonly Breach[] {
    const { history, recorder, learnedAt, errors } = this.trial;
    const breaches = judgeHistory(history);
    for (const { property, register, shownBy } of breaches) {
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
      const [first, ...others] = breaches.filter((each) => each.property === property);
      const more =
        others.length === 0 ? '' : ` (and in ${others.length} more ${others.length === 1 ? 'register' : 'registers'})`;
      this.check(
        CLAUSE_OF[property],
        first === undefined,
        first === undefined ? 'no answer contradicts it' : `${breachWords(first)}${more}`,
        first && breachReason(first, recorder.trace.slice(...first.shownBy.map((each) => learnedAt.get(each) ?? 0))),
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
    return breaches;
  }
}
