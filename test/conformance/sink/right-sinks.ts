/** Sinks that are unusual and right: the suite must leave each of them alone. */
import type { Habit } from '../../../conformance/roles/sink/mutants/habits.ts';

/** Sinks that do something unusual and are right. */
export const ODD: readonly Habit[] = [
  'writesAbortWhenToldAndEmpty',
  'answersHoldToMessages',
  'readsTwice',
  'alertsEveryTime',
  'goesBackToPrepared',
  'looksUpBeforeItPosts',
  'addsMembers',
  'callsTenTimes',
  'namesReservationsByChild',
  'takesRefusedReservesForLost',
  'omitsReceiptsOfRepeats',
  'keepsItsOwnTime',
  'signsWithEd25519',
  'hasAProviderThatExpires',
  'hearsNoWebhooks',
  'postsInBatches',
  'asksNowAndThen',
  'triesEverMoreRarely',
  'keepsItsOwnLedger',
  'servesOneCallAtATime',
  'releasesAfterItAnswers',
  'remembersDecisions',
  'releasesWhatItCannotPost',
  'promisesBriefly',
  'refusesForeignLists',
];

/** Unusual in several ways at once, and right. */
export const ODD_TOGETHER: readonly (readonly Habit[])[] = [
  ['keepsItsOwnTime', 'keepsItsOwnLedger'],
  ['keepsItsOwnLedger', 'postsInBatches', 'remembersDecisions'],
  ['servesOneCallAtATime', 'postsInBatches', 'triesEverMoreRarely'],
];
