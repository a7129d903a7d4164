/**
 * Runs a case, and turns its violations into the trial's checks. A failure has the text of what the harness `saw`. A violated property fails both itself
 * and the clause that it breaks. Each clause of the case that nothing has failed passes. A failed check is marked `mayBeLate` if more time might have
 * made it pass.
 */

import { Transcript } from '../../../conformance/harness/process/transcript.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';
import { SagaCaseRun } from './case-run.ts';
import type { SagaCase } from './cases/case.ts';
import { describeViolation } from './seen.ts';
import { type SagaFinding, SagaTrial } from './trial.ts';

interface Violated extends SagaFinding {
  readonly property: string;
  readonly rule: string;
  /** The monitor's diagnosis. It is left out for keys and order, where `reasons/` knows more. */
  readonly harm: Reason | undefined;
}

const MOST_CONTROL_RUNS = 3;
const ENDS: readonly string[] = ['saga.closed', 'saga.escalated'];

/** Says whether slowness could explain a violation: a slow orchestrator may seem to have stopped, and its call may arrive after its key was forgotten. */
const mayBeDueToSlowness = ({ sawCallAfterKeyExpiry: hasOutlivedKey }: SagaTrial, { property }: Violated): boolean =>
  property === 'SAGA-CLOSE' || hasOutlivedKey;

export async function runSagaCase(each: SagaCase, trial: SagaTrial): Promise<void> {
  const caseRun = new SagaCaseRun(trial, each);
  const error = await caseRun.run().then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  const violated = violatedIn(trial, each);
  const { findings } = trial;
  const isFound = findings.length > 0 || violated.length > 0;
  /** A wrong effect is wrong however slow the orchestrator is, unless it follows from a failure that slowness could explain. */
  const mayBeLate = findings.length > 0 || violated.some((one) => mayBeDueToSlowness(trial, one));
  /** `otherwise` is the clause that a named case is mainly about, so its failure comes first. A case with an `injector` is a generated one. */
  const isOfMainClause = ({ clause }: SagaFinding) => clause === each.otherwise;
  const reportedFirst = each.injector === undefined ? [...findings.filter(isOfMainClause), ...violated] : violated;
  for (const { clause, saw, after } of new Set<SagaFinding>([...reportedFirst, ...findings]))
    trial.check({ clause, ok: false, saw, after, mayBeLate });
  for (const { property, rule, harm } of violated)
    trial.check({ clause: property, ok: false, saw: rule, reason: harm, mayBeLate });
  if (error !== undefined) throw error;
  if (isFound && trial.mayNeedSeveralSagas) trial.passesAlone = await passesAlone(each, trial);
  if (!isFound && each.injector === undefined) caseRun.requirePlannedFaults();
  for (const clause of each.clauses)
    if (!trial.checks.some((made) => made.clause === clause)) trial.check({ clause, ok: true, saw: 'kept' });
  trial.hasEndedCleanly = !isFound && trial.sagas.every(({ isAbandoned: isGivenUp }) => !isGivenUp);
}

/** Runs each saga of a failed case alone, in a fresh process. The search needs no such control runs, since it shrinks a failure to the sagas that it needs. */
async function passesAlone(each: SagaCase, failed: SagaTrial): Promise<boolean> {
  const { reuse: _, ...options } = failed.givenOptions;
  const { scenario, injector } = each;
  const hasFewOfOneWorkflow = scenario.workflows.length === 1 && scenario.sagas.length <= MOST_CONTROL_RUNS;
  if (injector !== undefined || options.power !== undefined || !hasFewOfOneWorkflow) return false;
  /** The target may need its port again. */
  await failed.host.end();
  for (const plan of scenario.sagas) {
    const name = `${options.name}-${plan.name}-alone`;
    const control = new SagaTrial({ ...options, name, clockStartMs: failed.now(), transcript: new Transcript() });
    try {
      await control.start();
      await new SagaCaseRun(control, { ...each, scenario: { ...scenario, sagas: [plan] } }).run();
      if (control.hasFailed) return false;
    } catch {
      return false;
    } finally {
      await control.end();
    }
  }
  return true;
}

/** Returns the distinct violations with their clauses. A repeated step breaks the case's clause `doubled`, or that of a second start after the end. */
function violatedIn(
  { recorder, sagas, sawCallAfterKeyExpiry: hasOutlivedKey, violations }: SagaTrial,
  { doubled }: SagaCase,
): readonly Violated[] {
  const { trace, properties } = recorder;
  const all = violations.flatMap(({ property, composite, seq, broken, reason }): readonly Violated[] => {
    const completing = trace[seq];
    const saga = sagas.find(({ label }) => label === composite);
    if (completing === undefined || saga === undefined) return [];
    const isAgain = completing.type.startsWith('step.') && (property === 'SAGA-DOUBLE' || property === 'SAGA-KEY');
    const isEnd = (each: typeof completing) => each.composite === composite && ENDS.includes(each.type);
    const isRestarted = saga.clauseIfEndChanges === 'CONTRACT-START' && trace.slice(0, seq).some(isEnd);
    const afterTheEnd = isRestarted && !hasOutlivedKey ? saga.clauseIfEndChanges : undefined;
    const rule = properties.find(({ id }) => id === property)?.rule ?? property;
    const clause = (isAgain ? (doubled ?? afterTheEnd) : undefined) ?? broken;
    return [
      {
        property,
        rule,
        clause,
        harm: property === 'SAGA-KEY' || property === 'SAGA-ORDER' ? undefined : reason,
        saw: describeViolation(completing, { property, rule }, saga.ledger.appliedSteps),
      },
    ];
  });
  return all.filter(
    (one, index) => all.findIndex(({ clause, saw }) => clause === one.clause && saw === one.saw) === index,
  );
}
