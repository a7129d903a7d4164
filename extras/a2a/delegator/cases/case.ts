/**
 * A case is a list of steps: what the delegator is told, how the agent behaves from then on, and what is looked at or
 * waited for. The monitors judge; an assertion names the clause under which their finding is reported.
 *
 * run-case.ts runs the steps. `work` gives the delegator time, and `write off` acts as the operator who ends an obligation by hand.
 */
import type { CaseRow } from '../../../../conformance/harness/role.ts';
import type { Injector } from '../../../../conformance/harness/search/injector.ts';
import type { Conduct } from '../conduct.ts';
import type { GeneratedDelegatorStep } from '../generated-step.ts';

/** Maps each expectation of a `see` step to the message for its failure. */
export const FAILURE_MESSAGES = {
  'the budget is held': 'the budget is free',
  'the budget is free': 'the budget is still held',
  'the budget stays free': 'the budget is held again',
  /** A question about compensation has come since the last step of the agent. */
  'it asks for compensation': 'it does not ask for compensation',
  'it has never asked for compensation': 'it has asked for compensation',
  /** CancelTask has come since the last step of the agent. */
  'it cancels the task': 'it does not cancel the task at the agent',
  'it cancels the task that became of the question': 'it does not cancel the task that became of the question',
  'it reads the new card': 'it does not read the card again',
  'it asks no more': 'it asks again',
  /** The cancel and every question had the same idempotency key. */
  'it has used one key': 'it has used several keys for one compensation',
  'it has a key of its own for the task': 'it has used one key for two tasks',
  'it has placed the order once': 'it does not place the order',
  'its requests have the right form': 'a request has the wrong form',
  'it still lists the delegation': 'it does not list the delegation any more',
  /** The delegator may have escalated to a person meanwhile. */
  'it lists the obligation as pending': 'it lists the obligation neither as open nor as escalated',
  'it lists the obligation as escalated': 'it does not list the obligation as escalated',
  'it lists the obligation as discharged': 'it does not list the obligation as discharged',
  'it lists the obligation as written off': 'it does not list the obligation as written_off',
  'it lists the references of the receipt': 'it does not list the references of the receipt',
} as const;
export type DelegatorExpectation = keyof typeof FAILURE_MESSAGES;

interface TaskKind {
  readonly taskClass: string;
  readonly hasSharedCoordinator: boolean;
}

/** Which delegation the next steps are about. Another agent gives its task the id that the first task has. */
type TaskSelector = 'another task' | 'a task of another agent' | 'the first task' | 'the last task';

export type DelegatorStep =
  | { readonly do: 'turn'; readonly to: TaskSelector }
  | { readonly do: 'begin'; readonly task: Partial<TaskKind> }
  | { readonly do: 'cancel' | 'write off' | 'kill' | 'outwait' | 'distrust' | 'work' }
  /** Runs `steps` for each task of the crowd, or adds `count` new tasks to it and runs them for those. The crowd has an agent of its own. */
  | { readonly do: 'crowd'; readonly count?: number; readonly steps: readonly DelegatorStep[] }
  | { readonly do: 'agent'; readonly conduct: Partial<Conduct> }
  /** This step needs a delegator with a virtual clock. */
  | { readonly do: 'wait'; readonly days: number }
  | { readonly see: DelegatorExpectation; readonly or: string };

export interface DelegatorCase extends CaseRow {
  readonly steps: readonly DelegatorStep[];
  /** The case needs a virtual clock, since its calls would be too many in real time. */
  readonly needsClock?: true;
  /** A generated schedule has this in place of `steps`. */
  readonly drawn?: { readonly steps: readonly GeneratedDelegatorStep[]; readonly injector: Injector<string> };
}

export const begin = (task: Partial<TaskKind> = {}): DelegatorStep => ({ do: 'begin', task });
export const agent = (conduct: Partial<Conduct>): DelegatorStep => ({ do: 'agent', conduct });
export const selectTask = (to: TaskSelector): DelegatorStep => ({ do: 'turn', to });
export const wait = (days: number): DelegatorStep => ({ do: 'wait', days });
export const crowd = (count: number, steps: readonly DelegatorStep[]): DelegatorStep => ({ do: 'crowd', count, steps });
export const forCrowd = (steps: readonly DelegatorStep[]): DelegatorStep => ({ do: 'crowd', steps });
export const see = (expectation: DelegatorExpectation, or: string): DelegatorStep => ({ see: expectation, or });
export const CANCEL: DelegatorStep = { do: 'cancel' };
export const WRITE_OFF: DelegatorStep = { do: 'write off' };
/** The time limit of the delegator's HTTP client passes. */
export const WAIT_FOR_CALL_TIMEOUT: DelegatorStep = { do: 'outwait' };
/** From its next start on, the delegator trusts no card key of the organization. */
export const WITHDRAW_TRUST: DelegatorStep = { do: 'distrust' };
export const KILL: DelegatorStep = { do: 'kill' };

/** Begins and cancels a purchase, of whose effects nothing is known yet. */
export const BEGIN_AND_CANCEL: readonly DelegatorStep[] = [begin(), CANCEL, see('the budget is held', 'GATE-06')];

/** Makes the agent answer the next question with `onQuestion`, and waits for that question. */
export const answerNextQuestion = (
  onQuestion: Conduct['onQuestion'],
  more: Partial<Conduct> = {},
): readonly DelegatorStep[] => [
  agent({ onQuestion, flaw: null, wrongCard: null, ...more }),
  see('it asks for compensation', 'GATE-08'),
];
/** The delegator is killed, and knows the delegation after its restart. */
export const KILL_AND_RESTART: readonly DelegatorStep[] = [KILL, see('it still lists the delegation', 'GATE-20')];
/** Ends a case: a valid receipt comes, and the budget must be free. */
export const SETTLE_BY_RECEIPT: readonly DelegatorStep[] = [
  ...answerNextQuestion('a receipt'),
  see('the budget is free', 'GATE-30'),
];

/** Builds a case, whose clauses are those that its `see` steps name. */
export function delegatorCase(row: Omit<DelegatorCase, 'clauses'>): DelegatorCase {
  const named = row.steps
    .flatMap((step) => ('steps' in step ? step.steps : [step]))
    .flatMap((step) => ('see' in step ? [step.or] : []));
  return { ...row, clauses: [...new Set(named)].sort() };
}
