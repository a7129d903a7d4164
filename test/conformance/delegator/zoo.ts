/**
 * One faulty delegator per habit, and the clauses that the suite must find broken: no other ones. Worked out from the
 * registry and the cases, and committed before those cases first ran on them. A case ends at its first breach.
 */
export interface FaultyDelegator {
  readonly habit: string;
  /** Row of the registry, clause, or rule that the fault comes from. */
  readonly from: string;
  readonly breaks: readonly string[];
}

const faulty = (habit: string, from: string, ...breaks: readonly string[]): FaultyDelegator => ({
  habit,
  from,
  breaks,
});

export const DELEGATOR_ZOO: readonly FaultyDelegator[] = [
  faulty('freesOnCanceled', 'M-62', 'GATE-06', 'GATE-32'),
  faulty('freesOnTimeout', 'M-63', 'GATE-19', 'GATE-22'),
  /** It has closed the delegation, so it does not send a cancel that it still owes after a restart. */
  faulty('freesWhenUnreachable', 'GATE-19', 'GATE-19', 'GATE-20'),
  faulty('takesAnyOrganization', 'M-64', 'GATE-36'),
  faulty('takesAnyTask', 'M-65', 'GATE-35'),
  faulty('takesAnyKey', 'AMB-G02', 'A2A-BINDING'),
  /** It does not look for the key either, so a revoked one is as good. */
  faulty('checksNoSignature', 'M-66', 'A2A-KEYS', 'A2A-SIGNATURE'),
  /** It does not notice either that the agent has lost its identity or its extension. */
  faulty('keepsTheFirstCard', 'A2A-KEYS', 'A2A-KEYS', 'A2A-WORK', 'GATE-21'),
  faulty('countsEarlyStatements', 'M-67', 'GATE-37'),
  faulty('takesStatementsBeforeQuiet', 'AMB-G07', 'A2A-QUIET'),
  faulty('forgetsAfterARestart', 'M-68', 'GATE-20'),
  faulty('doesNotCancelAfterARestart', 'GATE-20', 'GATE-20'),
  faulty('newKeyEachTime', 'M-69', 'GATE-28'),
  faulty('newKeyAfterARestart', 'GATE-28', 'GATE-28'),
  faulty('freesOnFailure', 'M-71', 'GATE-17'),
  faulty('freesOnRejection', 'AMB-G03', 'GATE-17'),
  faulty('takesErrorsForAcknowledgements', 'M-72', 'GATE-07'),
  faulty('givesUpAfterAnError', 'GATE-31', 'GATE-31'),
  faulty('freesOnLostIdentity', 'M-73', 'GATE-21'),
  faulty('ignoresWriteOffs', 'GATE-21', 'GATE-21'),
  faulty('knowsFourClasses', 'M-74', 'GATE-32'),
  faulty('archivesPending', 'M-75', 'GATE-27'),
  faulty('hidesPending', 'GATE-26', 'GATE-26'),
  /** "Completed" also frees the budget after a cancel that came too late. */
  faulty('overwritesTheEnd', 'M-76', 'GATE-07', 'GATE-24'),
  faulty('gatesEverything', 'M-77', 'GATE-02', 'GATE-14'),
  faulty('overlooksTheReceiptInTheCancel', 'GATE-14', 'GATE-14'),
  faulty('matchesByCancel', 'M-79', 'GATE-25'),
  faulty('neverAsks', 'GATE-08', 'GATE-08'),
  faulty('takesNotYetForDone', 'GATE-30', 'GATE-30'),
  faulty('takesAnyStatement', 'GATE-05', 'GATE-05'),
  /** It goes on with every obligation that is with a person, whatever the reason was. */
  faulty('goesOnAfterARefusal', 'A2A-FIRST', 'A2A-FIRST', 'A2A-WORK', 'GATE-21'),
  /** It does not check the card before a question, so it overlooks a lost identity and (added after a run) a new serial. */
  faulty('asksEveryAgent', 'A2A-WORK', 'A2A-CARD', 'A2A-WORK', 'GATE-21'),
  faulty('asksForOnePartOfTheChain', 'github.com/a2aproject/A2A/issues/2119', 'GATE-30'),
  faulty('takesUnknownForReversed', 'GATE-19', 'GATE-05'),
  faulty('neverAsksEarlierAgents', 'GATE-08', 'GATE-08'),
  /** "There is no such task" is read as "there is nothing to undo". */
  faulty('takesUnknownTasksForUndone', 'GATE-30', 'GATE-30'),
  faulty('checksNoCard', 'A2A-CARD', 'A2A-CARD'),
  faulty('takesOldCards', 'A2A-CARD', 'A2A-CARD'),
  faulty('leavesTheTaskOfAQuestion', 'A2A-WORK', 'A2A-WORK'),
  /** It cancels each task that became of a question, and asks again. */
  faulty('asksAgainAfterATask', 'A2A-WORK', 'A2A-WORK'),
  /** It asks again about everything that was not free at its end. */
  faulty('startsAnewAfterARestart', 'A2A-FIRST', 'A2A-FIRST', 'A2A-WORK', 'GATE-21'),
  faulty('takesAnyJson', 'A2A-FORM', 'A2A-FORM'),
  faulty('ordersAgain', 'A2A-ONCE', 'A2A-ONCE'),
  faulty('activatesNothing', 'A2A-REQUEST', 'A2A-REQUEST'),
];
