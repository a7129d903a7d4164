/**
 * Computes the part of a `RunSummary` that follows from the run's history: the cases that it violates and exercises, the findings (`harms`) and the trace
 * (`story`). `summary.ts` calls it after each run. It needs no running program, so tests also call it on recorded histories. `circumstances.scrubbed` removes
 * secrets, and ids that differ from run to run, from a text.
 */
import { channel } from 'node:diagnostics_channel';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type Circumstances, explain } from '../advice/explanation.ts';
import type { Verdict, Violation } from '../check/check.ts';
import { caseId, RULES } from '../check/rules/index.ts';
import type { RunHistory } from '../history/history.ts';
import type { RunSummary } from './run.ts';

export interface RunCircumstances extends Circumstances {
  /** The caller and callee of the last fault, such as `shop>bank`. The failures of a system are grouped by it. */
  readonly edge: string | undefined;
}

export type Judgement = Pick<RunSummary, 'broken' | 'alsoBroken' | 'exercised' | 'harms' | 'story'>;

export interface JudgedHistory {
  readonly history: RunHistory;
  readonly circumstances: RunCircumstances;
  readonly judgement: Judgement;
}

/** This channel gets a `JudgedHistory` for each run that could be checked. The tests record histories through it, and check them again later. */
export const JUDGED_HISTORIES: ReturnType<typeof channel> = channel('composite-finality:effects:judged-history');

export const caseIdOfViolation = ({ rule, name }: Violation): string => caseId(rule, name);

/** Keeps the first violation of each case, and sorts them with the worst rule first. */
export function firstOfEachCase(violations: readonly Violation[]): readonly Violation[] {
  return violations
    .filter(
      (violation) => violations.find((each) => caseIdOfViolation(each) === caseIdOfViolation(violation)) === violation,
    )
    .toSorted((a, b) => RULES.indexOf(a.rule) - RULES.indexOf(b.rule));
}

export function judgementOf(
  spec: Spec,
  history: RunHistory,
  verdict: Verdict,
  circumstances: RunCircumstances,
): Judgement {
  const violations = firstOfEachCase(verdict.violations);
  const broken = violations.map(caseIdOfViolation);
  const consequences = violations.length === 0 ? [] : verdict.consequences.map(caseIdOfViolation);
  return {
    broken,
    alsoBroken: [...new Set(consequences)].filter((id) => !broken.includes(id)),
    exercised: [...verdict.exercised],
    ...explanationOf(spec, history, violations, circumstances),
  };
}

export function explanationOf(
  spec: Spec,
  history: RunHistory,
  violations: readonly Violation[],
  circumstances: RunCircumstances,
): Pick<RunSummary, 'harms' | 'story'> {
  const { scrubbed, edge } = circumstances;
  const { findings, trace } = explain(spec, history, violations, circumstances);
  // `seen` is what a replay has found out about the last change of the wrong record. `isTraceable` means that such a replay may help.
  const harms = findings.map(({ rule, effect, order, harm, harmKind, cause, fix, reason, isTraceable, seen }) => {
    const facts = Object.entries(reason.facts).map(([name, fact]) => [name, scrubbed(String(fact))]);
    return {
      rule,
      effect,
      order,
      harm: scrubbed(harm),
      ...(harmKind !== undefined && { harmKind: scrubbed(harmKind) }),
      cause: scrubbed(cause),
      fix,
      reason: { code: reason.code, facts: { ...Object.fromEntries(facts), ...(edge && { edge }) } },
      ...(isTraceable && { isTraceable }),
      ...(seen && { lastChange: scrubbed(seen) }),
    };
  });
  return { harms, story: [...trace] };
}
