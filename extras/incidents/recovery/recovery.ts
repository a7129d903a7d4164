/**
 * `recoveryOf` computes the result of `finality saga` from journals that have been read. It adds up the entries of each saga, works out
 * what an operator should see of it, and counts all sagas. The result lists the sagas that are not settled, the most urgent first.
 */
import { dateInMs, FIRST_DATE } from '../../../model/files/times.ts';
import { RECOVERY_FORMAT, type Recovery, type RecoverySaga } from '../../../properties/results/recovery.ts';
import { SagaCounts } from './counts.ts';
import type { SagaJournal } from './journal.ts';
import { type SagaRecord, sagaRecord } from './saga-record.ts';
import { sagaView } from './saga-view.ts';
import { NO_WORKFLOW, type WorkflowRules, workflowRulesOf } from './workflow-rules.ts';

export interface RecoveryQuestion {
  readonly files: readonly string[];
  /** Ages and deadlines are computed for this time. The default is `now`, or the last entry's time if the journal's clock counts from 0. */
  readonly at?: number;
  readonly now: number;
  /** An orchestrator may write nothing for so long before a person should look (`--patience`). */
  readonly patienceMs: number;
  readonly workflows?: readonly WorkflowRules[];
  /** The result lists only this saga, whatever its state. */
  readonly saga?: string;
  /** This is called before each saga. It may throw, for example when memory runs short. */
  readonly beforeEach?: () => void;
}

export function recoveryOf(journal: SagaJournal, question: RecoveryQuestion): Recovery {
  const { files, saga, workflows = [] } = question;
  const clock = journal.lastAt >= FIRST_DATE ? 'calendar' : 'counter';
  const at = clock === 'calendar' ? dateInMs(question.at ?? question.now) : (question.at ?? journal.lastAt);
  /** A journal without dates was recorded to its end, so the negative limit makes every orchestrator count as silent. */
  const patienceMs = clock === 'calendar' ? question.patienceMs : -1;
  const counts = new SagaCounts(at);
  const shown: RecoverySaga[] = [];
  for (const { saga: name, entries, hasAllEntries } of journal.all()) {
    question.beforeEach?.();
    const record = sagaRecord(name, entries, journal.lastAt);
    const workflow = workflowOf(record, workflows);
    const view = sagaView(record, { now: at, patienceMs, workflow, hasAllEntries });
    counts.add(view, record.escalated !== null);
    if (saga === undefined ? view.state !== 'settled' : view.saga === saga) shown.push(view);
  }
  return {
    format: RECOVERY_FORMAT,
    version: 1,
    files,
    workflows: workflows.map(({ workflow, version }) => ({ workflow: workflow ?? '', ...(version && { version }) })),
    at,
    clock,
    ...journal.readingSummary(),
    counts: counts.result(),
    sagas: shown.sort(byUrgency),
  };
}

/**
 * Returns the workflow that the journal keeps with the saga, or else the one given workflow that fits the saga's name and version. A saga
 * keeps the rules of the version that it began under.
 */
function workflowOf({ details, document }: SagaRecord, workflows: readonly WorkflowRules[]): WorkflowRules {
  if (document !== undefined) return workflowRulesOf(document);
  const { workflow: name, workflowVersion } = details;
  const named = workflows.filter(({ workflow }) => workflow === name || name === undefined);
  const fitting = named.filter(({ version }) => workflowVersion === undefined || version === workflowVersion);
  return (fitting.length === 1 ? fitting[0] : undefined) ?? NO_WORKFLOW;
}

/** Sagas that need a person come first, then those whose next deadline is the closest, and then the oldest. */
function byUrgency(a: RecoverySaga, b: RecoverySaga): number {
  const rank = ({ state }: RecoverySaga) => ['needs a person', 'running', 'settled'].indexOf(state);
  const due = ({ deadlines }: RecoverySaga) => deadlines[0]?.at ?? Number.MAX_SAFE_INTEGER;
  return rank(a) - rank(b) || due(a) - due(b) || a.startedAt - b.startedAt;
}
