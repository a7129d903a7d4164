/**
 * What the test of a program of the corpus comes to, without any wording. A batch has the outcomes of its programs in its
 * `outcomes.json`, which `npm run generate -- outcomes` writes. So a changed default is one difference to review.
 */
import { existsSync, readFileSync } from 'node:fs';
import { isWarning } from '../properties/results/remarks/index.ts';
import type { ConformanceResult } from '../properties/results/result.ts';
import { remarksOf } from '../reports/remarks.ts';
import { exitCode } from '../runs/exit-code.ts';
import { inCorpus } from './corpus.ts';

export interface Outcome {
  readonly exitCode: number;
  /** The code of each failed case, by the id of the case. */
  readonly failed: Readonly<Record<string, string | null>>;
  /** The ids of the warnings. */
  readonly warnings: readonly string[];
}

export function outcomeOf(result: ConformanceResult): Outcome {
  const report = { kind: 'conformance', result } as const;
  const failed = result.cases.filter(({ verdict }) => verdict.verdict === 'failed');
  const warnings = remarksOf(report).filter(isWarning);
  return {
    exitCode: exitCode(report),
    failed: Object.fromEntries(failed.map(({ id, reasons }) => [id, reasons?.[0]?.code ?? null])),
    warnings: [...new Set(warnings.map(({ id }) => id))].toSorted(),
  };
}

export const pathOfOutcomes = (batch: string): string => inCorpus(`${batch}/outcomes.json`);

export const outcomesOf = (batch: string): Readonly<Record<string, Outcome>> =>
  existsSync(pathOfOutcomes(batch)) ? JSON.parse(readFileSync(pathOfOutcomes(batch), 'utf8')) : {};

/** The file has one line for each program, so that a difference is easy to read. */
export function textOfOutcomes(outcomes: ReadonlyMap<string, Outcome>): string {
  const lines = [...outcomes].map(([name, outcome]) => `  ${JSON.stringify(name)}: ${JSON.stringify(outcome)}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}

export const gainedWarnings = (now: Outcome, before: Outcome | undefined): readonly string[] =>
  now.warnings.filter((id) => before?.warnings.includes(id) !== true);

/** Why no table may take this outcome. `mustFail` has the cases that show the program's fault, and is empty for a right program. */
export function objectionTo(
  now: Outcome,
  before: Outcome | undefined,
  mustFail: readonly string[],
): string | undefined {
  const failed = Object.keys(now.failed);
  if (mustFail.length > 0) {
    const missed = mustFail.filter((id) => !failed.includes(id));
    return missed.length > 0 ? `its fault is no longer caught by ${missed.join(', ')}` : undefined;
  }
  if (failed.length > 0) return `it is right, and fails ${failed.join(', ')}`;
  const hasLostItsPass = before?.exitCode === 0 && now.exitCode !== 0 && gainedWarnings(now, before).length === 0;
  return hasLostItsPass ? `it is right, and exits with ${now.exitCode}` : undefined;
}
