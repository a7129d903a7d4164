/** What an orchestrator decides, as data: the right way comes first. A habit is one decision that is wrong. */

export interface Ways {
  readonly noAnswer: 'is unknown' | 'is a failure' | 'is undone at once';
  readonly keyOfStep: 'one a saga' | 'a new one each time' | 'one for all sagas';
  readonly keyOfInverse: 'one a saga' | 'a new one each time' | 'that of the step';
  readonly notFound: 'is final if the service says so' | 'is final';
  readonly repeats: 'where keys are remembered' | 'everywhere';
  readonly reversed: 'once it was read' | 'once it was accepted';
  readonly calls: 'by dependency' | 'by the list';
  readonly inverses: 'by dependency' | 'by the list';
  readonly refusedInverse: 'stops the others' | 'does not matter';
  readonly lateInverse: 'is left to a person' | 'is called';
  readonly deadline: 'ends it' | 'is ignored';
  readonly tries: 'are counted' | 'have no end';
  readonly withoutInverse: 'is left to a person' | 'is forgotten';
  readonly holds: 'are read again' | 'are trusted';
  readonly openSteps: 'are named' | 'are kept quiet';
  readonly startedAgain: 'is the same saga' | 'is another one';
  readonly idOfEffect: 'is sent' | 'is left out';
  readonly intention: 'comes before the call' | 'comes after it';
  readonly restart: 'goes on' | 'waits to be asked' | 'gives up';
  readonly undoes: 'what took effect' | 'every step that was called';
  readonly journal: 'is added to' | 'is changed in place';
  readonly accepted: 'is partially resolved' | 'is compensated';
}

export const RIGHT: Ways = {
  noAnswer: 'is unknown',
  keyOfStep: 'one a saga',
  keyOfInverse: 'one a saga',
  notFound: 'is final if the service says so',
  repeats: 'where keys are remembered',
  reversed: 'once it was read',
  calls: 'by dependency',
  inverses: 'by dependency',
  refusedInverse: 'stops the others',
  lateInverse: 'is left to a person',
  deadline: 'ends it',
  tries: 'are counted',
  withoutInverse: 'is left to a person',
  holds: 'are read again',
  openSteps: 'are named',
  startedAgain: 'is the same saga',
  idOfEffect: 'is sent',
  intention: 'comes before the call',
  restart: 'goes on',
  undoes: 'what took effect',
  journal: 'is added to',
  accepted: 'is partially resolved',
};

const WRONG = {
  takesSilenceForFailure: { noAnswer: 'is a failure' },
  undoesTheUnknown: { noAnswer: 'is undone at once' },
  newKeyEachTime: { keyOfStep: 'a new one each time' },
  sharesKeysBetweenSagas: { keyOfStep: 'one for all sagas' },
  newInverseKeyEachTime: { keyOfInverse: 'a new one each time' },
  undoesUnderTheKeyOfTheStep: { keyOfInverse: 'that of the step' },
  takesNotFoundForFinal: { notFound: 'is final' },
  repeatsWithoutKeys: { repeats: 'everywhere' },
  believesTheInverse: { reversed: 'once it was accepted' },
  callsByTheList: { calls: 'by the list' },
  undoesByTheList: { inverses: 'by the list' },
  goesOnAfterARefusal: { refusedInverse: 'does not matter' },
  undoesTooLate: { lateInverse: 'is called' },
  ignoresTheDeadline: { deadline: 'is ignored' },
  triesForEver: { tries: 'have no end' },
  forgetsWhatHasNoInverse: { withoutInverse: 'is forgotten' },
  trustsHolds: { holds: 'are trusted' },
  keepsQuietAboutOpenSteps: { openSteps: 'are kept quiet' },
  startsTwice: { startedAgain: 'is another one' },
  undoesWithoutId: { idOfEffect: 'is left out' },
  writesAfterTheCall: { intention: 'comes after it' },
  waitsToBeAsked: { restart: 'waits to be asked' },
  givesUpAfterACrash: { restart: 'gives up' },
  undoesWhatNeverWas: { undoes: 'every step that was called' },
  changesItsJournal: { journal: 'is changed in place' },
  callsAcceptedCompensated: { accepted: 'is compensated' },
} as const satisfies Readonly<Record<string, Partial<Ways>>>;

export type OrchestratorHabit = keyof typeof WRONG;
export const ORCHESTRATOR_HABITS = Object.keys(WRONG) as readonly OrchestratorHabit[];
export const isOrchestratorHabit = (name: string): name is OrchestratorHabit => Object.hasOwn(WRONG, name);

export const withHabits = (habits: readonly OrchestratorHabit[]): Ways =>
  Object.assign({}, RIGHT, ...habits.map((habit) => WRONG[habit]));
