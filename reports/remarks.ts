/**
 * Gathers the remarks of a result into one list, which the terminal, the record and every format show. Each
 * warning that the user has not accepted also becomes a check without a verdict.
 *
 * A remark is a warning, a gap (`not tested`) or a note. Policies and baselines store the names of checks, so `WARNING_CHECK` must not change.
 *
 * The `warningRules` of a result are the user's options: the ids of the warnings that are `accepted`, and whether any other warning `fails` the run.
 */
import {
  canBeAccepted,
  isAcceptedBy,
  isWarning,
  type Remark,
  remark,
  type WarningRules,
} from '../properties/results/remarks/index.ts';
import type { CaseResult, ConformanceResult } from '../properties/results/result.ts';
import { countWithNoun, formatNumber } from './characters.ts';
import type { Check } from './check.ts';
import { caseCountsAtLevel } from './conformance-checks.ts';
import { shellQuoted } from './evidence.ts';
import type { Report } from './report.ts';

/** The warnings come first. */
export function remarksOf(report: Report): readonly Remark[] {
  const { accepted = [] } = warningRulesOf(report) ?? {};
  const all = storedRemarksOf(report);
  const warnings = all.filter(isWarning).map((each): Remark => {
    return isAcceptedBy(accepted, each.id) ? { ...each, isAccepted: true } : each;
  });
  return [...warnings, ...all.filter((each) => !isWarning(each))];
}

const warningRulesOf = ({ result }: Report): WarningRules | undefined =>
  'warningRules' in result ? result.warningRules : undefined;

function storedRemarksOf(report: Report): readonly Remark[] {
  switch (report.kind) {
    case 'conformance':
      return remarksOfTest(report.result);
    case 'verification':
    case 'proof':
    case 'comparison':
    case 'campaign':
      return report.result.remarks ?? [];
    default:
      return [];
  }
}

function remarksOfTest(result: ConformanceResult): readonly Remark[] {
  return [...result.cases.flatMap((each) => remarksOfCase(each, result)), ...(result.remarks ?? [])];
}

function remarksOfCase(each: CaseResult, result: ConformanceResult): readonly Remark[] {
  const { id, failed, remarks = [] } = each;
  const own = remarks.map((one) => ({ ...one, text: `${one.text} (${id})` }));
  if (caseCountsAtLevel(each, result)) return own;
  const uncounted = failed.map(({ clause, saw }) => {
    const text = `${id} fails, but does not count at level ${result.level}: ${clause}: ${saw}`;
    return remark('lower-level', text, { subject: clause, rules: [clause] });
  });
  return [...own, ...uncounted];
}

const WARNING_CHECK = 'the warning ';

/** Whether the check stands for a warning. The run has such a check only while it has the warning. */
export const isWarningCheck = ({ suite, name }: Check): boolean => suite === 'run' && name.startsWith(WARNING_CHECK);

/** Returns the warnings that keep the run from passing. */
export function failingWarnings(report: Report): readonly Remark[] {
  if (warningRulesOf(report)?.fails !== true) return [];
  return remarksOf(report).filter((each) => isWarning(each) && each.isAccepted !== true);
}

/** Returns one check for each id among these warnings. */
export function checksOfWarnings(warnings: readonly Remark[]): readonly Check[] {
  const firstOfEachId = warnings.filter(({ id }, index) => warnings.findIndex((each) => each.id === id) === index);
  return firstOfEachId.map(({ id, text }) => ({
    suite: 'run',
    subject: 'run',
    name: `${WARNING_CHECK}${id}`,
    required: true,
    verdict: 'not judged',
    why: `${text.replace(/\.$/, '')}. ${howToAccept([id])}`,
    shows: [],
  }));
}

/** Says how to accept the warnings of these ids, in a file, in the library and in the command. */
export function howToAccept(failingIds: readonly string[]): string {
  const ids = failingIds.filter(canBeAccepted);
  if (ids.length === 0) return 'This warning cannot be accepted, and "finality explain ID" says how to repair it';
  const field = `acceptWarnings: [${ids.map((id) => JSON.stringify(id)).join(', ')}]`;
  const flags = `--accept-warnings ${ids.map(shellQuoted).join(' ')}`;
  const meant = ids.length === 1 ? 'this warning' : 'these warnings';
  return `Warnings fail this run, and "finality explain ID" says how to repair each. If you mean ${meant}, write ${field} into the test's options or its file, or give ${flags}`;
}

/** Returns the ids of the warnings that have a check among these. */
export const failingWarningIdsIn = (checks: readonly Check[]): readonly string[] =>
  checks.filter(isWarningCheck).map(({ name }) => name.slice(WARNING_CHECK.length));

/** `Theorem 1 has lost its proof [lost-proof:T1]`. The id lets the reader accept the warning, or look it up. */
export const warningText = ({ id, text, isAccepted }: Remark): string =>
  `${text} [${id}${isAccepted === true ? ', accepted' : ''}]`;

/** `2 warnings (1 accepted)`, or undefined if there is no warning. */
export function warningCount(remarks: readonly Remark[]): string | undefined {
  const warnings = remarks.filter(isWarning);
  if (warnings.length === 0) return undefined;
  const accepted = warnings.filter(({ isAccepted }) => isAccepted === true).length;
  return `${countWithNoun(warnings.length, 'warning')}${accepted === 0 ? '' : ` (${formatNumber(accepted)} accepted)`}`;
}

/** Returns the gaps of a run, without those that a warning states already. */
export const gapsWithoutWarning = (gaps: readonly string[], remarks: readonly Remark[]): readonly string[] =>
  gaps.filter((gap) => !remarks.some((each) => isWarning(each) && each.text.endsWith(gap)));

/** The clauses and properties that no text may list as kept, since a remark puts them in doubt. */
export const rulesNamedByRemarks = (remarks: readonly Remark[]): ReadonlySet<string> =>
  new Set(remarks.flatMap(({ rules = [] }) => rules));
