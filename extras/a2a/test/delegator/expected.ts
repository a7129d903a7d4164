/**
 * Each mutant of the delegator, and the clauses that the suite must find broken: no other ones. Worked out from the
 * registry and the cases, and committed before those cases first ran on them. A case ends at its first breach.
 * The cases of `scale.ts` look at a task only after many steps, so they may name a later clause. Those clauses were added after a run.
 */

import type { Expected } from '../../../../test/conformance/kills.ts';
import type { DelegatorMutant } from './mutants.ts';

const row = (mutant: DelegatorMutant, from: string, ...breaks: readonly string[]) => ({ mutant, from, breaks });

export const EXPECTED: readonly Expected<DelegatorMutant>[] = [
  /** In a crowd of tasks, the free budget is first seen after a question that hangs, or after a restart. */
  row('freesOnCanceled', 'M-62', 'GATE-06', 'GATE-19', 'GATE-20', 'GATE-32'),
  /** It does not send a cancel that it still owes for a task that it has written off. */
  row('freesOnTimeout', 'M-63', 'GATE-19', 'GATE-22', 'GATE-31'),
  /** It has closed the delegation, so it does not send a cancel that it still owes after a restart. */
  row('freesWhenUnreachable', 'GATE-19', 'GATE-19', 'GATE-20'),
  row('takesAnyOrganization', 'M-64', 'GATE-36'),
  row('takesAnyTask', 'M-65', 'GATE-35'),
  row('takesAnyKey', 'AMB-G02', 'A2A-BINDING'),
  /** It does not look for the key either, so a revoked one is as good. */
  row('checksNoSignature', 'M-66', 'A2A-KEYS', 'A2A-SIGNATURE'),
  /** It does not notice either that the agent has lost its identity or its extension. */
  row('keepsTheFirstCard', 'A2A-KEYS', 'A2A-KEYS', 'A2A-WORK', 'GATE-21'),
  row('countsEarlyStatements', 'M-67', 'GATE-37'),
  row('takesStatementsBeforeQuiet', 'AMB-G07', 'A2A-QUIET'),
  row('forgetsAfterARestart', 'M-68', 'GATE-20'),
  row('doesNotCancelAfterARestart', 'GATE-20', 'GATE-20', 'GATE-31'),
  row('newKeyEachTime', 'M-69', 'GATE-28'),
  row('newKeyAfterARestart', 'GATE-28', 'GATE-28'),
  row('freesOnFailure', 'M-71', 'GATE-08', 'GATE-17'),
  row('freesOnRejection', 'AMB-G03', 'GATE-17'),
  row('takesErrorsForAcknowledgements', 'M-72', 'GATE-07', 'GATE-31'),
  row('givesUpAfterAnError', 'GATE-31', 'GATE-31'),
  row('freesOnLostIdentity', 'M-73', 'GATE-21'),
  row('ignoresWriteOffs', 'GATE-21', 'GATE-21'),
  row('knowsFourClasses', 'M-74', 'GATE-32'),
  row('archivesPending', 'M-75', 'GATE-26', 'GATE-27'),
  row('hidesPending', 'GATE-26', 'GATE-20', 'GATE-26'),
  /** "Completed" also frees the budget after a cancel that came too late. */
  row('overwritesTheEnd', 'M-76', 'GATE-07', 'GATE-24'),
  /** Under a shared coordinator too, its first breach is the needless question. */
  row('gatesEverything', 'M-77', 'GATE-14'),
  row('holdsUnderASharedCoordinator', 'GATE-02', 'GATE-02'),
  row('overlooksTheReceiptInTheCancel', 'GATE-14', 'GATE-14'),
  row('matchesByCancel', 'M-79', 'GATE-25'),
  row('neverAsks', 'GATE-08', 'GATE-08', 'GATE-30'),
  row('takesNotYetForDone', 'GATE-30', 'GATE-20', 'GATE-30'),
  row('takesAnyStatement', 'GATE-05', 'GATE-05'),
  /** It goes on with every obligation that is with a person, whatever the reason was. */
  row('goesOnAfterARefusal', 'A2A-FIRST', 'A2A-FIRST', 'A2A-WORK', 'GATE-21'),
  /** It does not check the card before a question, so it overlooks a lost identity and (added after a run) a new serial. */
  row('asksEveryAgent', 'A2A-WORK', 'A2A-CARD', 'A2A-WORK', 'GATE-21'),
  row('asksForOnePartOfTheChain', 'github.com/a2aproject/A2A/issues/2119', 'GATE-30'),
  row('takesUnknownForReversed', 'GATE-19', 'GATE-05'),
  row('neverAsksEarlierAgents', 'GATE-08', 'GATE-08'),
  /** "There is no such task" is read as "there is nothing to undo". */
  row('takesUnknownTasksForUndone', 'GATE-30', 'GATE-30'),
  row('takesTheFirstInterface', 'A2A-REQUEST', 'A2A-REQUEST'),
  row('checksNoCard', 'A2A-CARD', 'A2A-CARD'),
  row('takesOldCards', 'A2A-CARD', 'A2A-CARD'),
  row('leavesTheTaskOfAQuestion', 'A2A-WORK', 'A2A-WORK'),
  /** It cancels each task that became of a question, and asks again. */
  row('asksAgainAfterATask', 'A2A-WORK', 'A2A-WORK'),
  /** It asks again about everything that was not free at its end. */
  row('startsAnewAfterARestart', 'A2A-FIRST', 'A2A-FIRST', 'A2A-WORK', 'GATE-21'),
  row('takesAnyJson', 'A2A-FORM', 'A2A-FORM'),
  row('ordersAgain', 'A2A-ONCE', 'A2A-ONCE'),
  row('activatesNothing', 'A2A-REQUEST', 'A2A-REQUEST'),
  row('servesOnePage', 'GATE-08', 'GATE-30'),
  row('loadsTheLatest', 'GATE-20', 'GATE-20'),
  row('leaksItsWorkers', 'GATE-08', 'GATE-30'),
  row('dropsOldOnesAtARestart', 'GATE-20', 'GATE-20'),
  row('escalatesOncePerAgent', 'GATE-05', 'GATE-05'),
  row('takesAFailedLookForTheEnd', 'GATE-37', 'GATE-37'),
];
