/**
 * Finds the rules that a failure breaks, and the rows of the tables in `rules/` that give its harm and its advice.
 *
 * A *reason* is a code with facts, by which a check says what it has seen, such as `sink/act-changed`. A row may ask for one of its `codes`, and by
 * `when` for values of the facts. The `witnesses` of a timeline are the indexes of the events that show the violation.
 */
import type { RuleReason } from '../../properties/results/reasons/index.ts';
import type { Evidence } from '../check.ts';
import { isLabelledWithCase, isModelViolation, isUserModelViolation } from './origin.ts';
import { ADVICE, type ExplanationRow, HARMS } from './rules/index.ts';
import { POWER_LOSS_ADVICE } from './rules/power.ts';
import type { AdviceRow, Harm } from './rules/row.ts';

/** A row that applies to a failure. */
export interface Match<R extends ExplanationRow> {
  readonly row: R;
  /** The broken rules that the row is about. */
  readonly rules: readonly string[];
  /** The reason that the row asks for. It is undefined if the row applies by the broken rule alone. */
  readonly reason: RuleReason | undefined;
}

export interface Diagnosis {
  /** The ids of the properties and clauses that the failure itself breaks. */
  readonly broken: readonly string[];
  readonly harm: Match<Harm> | undefined;
  readonly advice: Match<AdviceRow> | undefined;
}

export function diagnose(evidence: Evidence): Diagnosis {
  const { timeline, finding } = evidence;
  const broken = isModelViolation(evidence) ? violatedAt(evidence, timeline?.witnesses) : brokenInCase(evidence);
  /** The properties of a user's model may have the same ids as the built-in ones, and mean something else. */
  if (isUserModelViolation(evidence)) return { broken, harm: undefined, advice: undefined };
  /** The cause is often another rule, which was broken earlier in the same schedule. */
  const everBroken = isModelViolation(evidence) ? violatedAt(evidence, timeline?.events.keys()) : broken;

  function firstMatch<R extends ExplanationRow>(table: readonly R[], ids: readonly string[]): Match<R> | undefined {
    const row = table.find((each) => applies(each, ids, evidence));
    if (row === undefined) return undefined;
    const reasons = reasonsFor(row, evidence);
    const rulesOfRow = row.rules.length > 0 ? row.rules : reasons.map(({ rule }) => rule);
    return { row, rules: everBroken.filter((id) => rulesOfRow.includes(id)), reason: reasons[0] };
  }

  /** A finding brings its own cause and fix. Only the advice on data that a power cut has lost replaces them. */
  const adviceTable: readonly AdviceRow[] = finding === undefined ? ADVICE : POWER_LOSS_ADVICE;
  return { broken, harm: firstMatch(HARMS, broken), advice: firstMatch(adviceTable, everBroken) };
}

function applies(row: ExplanationRow, broken: readonly string[], evidence: Evidence): boolean {
  const hasRule = row.rules.length === 0 || row.rules.some((id) => broken.includes(id));
  if (!hasRule) return false;
  const hasCode = row.codes === undefined || reasonsFor(row, evidence).length > 0;
  const hasFacts = row.when === undefined || (evidence.reasons ?? []).some((reason) => hasFactsOf(row, reason));
  return hasCode && hasFacts;
}

const hasFactsOf = ({ when = {} }: ExplanationRow, { facts }: RuleReason): boolean =>
  Object.entries(when).every(([name, values]) => values.includes(String(facts[name])));

/** The reasons that have a code of the row: first those of the case, then those of the properties on its trace. */
const reasonsFor = (row: ExplanationRow, { reasons = [], timeline }: Evidence): readonly RuleReason[] =>
  [...reasons, ...(timeline?.reasons ?? [])].filter(
    ({ rule, code }) =>
      row.codes?.some((each) => each === code) && (row.rules.length === 0 || row.rules.includes(rule)),
  );

/** The property that the evidence is about, and the other properties that become violated at these events. */
function violatedAt({ label, timeline }: Evidence, events: Iterable<number> = []): readonly string[] {
  const others = [...events]
    .flatMap((index) => timeline?.events[index]?.verdicts ?? [])
    .flatMap(([index, verdict]) => (verdict === 'violated' ? (timeline?.properties[index] ?? []) : []));
  return [...new Set([label, ...others])];
}

/** In the test of a program, each line of `seen` begins with the id of the rule that it breaks: `CEF-TIM-06: …`. */
export const RULE_ID = /^([A-Za-z][\w.-]*): /;

function brokenInCase(evidence: Evidence): readonly string[] {
  const rules = evidence.seen.flatMap((line) => RULE_ID.exec(line)?.[1] ?? []);
  /** The label of a whole case is the name of the case, and no rule. */
  const isLabelLeftOut = isLabelledWithCase(evidence) && rules.length > 0;
  return [...new Set(isLabelLeftOut ? rules : [evidence.label, ...rules])];
}

/** The worst harm that follows from these rules alone. */
export const harmOfRules = (broken: readonly string[]): string | undefined =>
  HARMS.find(({ rules, codes }) => codes === undefined && rules.some((each) => broken.includes(each)))?.harm;
