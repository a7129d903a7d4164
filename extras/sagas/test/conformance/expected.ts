/**
 * Each mutant of the orchestrator, and the clauses that the named cases must find broken: no other ones. The first list has
 * those that its change breaks by docs/extras/sagas/orchestrator-contract.md. The second has what follows from that, and was taken from a run.
 */
import type { SagaMutant } from '../../../../extras/sagas/conformance/builtin.ts';
import type { Expected } from '../../../../test/conformance/kills.ts';

const row = (mutant: SagaMutant, from: string, own: readonly string[], follows: readonly string[] = []) => ({
  mutant,
  from,
  own,
  breaks: [...own, ...follows],
});

/** The payment stays, so the order is undone under it, and the saga is closed without a reason or a read. */
const LEAK = ['SAGA-41', 'SAGA-67', 'SAGA-68', 'CONTRACT-END'];

export const EXPECTED: readonly (Expected<SagaMutant> & { readonly own: readonly string[] })[] = [
  row('takesSilenceForFailure', 'M-80', ['SAGA-09', 'SAGA-50', 'SAGA-52'], LEAK),
  /** Without an answer it has no id to undo the payment with, and it journals no such inverse. */
  row(
    'undoesTheUnknown',
    'M-81',
    ['SAGA-09', 'SAGA-16', 'SAGA-50'],
    ['SAGA-22', 'SAGA-34', 'SAGA-41', 'SAGA-67', 'CONTRACT-END'],
  ),
  row('takesErrorsForRefusals', 'SAGA-09', ['SAGA-09', 'SAGA-33', 'SAGA-50'], LEAK),
  /** The call under the new key comes without a pause. */
  row('newKeyWhenBusy', 'SAGA-15', ['SAGA-15', 'SAGA-33'], ['SAGA-50', 'SAGA-53']),
  row('trustsForgottenKeys', 'SAGA-51', ['SAGA-33', 'SAGA-51']),
  row('newKeyEachTime', 'M-83', ['SAGA-15'], ['SAGA-50']),
  /** The keys of the second saga are used up, so it has no effect, and is undone all the same. */
  row('sharesKeysBetweenSagas', 'SAGA-31', ['SAGA-31'], ['SAGA-09', 'SAGA-16', 'SAGA-50', 'CONTRACT-END']),
  /** The second saga is never undone, so it misses the end that each case demands. */
  row(
    'sharesInverseKeysBetweenSagas',
    'SAGA-31',
    ['SAGA-31'],
    ['SAGA-26', 'SAGA-33', 'SAGA-50', 'SAGA-53', 'SAGA-68', 'CONTRACT-END'],
  ),
  row('newInverseKeyEachTime', 'M-86', ['SAGA-33']),
  row('undoesUnderTheKeyOfTheStep', 'M-84', ['SAGA-33'], ['CONTRACT-END']),
  row('takesNotFoundForFinal', 'M-88', ['SAGA-09', 'SAGA-50'], ['SAGA-41', 'CONTRACT-END']),
  row('repeatsWithoutKeys', 'SAGA-51', ['SAGA-51'], ['SAGA-26', 'SAGA-50', 'CONTRACT-END']),
  /** While a refund is on its way, the order is undone under the payment. */
  row('believesTheInverse', 'M-85', ['SAGA-67', 'SAGA-68'], ['SAGA-41', 'SAGA-57']),
  row('callsByTheList', 'CONTRACT-ORDER', ['CONTRACT-ORDER']),
  row('undoesByTheList', 'M-90', ['SAGA-41']),
  /** What has no inverse, or one that comes too late, stays as well, and what it builds on is undone. */
  row('goesOnAfterARefusal', 'M-91', ['SAGA-41', 'SAGA-43']),
  row('undoesTooLate', 'M-96', ['SAGA-35']),
  /** It still cuts its pause short at the deadline. */
  row('ignoresTheDeadline', 'SAGA-71', ['SAGA-71'], ['SAGA-53']),
  row('triesForEver', 'SAGA-53', ['SAGA-53'], ['SAGA-26']),
  row('forgetsWhatHasNoInverse', 'SAGA-17', ['SAGA-17', 'SAGA-67', 'SAGA-68'], ['SAGA-41']),
  row('trustsHolds', 'SAGA-14', ['SAGA-14']),
  row('keepsQuietAboutOpenSteps', 'SAGA-57', ['SAGA-57']),
  row('startsTwice', 'CONTRACT-START', ['CONTRACT-START'], ['CONTRACT-END', 'SAGA-50', 'SAGA-53', 'SAGA-57']),
  row('undoesWithoutId', 'SAGA-34', ['SAGA-34']),
  /** After a crash it knows of no call, so it does not ask before it calls again, and does not name it as open. */
  row('writesAfterTheCall', 'M-82', ['SAGA-22'], ['SAGA-35', 'SAGA-51', 'SAGA-57']),
  row('waitsToBeAsked', 'SG-08', ['SAGA-26'], ['SAGA-71']),
  /** It also says "compensated" where only a person could go on, or has accepted an effect. */
  row('givesUpAfterACrash', 'M-87', ['SAGA-26', 'SAGA-67', 'SAGA-68'], ['SAGA-10', 'SAGA-35', 'SAGA-50', 'SAGA-51']),
  row('undoesWhatNeverWas', 'SAGA-16', ['SAGA-16'], ['SAGA-68', 'CONTRACT-END']),
  row('changesItsJournal', 'M-92', ['SAGA-25']),
  row('callsAcceptedCompensated', 'AMB-S04', ['SAGA-10']),
  row('recoversOnePage', 'SG-08', ['SAGA-26']),
  row('recoversTheLatest', 'SG-08', ['SAGA-26']),
  row('sleepsInItsWorkers', 'CONTRACT-END', ['CONTRACT-END']),
  row('cutsLongDeadlines', 'SAGA-71', ['CONTRACT-END', 'SAGA-26']),
  row('sharesTriesBetweenSteps', 'SAGA-53', ['CONTRACT-END']),
  row('checksOneHold', 'SAGA-14', ['SAGA-14']),
  row('guessesAfterPolling', 'SAGA-66', ['SAGA-67', 'SAGA-68'], ['SAGA-41']),
  row('guessesAfterFiveSeconds', 'SAGA-66', ['SAGA-67', 'SAGA-68'], ['SAGA-41']),
  row('givesNoNewTries', 'SAGA-59', ['SAGA-59', 'CONTRACT-END']),
  row('takesTheLastAnswerForAll', 'SAGA-50', ['SAGA-50'], ['SAGA-41', 'SAGA-67', 'SAGA-68']),
];
