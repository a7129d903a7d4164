/**
 * Each mutant of the agent, and the clauses that the suite must find broken, with the probe: no other ones. Worked out
 * from the registry and the cases, and committed before there was a suite to run on them. A case ends at its first breach.
 */

import type { Expected } from '../../../../test/conformance/kills.ts';
import type { AgentMutant } from './mutants.ts';

const row = (mutant: AgentMutant, from: string, ...breaks: readonly string[]) => ({ mutant, from, breaks });

export const EXPECTED: readonly Expected<AgentMutant>[] = [
  row('statesBeforeQuiet', 'M-78', 'A2A-QUIET'),
  row('statesWhileItRuns', 'M-78', 'A2A-QUIET'),
  row('runsOnAfterTheCancel', 'github.com/mastra-ai/mastra/issues/20447', 'A2A-QUIET'),
  row('completesOverCanceled', 'github.com/mastra-ai/mastra/issues/20447', 'A2A-ENDS'),
  row('neverEnds', 'github.com/a2aproject/a2a-python/issues/1170', 'A2A-ENDS'),
  row('reversesAgain', 'M-70', 'GATE-29'),
  row('newStatementEachTime', 'GATE-29', 'GATE-29'),
  row('forgetsItsStatementAfterARestart', 'GATE-29', 'GATE-29'),
  row('refusesAnotherKey', 'GATE-29', 'GATE-29'),
  row('reversesNothing', 'GATE-03', 'A2A-EFFECTS'),
  row('listsOneEffect', 'AMB-G07', 'A2A-EFFECTS'),
  row('forgetsItsCallsAfterARestart', 'GATE-12', 'A2A-EFFECTS'),
  row('signsWithAnotherKey', 'A2A-STATEMENT', 'A2A-STATEMENT'),
  row('answersForOthers', 'A2A-ERRORS', 'A2A-ERRORS'),
  row('takesQuestionsForWork', 'A2A-WORK', 'A2A-WORK'),
  row('servesNoManifest', 'A2A-CARD', 'A2A-CARD'),
  /** Only once: the second attempt at a case finds nothing. */
  row('countsAFailedReversalOnce', 'GATE-03', 'A2A-EFFECTS'),
  row('looksForTheCancelBeforeItsPause', 'A2A-QUIET', 'A2A-QUIET'),
  row('reversesForEachQuestionAtOnce', 'GATE-29', 'GATE-29'),
  row('listsTheLastEffect', 'AMB-G07', 'A2A-EFFECTS'),
  row('forgetsCompletedTasks', 'A2A-EFFECTS', 'A2A-EFFECTS'),
  row('looksForTheTaskFirst', 'A2A-ERRORS', 'A2A-ERRORS'),
  row('loadsItsLatestStatements', 'GATE-29', 'GATE-29'),
  row('leavesCanceledTasksInItsQueue', 'A2A-QUIET', 'A2A-QUIET'),
];

/** What `.ci/search` runs on each: the case that kills it, and mostly another one that does not. */
export const PLAYED: Readonly<Partial<Record<AgentMutant, readonly string[]>>> = {
  statesBeforeQuiet: ['statement'],
  statesWhileItRuns: ['asked-too-early'],
  runsOnAfterTheCancel: ['cancel', 'statement'],
  completesOverCanceled: ['canceled-in-a-pause', 'statement'],
  neverEnds: ['cancel', 'question-in-another-form'],
  reversesAgain: ['repeats', 'statement'],
  newStatementEachTime: ['repeats', 'statement'],
  forgetsItsStatementAfterARestart: ['killed-after-the-statement', 'repeats'],
  refusesAnotherKey: ['another-key', 'repeats'],
  reversesNothing: ['statement', 'cancel'],
  listsOneEffect: ['statement', 'repeats'],
  forgetsItsCallsAfterARestart: ['killed-at-work', 'repeats'],
  signsWithAnotherKey: ['statement', 'question-about-an-unknown-task'],
  answersForOthers: ['question-of-another-organization', 'statement'],
  takesQuestionsForWork: ['question-without-the-header', 'statement'],
  servesNoManifest: ['card', 'statement'],
  countsAFailedReversalOnce: ['statement'],
  looksForTheCancelBeforeItsPause: ['canceled-in-a-pause', 'statement'],
  reversesForEachQuestionAtOnce: ['asked-at-once', 'statement'],
  listsTheLastEffect: ['canceled-later', 'question-in-another-form'],
  forgetsCompletedTasks: ['completed', 'statement'],
  looksForTheTaskFirst: ['question-with-two-faults', 'question-of-another-organization'],
  loadsItsLatestStatements: ['killed-after-a-hundred-tasks'],
  leavesCanceledTasksInItsQueue: ['canceled-among-dozens'],
};
