/** Turns what a play has found into checks. */

import type { Reason } from '../../../properties/results/reasons/index.ts';
import type { SagaCase } from './cases/case.ts';
import { Play } from './play.ts';
import { seenAt } from './seen.ts';
import type { Finding, SagaTrial } from './trial.ts';

interface Violated extends Finding {
  readonly property: string;
  readonly rule: string;
  /** The facts of the harm. For keys and order the monitor names a cause, of which `reasons/` knows more. */
  readonly harm: Reason | undefined;
}

const ENDS: readonly string[] = ['saga.closed', 'saga.escalated'];

/** A slow orchestrator may seem to have stopped, and its call may arrive after its key was forgotten. */
const isOfTime = ({ hasOutlivedKey }: SagaTrial, { property }: Violated): boolean =>
  property === 'SAGA-CLOSE' || hasOutlivedKey;

export async function playCase(each: SagaCase, trial: SagaTrial): Promise<void> {
  const play = new Play(trial, each);
  const error = await play.run().then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  const violated = violatedIn(trial, each);
  const { findings } = trial;
  const isFound = findings.length > 0 || violated.length > 0;
  /** An effect is an effect however slow the orchestrator is, unless it follows from a failure that may be late. */
  const mayBeLate = findings.length > 0 || violated.some((one) => isOfTime(trial, one));
  const isOwn = ({ clause }: Finding) => clause === each.otherwise;
  const harms = each.injector === undefined ? [...findings.filter(isOwn), ...violated] : violated;
  for (const { clause, saw, after } of new Set<Finding>([...harms, ...findings]))
    trial.check({ clause, ok: false, saw, after, mayBeLate });
  for (const { property, rule, harm } of violated)
    trial.check({ clause: property, ok: false, saw: rule, reason: harm, mayBeLate });
  if (error !== undefined) throw error;
  if (!isFound && each.injector === undefined) play.mustHaveStruck();
  for (const clause of each.clauses)
    if (!trial.checks.some((made) => made.clause === clause)) trial.check({ clause, ok: true, saw: 'kept' });
  trial.isClean = !isFound && trial.sagas.every(({ isGivenUp }) => !isGivenUp);
}

function violatedIn(
  { recorder, sagas, hasOutlivedKey, violations }: SagaTrial,
  { doubled }: SagaCase,
): readonly Violated[] {
  const { trace, properties } = recorder;
  const all = violations.flatMap(({ property, composite, seq, broken, reason }): readonly Violated[] => {
    const completing = trace[seq];
    const saga = sagas.find(({ label }) => label === composite);
    if (completing === undefined || saga === undefined) return [];
    const isAgain = completing.type.startsWith('step.') && (property === 'SAGA-DOUBLE' || property === 'SAGA-KEY');
    const isEnd = (each: typeof completing) => each.composite === composite && ENDS.includes(each.type);
    const isRestarted = saga.sinceTheEnd === 'CONTRACT-START' && trace.slice(0, seq).some(isEnd);
    const afterTheEnd = isRestarted && !hasOutlivedKey ? saga.sinceTheEnd : undefined;
    const rule = properties.find(({ id }) => id === property)?.rule ?? property;
    const clause = (isAgain ? (doubled ?? afterTheEnd) : undefined) ?? broken;
    return [
      {
        property,
        rule,
        clause,
        harm: property === 'SAGA-KEY' || property === 'SAGA-ORDER' ? undefined : reason,
        saw: seenAt(completing, { property, rule }, saga.ledger.standing),
      },
    ];
  });
  return all.filter(
    (one, index) => all.findIndex(({ clause, saw }) => clause === one.clause && saw === one.saw) === index,
  );
}
