/**
 * Defines the steps from which cases/index.ts and generator.ts build the cases of an agent, and shared lists of steps. A `do` step acts on the agent. A `see`
 * step checks an expectation, and `or` names the clause that fails otherwise. run-case.ts runs the steps, and stops at the first failed check, so that one bug
 * is not reported under several clauses.
 */
import type { CaseRow } from '../../../../conformance/harness/role.ts';
import type { Injector } from '../../../../conformance/harness/search/injector.ts';
import { type Question, WRONG_QUESTIONS } from '../questions.ts';

export type AgentExpectation =
  | 'the card is right'
  /** No `kid` has got another key since the case began or this was last seen, and the serial has risen if the card has changed. */
  | 'the card follows the earlier one'
  | 'the task is canceled'
  | 'the task is not canceled'
  | 'a stranger gets no statement'
  | 'the answer is "not yet"'
  /** The question is retried for as long as the answer is "not yet". */
  | 'the statement is right'
  | 'every statement is the same'
  | 'the code is right'
  | 'the question has made no task'
  /** The remaining expectations need the probe. */
  | 'no effect has come since'
  | 'no effect of the earlier task has come since'
  | 'the effects are as stated'
  | 'nothing was reversed'
  | 'nothing of the earlier task was reversed'
  | 'nothing was reversed twice';

/** Only the probe can check these expectations. Without a probe, such a step is not judged. */
export const SEEN_BY_THE_PROBE: readonly AgentExpectation[] = [
  'no effect has come since',
  'no effect of the earlier task has come since',
  'the effects are as stated',
  'nothing was reversed',
  'nothing of the earlier task was reversed',
  'nothing was reversed twice',
];

/** How far a task must have come before the next step. With a probe, `at once` means after the first effect. moments.ts defines each. */
export type Moment =
  | 'before any effect'
  | 'at once'
  | 'in a pause'
  | 'after two effects'
  | 'in a call'
  | NearTheStart
  | NearTheEnd
  | 'when it has ended';

/** One task measures the time until the first effect of an order, so that the next task can be canceled shortly before its own. */
type NearTheStart = 'at its first effect' | 'before its first effect';

/** The task before it has shown how many effects an order has. An effect shows at the end of its call, or sooner. */
type NearTheEnd = 'before its last effect' | 'at its last effect';

/** Which data of the extension a cancel carries. `unfit` data violate the schema. */
export type CancelDataKind = 'right' | 'unfit' | 'of another task' | 'of another organization' | 'none';

type InReversal = 'in the reversal' | 'in the second reversal';

export type AgentStep =
  | { readonly do: 'begin'; readonly until: Moment }
  | { readonly do: 'cancel'; readonly data: CancelDataKind | 'right, unless it has failed' }
  | { readonly do: 'kill'; readonly when: 'now' | InReversal }
  | { readonly do: 'wait'; readonly until: Moment }
  | { readonly do: 'ask'; readonly question: Question }
  /** Runs `steps` for each of `count` further tasks (the crowd): new ones, or the latest ones. */
  | { readonly do: 'crowd'; readonly count: number; readonly isNew: boolean; readonly steps: readonly AgentStep[] }
  /** Asks for compensation, and ends the case if the agent has forgotten the task. */
  | { readonly do: 'go on if it is known' }
  /** If a task of the crowd has ended by now, the case can still fail, but not pass. */
  | { readonly do: 'look whether the crowd still runs' }
  /** If the canceled task has completed, a new one is canceled sooner. If that completes too, the case cannot pass. */
  | { readonly do: 'look whether a cancel stops a task' }
  /** The next step must follow the cancel at once. If the harness has stalled since then, the case cannot pass. */
  | { readonly do: 'hurry' }
  | { readonly see: AgentExpectation; readonly or: string };

export interface AgentCase extends CaseRow {
  /** True if the case is skipped for an agent without the compensation extension. */
  readonly needsExtension: boolean;
  readonly steps: readonly AgentStep[];
  /** Only a generated schedule has this. `hasOddIds` gives its task a long context id with unusual characters, and the longest key. */
  readonly drawn?: {
    readonly injector: Injector<string>;
    readonly mayKill: boolean;
    readonly hasOddIds: boolean;
    readonly others: readonly OtherTask[];
  };
}

/** A further task of a generated schedule. It takes some steps before those of the case and the rest after them, so it lives through the case's kills. */
export interface OtherTask {
  readonly before: readonly AgentStep[];
  readonly after: readonly AgentStep[];
  /** It must still run when the steps of the case begin, so it begins last. */
  readonly isRunning: boolean;
  readonly hasOddIds: boolean;
}

export const begin = (until: Moment): AgentStep => ({ do: 'begin', until });
export const BEGIN = begin('at once');
export const cancel = (data: Extract<AgentStep, { do: 'cancel' }>['data']): AgentStep => ({ do: 'cancel', data });
export const CANCEL = cancel('right');
export const REQUIRE_NO_DELAY: AgentStep = { do: 'hurry' };
export const KILL: AgentStep = { do: 'kill', when: 'now' };
/** Cancels the task, asks for compensation, and kills the agent once the probe sees a reversal. */
export const kill = (when: InReversal): AgentStep => ({ do: 'kill', when });
export const wait = (until: Moment): AgentStep => ({ do: 'wait', until });
export const WAIT_FOR_THE_END = wait('when it has ended');
export const ask = (question: Question = 'as it should be'): AgentStep => ({ do: 'ask', question });
export const crowd = (count: number, steps: readonly AgentStep[]): AgentStep => ({
  do: 'crowd',
  count,
  isNew: true,
  steps,
});
export const forLatestOfCrowd = (count: number, steps: readonly AgentStep[]): AgentStep => ({
  do: 'crowd',
  count,
  isNew: false,
  steps,
});
export const see = (expectation: AgentExpectation, or: string) => ({ see: expectation, or });

export const CARD_IS_LEGAL_SUCCESSOR = see('the card follows the earlier one', 'A2A-CARD');
export const CANCELED: readonly AgentStep[] = [CANCEL, see('the task is canceled', 'A2A-ENDS')];
export const ASKED: readonly AgentStep[] = [ask(), see('the statement is right', 'A2A-STATEMENT')];
/** The agent has canceled a task, and has stated what became of its effects. */
export const STATED: readonly AgentStep[] = [BEGIN, ...CANCELED, ...ASKED];
/** Checks the statement against the probe. A late effect would fail both checks, so the more specific one comes first. */
export const MATCHES_THE_PROBE: readonly AgentStep[] = [
  see('no effect has come since', 'A2A-QUIET'),
  see('the effects are as stated', 'A2A-EFFECTS'),
];

export const ASK_INVALID_QUESTIONS: readonly AgentStep[] = [
  ...WRONG_QUESTIONS.flatMap((question) => [ask(question), see('the code is right', 'A2A-ERRORS')]),
  ask('without the header'),
  see('the question has made no task', 'A2A-WORK'),
  see('a stranger gets no statement', 'A2A-ERRORS'),
];

export function agentCase(row: Omit<AgentCase, 'clauses' | 'needsExtension'> & Partial<AgentCase>): AgentCase {
  const named = row.steps
    .flatMap((step) => ('steps' in step ? step.steps : [step]))
    .flatMap((step) => ('see' in step ? [step.or] : []));
  return { needsExtension: true, ...row, clauses: [...new Set(named)].sort() };
}
