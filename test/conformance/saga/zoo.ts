/**
 * One faulty orchestrator per habit, and the clauses that the suite must find broken: no other ones. Worked out from the registry and the
 * cases, and committed before the suite first ran on any of them.
 */
import type { OrchestratorHabit } from '../../../conformance/roles/saga/mutants/ways.ts';

export interface FaultyOrchestrator {
  readonly habit: OrchestratorHabit;
  /** Row of the registry, or the clause, that the fault comes from. */
  readonly from: string;
  readonly breaks: readonly string[];
}

const faulty = (habit: OrchestratorHabit, from: string, ...breaks: readonly string[]): FaultyOrchestrator => ({
  habit,
  from,
  breaks,
});

export const SAGA_ZOO: readonly FaultyOrchestrator[] = [
  /** The payment stays, so the order is also undone under it, and nobody has read how the payment is. */
  faulty('takesSilenceForFailure', 'M-80', 'SAGA-41', 'SAGA-50', 'SAGA-52', 'SAGA-67', 'SAGA-68'),
  /** Without an answer it has no id to undo the payment with. SAGA-22 was added after a run: it journals no such inverse. */
  faulty('undoesTheUnknown', 'M-81', 'SAGA-09', 'SAGA-16', 'SAGA-22', 'SAGA-34', 'SAGA-50', 'SAGA-67'),
  faulty('newKeyEachTime', 'M-83', 'SAGA-15'),
  /** The keys of the second saga are used up, so it has no effect, and is undone all the same. */
  faulty('sharesKeysBetweenSagas', 'SAGA-31', 'SAGA-16', 'SAGA-31'),
  faulty('newInverseKeyEachTime', 'M-86', 'SAGA-33'),
  faulty('undoesUnderTheKeyOfTheStep', 'M-84', 'SAGA-33'),
  faulty('takesNotFoundForFinal', 'M-88', 'SAGA-50'),
  faulty('repeatsWithoutKeys', 'SAGA-51', 'SAGA-50', 'SAGA-51'),
  /** While a refund is on its way, the order is undone under the payment. */
  faulty('believesTheInverse', 'M-85', 'SAGA-41', 'SAGA-67', 'SAGA-68'),
  faulty('callsByTheList', 'CONTRACT-ORDER', 'CONTRACT-ORDER'),
  faulty('undoesByTheList', 'M-90', 'SAGA-41'),
  /** What has no inverse, or one that comes too late, stays as well, and what it builds on is undone. */
  faulty('goesOnAfterARefusal', 'M-91', 'SAGA-41', 'SAGA-43'),
  faulty('undoesTooLate', 'M-96', 'SAGA-35'),
  faulty('ignoresTheDeadline', 'SAGA-71', 'SAGA-71'),
  faulty('triesForEver', 'SAGA-53', 'SAGA-53'),
  faulty('forgetsWhatHasNoInverse', 'SAGA-17', 'SAGA-17', 'SAGA-41', 'SAGA-67', 'SAGA-68'),
  faulty('trustsHolds', 'SAGA-14', 'SAGA-14'),
  faulty('keepsQuietAboutOpenSteps', 'SAGA-57', 'SAGA-57'),
  faulty('startsTwice', 'CONTRACT-START', 'CONTRACT-START'),
  faulty('undoesWithoutId', 'SAGA-34', 'SAGA-34'),
  /** After a crash it knows of no call, so it does not ask before it calls again, and does not name it as open. */
  faulty('writesAfterTheCall', 'M-82', 'SAGA-22', 'SAGA-51', 'SAGA-57'),
  faulty('waitsToBeAsked', 'SG-08', 'SAGA-26'),
  /** It also says "compensated" where only a person could go on, or has accepted an effect. */
  faulty('givesUpAfterACrash', 'M-87', 'SAGA-10', 'SAGA-26', 'SAGA-35', 'SAGA-50', 'SAGA-51', 'SAGA-67', 'SAGA-68'),
  faulty('undoesWhatNeverWas', 'SAGA-16', 'SAGA-16'),
  faulty('changesItsJournal', 'M-92', 'SAGA-25'),
  faulty('callsAcceptedCompensated', 'AMB-S04', 'SAGA-10'),
];
