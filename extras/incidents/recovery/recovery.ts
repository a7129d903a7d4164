/** The recovery view of whole journals: their sagas, sorted by urgency, and counts over all of them. */
import { dateInMs, FIRST_DATE } from '../../../model/files/times.ts';
import { RECOVERY_FORMAT, type Recovery, type RecoverySaga } from '../../../properties/results/recovery.ts';
import { SagaCounts } from './counts.ts';
import type { Journal } from './journal.ts';
import { type SagaRecord, sagaRecord } from './saga-record.ts';
import { sagaView } from './saga-view.ts';
import { NO_WORKFLOW, type WorkflowRules, workflowRulesOf } from './workflow-rules.ts';

export interface RecoveryQuestion {
  readonly files: readonly string[];
  /** The time for ages and deadlines. A journal that counts from 0 is seen at its last entry instead of `now`. */
  readonly at?: number;
  readonly now: number;
  /** How long an orchestrator may write nothing before a person should look. */
  readonly patienceMs: number;
  readonly workflows?: readonly WorkflowRules[];
  /** Only this one, whatever its state. */
  readonly saga?: string;
  /** Called before each saga; it may throw, for example when memory runs short. */
  readonly beforeEach?: () => void;
}

export function recoveryOf(journal: Journal, question: RecoveryQuestion): Recovery {
  const { files, saga, workflows = [] } = question;
  const clock = journal.lastAt >= FIRST_DATE ? 'calendar' : 'counter';
  const at = clock === 'calendar' ? dateInMs(question.at ?? question.now) : (question.at ?? journal.lastAt);
  /** A journal without dates was recorded to its end: no orchestrator is at work any more. */
  const patienceMs = clock === 'calendar' ? question.patienceMs : -1;
  const counts = new SagaCounts(at);
  const shown: RecoverySaga[] = [];
  for (const { saga: name, entries, isWhole } of journal.all()) {
    question.beforeEach?.();
    const record = sagaRecord(name, entries, journal.lastAt);
    const workflow = workflowOf(record, workflows);
    const view = sagaView(record, { now: at, patienceMs, workflow, isWhole });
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
    ...journal.reading(),
    counts: counts.result(),
    sagas: shown.sort(byUrgency),
  };
}

/** The one that the journal keeps with the saga, else the one that it names, or the only one if it names none. It keeps the rules of the version that it began under. */
function workflowOf({ details, document }: SagaRecord, workflows: readonly WorkflowRules[]): WorkflowRules {
  if (document !== undefined) return workflowRulesOf(document);
  const { workflow: name, workflowVersion } = details;
  const named = workflows.filter(({ workflow }) => workflow === name || name === undefined);
  const fitting = named.filter(({ version }) => workflowVersion === undefined || version === workflowVersion);
  return (fitting.length === 1 ? fitting[0] : undefined) ?? NO_WORKFLOW;
}

/** Those that need a person come first, then those whose next deadline is the closest, then the oldest. */
function byUrgency(a: RecoverySaga, b: RecoverySaga): number {
  const rank = ({ state }: RecoverySaga) => ['needs a person', 'running', 'settled'].indexOf(state);
  const due = ({ deadlines }: RecoverySaga) => deadlines[0]?.at ?? Number.MAX_SAFE_INTEGER;
  return rank(a) - rank(b) || due(a) - due(b) || a.startedAt - b.startedAt;
}
