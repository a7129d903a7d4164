/**
 * One faulty agent per habit, and the clauses that the suite must find broken, with the probe: no other ones. Worked out
 * from the registry and the cases, and committed before there was a suite to run on them. A case ends at its first breach.
 */
export interface FaultyAgent {
  readonly habit: string;
  /** Row of the registry, clause, rule, or public report that the fault comes from. */
  readonly from: string;
  readonly breaks: readonly string[];
}

const faulty = (habit: string, from: string, ...breaks: readonly string[]): FaultyAgent => ({ habit, from, breaks });

export const AGENT_ZOO: readonly FaultyAgent[] = [
  faulty('statesBeforeQuiet', 'M-78', 'A2A-QUIET'),
  faulty('statesWhileItRuns', 'M-78', 'A2A-QUIET'),
  faulty('runsOnAfterTheCancel', 'github.com/mastra-ai/mastra/issues/20447', 'A2A-QUIET'),
  faulty('completesOverCanceled', 'github.com/mastra-ai/mastra/issues/20447', 'A2A-ENDS'),
  faulty('neverEnds', 'github.com/a2aproject/a2a-python/issues/1170', 'A2A-ENDS'),
  faulty('reversesAgain', 'M-70', 'GATE-29'),
  faulty('newStatementEachTime', 'GATE-29', 'GATE-29'),
  faulty('forgetsItsStatementAfterARestart', 'GATE-29', 'GATE-29'),
  faulty('refusesAnotherKey', 'GATE-29', 'GATE-29'),
  faulty('reversesNothing', 'GATE-03', 'A2A-EFFECTS'),
  faulty('listsOneEffect', 'AMB-G07', 'A2A-EFFECTS'),
  faulty('forgetsItsCallsAfterARestart', 'GATE-12', 'A2A-EFFECTS'),
  faulty('signsWithAnotherKey', 'A2A-STATEMENT', 'A2A-STATEMENT'),
  faulty('answersForOthers', 'A2A-ERRORS', 'A2A-ERRORS'),
  faulty('takesQuestionsForWork', 'A2A-WORK', 'A2A-WORK'),
  faulty('servesNoManifest', 'A2A-CARD', 'A2A-CARD'),
  /** Only once: the second attempt at a case finds nothing. */
  faulty('countsAFailedReversalOnce', 'GATE-03', 'A2A-EFFECTS'),
  faulty('looksForTheCancelBeforeItsPause', 'A2A-QUIET', 'A2A-QUIET'),
  faulty('reversesForEachQuestionAtOnce', 'GATE-29', 'GATE-29'),
  faulty('listsTheLastEffect', 'AMB-G07', 'A2A-EFFECTS'),
  faulty('forgetsCompletedTasks', 'A2A-EFFECTS', 'A2A-EFFECTS'),
  faulty('looksForTheTaskFirst', 'A2A-ERRORS', 'A2A-ERRORS'),
];
