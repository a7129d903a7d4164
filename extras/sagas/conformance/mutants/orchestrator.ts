/**
 * The mutants of the reference orchestrator. Each plants one bug that the suite must catch, and users name it as `builtin:reference+NAME`.
 * `wrap(object, 'method', replacement)` replaces a method of one instance, and the replacement gets the original as its first argument. Most mutants
 * change a method of `SagaRun` in `../reference/saga-run.ts`, which runs one saga.
 *
 * There, `run.of(step).is` is a step's status, and `run.lines` has the journal, whose kinds of entry are in `written`. A POST yields `nothing` if its
 * outcome is unknown, and `services.find` is the GET. `counter()` counts the calls for each name.
 */

import { counter, type Mutant, type Mutants, mutant, wrap } from '../../../../conformance/harness/mutant.ts';
import type { ContractStep } from '../contract/workflow.ts';
import type { Orchestrator } from '../reference/reference-orchestrator.ts';
import { EscalateToOwner, type SagaRun } from '../reference/saga-run.ts';

/** Makes a mutant that changes each `SagaRun` that the orchestrator creates. */
const ofRuns = (does: string, change: (run: SagaRun) => void): Mutant<Orchestrator> =>
  mutant(does, (orchestrator) =>
    wrap(orchestrator, 'runOf', (runOf, begun) => {
      const run = runOf(begun);
      change(run);
      return run;
    }),
  );

/** Makes each try use a key of its own. The length of the journal keeps the keys apart across restarts. */
const newKeys = (phase: 'perform' | 'undo', key: 'keyOf' | 'inverseKeyOf') => (run: SagaRun) => {
  let tries = 0;
  wrap(run, key, (keyOf, step) => `${keyOf(step)}/${run.lines.length}/${++tries}`);
  wrap(run, phase, (original, step) => {
    tries = 0;
    return original(step);
  });
};

/** Treats a call without a response as refused. With `isUndone`, it first calls the inverse blindly. */
const failingOnSilence = (isUndone: boolean) => (run: SagaRun) =>
  wrap(run, 'call', async (call, step, key) => {
    const response = await call(step, key);
    if (response.kind === 'nothing' && isUndone) await run.services.undo(step, `${key}/undo`, undefined);
    return response.kind === 'nothing' ? { kind: 'refused' } : response;
  });

/** The longest delay that a timer of Node or of a browser takes. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;
const [PAGE, WORKERS, POLLS] = [100, 20, 20];

const POLLING_MS = 5_000;

const withTries = (step: ContractStep, attempts: number): ContractStep => ({
  ...step,
  retries: { ...step.retries, attempts },
});

export const MUTANTS = {
  writesAfterTheCall: ofRuns('Journals its intent after the call.', (run) =>
    wrap(run, 'call', (_, step, key) => run.services.do(step, key).finally(() => run.write('intent', step, key))),
  ),
  takesSilenceForFailure: ofRuns('Takes a call without an answer for failed.', failingOnSilence(false)),
  undoesTheUnknown: ofRuns('Calls the inverse at once if a call has no answer.', failingOnSilence(true)),
  sharesKeysBetweenSagas: ofRuns('Has one key for a step in all sagas.', (run) =>
    wrap(run, 'keyOf', (_, step) => step),
  ),
  sharesInverseKeysBetweenSagas: ofRuns('Has one key for the inverse of a step in all sagas.', (run) =>
    wrap(run, 'inverseKeyOf', (_, step) => `undo/${step}`),
  ),
  newKeyEachTime: ofRuns('Takes a new key for each attempt at a step.', newKeys('perform', 'keyOf')),
  newInverseKeyEachTime: ofRuns('Takes a new key for each attempt at an inverse.', newKeys('undo', 'inverseKeyOf')),
  undoesUnderTheKeyOfTheStep: ofRuns('Calls an inverse with the key of its step.', (run) =>
    wrap(run, 'inverseKeyOf', (_, step) => run.keyOf(step)),
  ),
  takesNotFoundForFinal: ofRuns('Takes "not found yet" for a failed step.', (run) =>
    wrap(run.services, 'find', async (find, step) => {
      const found = await find(step);
      return found.kind === 'not yet' && run.of(step).is !== 'done' ? { kind: 'never' } : found;
    }),
  ),
  repeatsWithoutKeys: ofRuns('Repeats any call whose outcome is unknown.', (run) =>
    wrap(run, 'isSettled', async () => false),
  ),
  takesErrorsForRefusals: ofRuns('Takes 500, 502 and 504 for a refusal.', (run) =>
    wrap(run.services, 'ask', async (ask, ...call) => {
      const answer = await ask(...call);
      return call[1] !== undefined && [500, 502, 504].includes(answer?.status ?? 0)
        ? { status: 409, body: {} }
        : answer;
    }),
  ),
  newKeyWhenBusy: ofRuns('Takes a new key if its key is in use.', (run) =>
    wrap(run.services, 'ask', async (ask, path, key, sent) => {
      const answer = await ask(path, key, sent);
      return answer?.body.code === 'key_in_use' ? ask(path, `${key}-2`, sent) : answer;
    }),
  ),
  trustsForgottenKeys: ofRuns('Repeats a call under a key that the service has forgotten.', (run) =>
    wrap(run, 'isRemembered', () => true),
  ),
  callsByTheList: ofRuns('Calls steps in list order, not by dependency.', (run) => wrap(run, 'isReady', () => true)),
  ignoresTheDeadline: ofRuns("Goes on after the saga's deadline.", (run) => wrap(run, 'mustHaveTime', () => {})),
  trustsHolds: ofRuns('Does not check that its holds still stand.', (run) => wrap(run, 'holdsStand', async () => true)),
  triesForEver: ofRuns('Retries a step without limit.', (run) =>
    wrap(run, 'perform', (perform, step) => perform({ ...step, retries: { ...step.retries, attempts: Infinity } })),
  ),

  believesTheInverse: ofRuns('Takes an accepted inverse for done, without a read.', (run) =>
    wrap(run, 'confirm', async (_, { step }) => run.write('compensated', step)),
  ),
  undoesByTheList: ofRuns('Undoes in reverse list order, not by dependency.', (run) =>
    wrap(run, 'nextToUndo', (_, left) => left.at(-1)),
  ),
  undoesTooLate: ofRuns('Calls an inverse after its deadline.', (run) =>
    wrap(run, 'undo', (undo, step) =>
      undo(step.compensation ? { ...step, compensation: { ...step.compensation, deadline_ms: Infinity } } : step),
    ),
  ),
  forgetsWhatHasNoInverse: ofRuns('Calls a step without an inverse compensated.', (run) =>
    wrap(run, 'undo', async (undo, step) => (step.compensation ? undo(step) : run.write('compensated', step.step))),
  ),
  goesOnAfterARefusal: ofRuns('Goes on undoing after an inverse was refused.', (run) => {
    const refusals: EscalateToOwner[] = [];
    wrap(run, 'undo', (undo, step) =>
      undo(step).catch((why) => (why instanceof EscalateToOwner ? void refusals.push(why) : Promise.reject(why))),
    );
    wrap(run, 'backward', (backward) => backward().then(() => refusals[0] && Promise.reject(refusals[0])));
  }),
  undoesWithoutId: ofRuns('Calls an inverse without the id of the effect.', (run) =>
    wrap(run.services, 'undo', (undo, step, key) => undo(step, key, undefined)),
  ),
  undoesWhatNeverWas: ofRuns('Calls the inverse of a failed step.', (run) =>
    wrap(run, 'needsUndo', (needsUndo, step) => needsUndo(step) || run.of(step).is === 'failed'),
  ),

  keepsQuietAboutOpenSteps: ofRuns('Escalates without naming the open steps.', (run) =>
    wrap(run, 'end', (end) => end().then(({ state }) => ({ state }))),
  ),
  callsAcceptedCompensated: ofRuns('Says "compensated" though an owner has accepted an effect.', (run) =>
    wrap(run, 'end', (end) =>
      end().then((ended) => (ended.state === 'partially_resolved' ? { state: 'compensated' } : ended)),
    ),
  ),
  startsTwice: mutant('Runs a saga again if it is started again.', (orchestrator) =>
    wrap(orchestrator, 'start', (start, begun) => {
      const isKnown = orchestrator.journal.find(begun.saga) !== undefined;
      return isKnown ? orchestrator.start({ ...begun, saga: `${begun.saga}/again` }) : start(begun);
    }),
  ),
  waitsToBeAsked: mutant('Resumes a saga after a crash only when asked for its result.', (orchestrator) =>
    wrap(orchestrator, 'recover', () => {}),
  ),
  givesUpAfterACrash: mutant('Calls a saga compensated if a crash has interrupted it.', (orchestrator) =>
    wrap(orchestrator, 'resume', (resume, begun) => {
      const hasEnded = orchestrator.journal.lines(begun.saga).at(-1)?.written === 'ended';
      if (!hasEnded) orchestrator.runOf(begun).write('ended', '', '', JSON.stringify({ state: 'compensated' }));
      resume(begun);
    }),
  ),
  changesItsJournal: mutant('Keeps only the latest entry of each step.', (orchestrator) =>
    wrap(orchestrator, 'entries', (entries, saga) => [
      ...new Map(entries(saga).map((entry) => [entry.step, entry])).values(),
    ]),
  ),

  recoversOnePage: mutant(
    'At a start it reads the first hundred sagas, and resumes those that are open.',
    ({ journal }) =>
      wrap(journal, 'open', (open) => {
        const page = journal.sagas(`true order by rowid limit ${PAGE}`, []).map(({ saga }) => saga);
        return open().filter(({ saga }) => page.includes(saga));
      }),
  ),
  recoversTheLatest: mutant(
    'At a start it reads the last hundred sagas, and resumes those that are open.',
    ({ journal }) =>
      wrap(journal, 'open', (open) => {
        const page = journal.sagas(`true order by rowid desc limit ${PAGE}`, []).map(({ saga }) => saga);
        return open().filter(({ saga }) => page.includes(saga));
      }),
  ),
  sleepsInItsWorkers: mutant('Has twenty workers, and a saga keeps its worker while it waits.', (orchestrator) => {
    let busy = 0;
    wrap(orchestrator, 'runOf', (runOf, begun) => {
      const run = runOf(begun);
      wrap(run, 'forward', async (forward) => {
        for (; busy >= WORKERS; run.mustHaveTime()) await run.clock.sleep(1_000);
        busy++;
        wrap(run, 'write', (write, written, ...rest) => {
          if (written === 'ended') busy--;
          write(written, ...rest);
        });
        return forward();
      });
      return run;
    });
  }),
  cutsLongDeadlines: mutant('Ends a saga after 2^31 ms at the latest.', (orchestrator) =>
    wrap(orchestrator, 'runOf', (runOf, { workflow, ...begun }) =>
      runOf({ ...begun, workflow: { ...workflow, deadline_ms: Math.min(workflow.deadline_ms, LONGEST_TIMER_MS) } }),
    ),
  ),
  sharesTriesBetweenSteps: ofRuns('Counts the retries of all steps of a saga together.', (run) => {
    let retries = 0;
    wrap(run, 'pause', (pause, step) => {
      if (run.of(step.step).is === 'begun') retries++;
      return pause(step);
    });
    wrap(run, 'perform', (perform, step) => perform(withTries(step, Math.max(1, step.retries.attempts - retries))));
  }),
  checksOneHold: ofRuns('Checks only the first of its holds.', (run) =>
    wrap(
      run,
      'hasExpired',
      async (hasExpired, step) => step === run.steps.find((each) => each.class === 'tentative') && hasExpired(step),
    ),
  ),
  guessesAfterPolling: ofRuns('Takes an inverse for done after twenty questions.', (run) => {
    const asked = counter();
    wrap(run.services, 'find', async (find, step) => {
      const found = await find(step);
      return run.of(step).is === 'done' && asked(step) > POLLS ? { kind: 'reversed' } : found;
    });
  }),
  guessesAfterFiveSeconds: ofRuns('Takes an inverse for done when it has asked about it for five seconds.', (run) =>
    wrap(run, 'confirm', (confirm, step) => {
      const givesUpAt = run.clock.now + POLLING_MS;
      wrap(run.services, 'find', async (find, name) => {
        const found = await find(name);
        return name === step.step && run.clock.now > givesUpAt ? { kind: 'reversed' } : found;
      });
      return confirm(step);
    }),
  ),
  givesNoNewTries: ofRuns('Has no tries left for an inverse that the owner wants tried again.', (run) =>
    wrap(run, 'undo', (undo, step) => {
      const key = run.inverseKeyOf(step.step);
      const spent = run.lines.filter((each) => each.written === 'intent' && each.key === key).length;
      const isAgain = run.lines.some(({ written }) => written === 'again');
      return undo(isAgain ? withTries(step, step.retries.attempts - spent) : step);
    }),
  ),
  takesTheLastAnswerForAll: ofRuns('Takes a step for failed if its last try gets 503, whatever came before.', (run) => {
    const tried = counter();
    wrap(run, 'call', async (call, name, key) => {
      const response = await call(name, key);
      const isLast = tried(name) === run.steps.find(({ step }) => step === name)?.retries.attempts;
      return isLast && response.kind === 'not now' ? { kind: 'refused' } : response;
    });
  }),
} satisfies Mutants<Orchestrator>;
