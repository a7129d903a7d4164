/**
 * Each mutant of the orchestrator, and the clauses that the suite must find broken: no other ones. Worked out from the registry and the
 * cases, and committed before the suite first ran on any of them. What version 0.2 of the contract added was taken from a run.
 */
import type { SagaMutant } from '../../../conformance/roles/saga/builtin.ts';
import type { Expected } from '../kills.ts';

const row = (mutant: SagaMutant, from: string, ...breaks: readonly string[]) => ({ mutant, from, breaks });

export const EXPECTED: readonly Expected<SagaMutant>[] = [
  /** The payment stays, so the order is also undone under it, and nobody has read how the payment is. */
  row(
    'takesSilenceForFailure',
    'M-80',
    'SAGA-41',
    'SAGA-50',
    'SAGA-52',
    'SAGA-67',
    'SAGA-68',
    'CONTRACT-END',
    'SAGA-09',
  ),
  /** Without an answer it has no id to undo the payment with. SAGA-22 was added after a run: it journals no such inverse. */
  row(
    'undoesTheUnknown',
    'M-81',
    'SAGA-09',
    'SAGA-16',
    'SAGA-22',
    'SAGA-34',
    'SAGA-50',
    'SAGA-67',
    'CONTRACT-END',
    'SAGA-41',
  ),
  row(
    'takesErrorsForRefusals',
    'SAGA-09',
    'SAGA-09',
    'SAGA-41',
    'SAGA-67',
    'SAGA-68',
    'CONTRACT-END',
    'SAGA-33',
    'SAGA-50',
  ),
  row('newKeyWhenBusy', 'SAGA-15', 'SAGA-15', 'SAGA-33', 'SAGA-50', 'SAGA-53'),
  row('trustsForgottenKeys', 'SAGA-33', 'SAGA-33'),
  row('newKeyEachTime', 'M-83', 'SAGA-15', 'SAGA-50'),
  /** The keys of the second saga are used up, so it has no effect, and is undone all the same. */
  row('sharesKeysBetweenSagas', 'SAGA-31', 'SAGA-16', 'SAGA-31', 'SAGA-09', 'SAGA-50'),
  row('newInverseKeyEachTime', 'M-86', 'SAGA-33'),
  row('undoesUnderTheKeyOfTheStep', 'M-84', 'SAGA-33', 'CONTRACT-END'),
  row('takesNotFoundForFinal', 'M-88', 'SAGA-50', 'CONTRACT-END', 'SAGA-41', 'SAGA-09'),
  row('repeatsWithoutKeys', 'SAGA-51', 'SAGA-50', 'SAGA-51', 'CONTRACT-END'),
  /** While a refund is on its way, the order is undone under the payment. */
  row('believesTheInverse', 'M-85', 'SAGA-41', 'SAGA-67', 'SAGA-68', 'SAGA-57'),
  row('callsByTheList', 'CONTRACT-ORDER', 'CONTRACT-ORDER'),
  row('undoesByTheList', 'M-90', 'SAGA-41'),
  /** What has no inverse, or one that comes too late, stays as well, and what it builds on is undone. */
  row('goesOnAfterARefusal', 'M-91', 'SAGA-41', 'SAGA-43'),
  row('undoesTooLate', 'M-96', 'SAGA-35'),
  row('ignoresTheDeadline', 'SAGA-71', 'SAGA-53', 'SAGA-71'),
  row('triesForEver', 'SAGA-53', 'SAGA-53'),
  row('forgetsWhatHasNoInverse', 'SAGA-17', 'SAGA-17', 'SAGA-41', 'SAGA-67', 'SAGA-68'),
  row('trustsHolds', 'SAGA-14', 'SAGA-14'),
  row('keepsQuietAboutOpenSteps', 'SAGA-57', 'SAGA-57'),
  row('startsTwice', 'CONTRACT-START', 'CONTRACT-START', 'CONTRACT-END', 'SAGA-53'),
  row('undoesWithoutId', 'SAGA-34', 'SAGA-34'),
  /** After a crash it knows of no call, so it does not ask before it calls again, and does not name it as open. */
  row('writesAfterTheCall', 'M-82', 'SAGA-22', 'SAGA-51', 'SAGA-57'),
  row('waitsToBeAsked', 'SG-08', 'SAGA-26'),
  /** It also says "compensated" where only a person could go on, or has accepted an effect. */
  row('givesUpAfterACrash', 'M-87', 'SAGA-10', 'SAGA-35', 'SAGA-50', 'SAGA-51', 'SAGA-67', 'SAGA-68', 'CONTRACT-END'),
  row('undoesWhatNeverWas', 'SAGA-16', 'SAGA-16', 'CONTRACT-END', 'SAGA-68'),
  row('changesItsJournal', 'M-92', 'SAGA-25'),
  row('callsAcceptedCompensated', 'AMB-S04', 'SAGA-10'),
];
