/** What the workflow allows: how many tries, how far apart, and until when. */
import { sleep } from '../../../process/clock.ts';
import { changed, ORDER } from '../workflows.ts';
import { ALWAYS, REFUSED, type SagaCase } from './case.ts';

const PAUSE_MS = 400;
const START_AGAIN_MS = 500;

const withShortDeadline = (slower: number) => changed(ORDER, {}, { deadline_ms: 4_000 * slower });
const CALLS = [
  ['do', 'the payment'],
  ['undo', 'the refund'],
] as const;

const atMostThree =
  (verb: 'do' | 'undo'): NonNullable<SagaCase['also']> =>
  (scene, { services }) => {
    const { length } = services.tries(verb, 'payment');
    scene.check(
      'SAGA-53',
      length <= 3,
      `${length} tries${verb === 'undo' ? ' of the inverse' : ''}, and 3 are allowed`,
    );
  };

export const BUDGET_CASES: readonly SagaCase[] = [
  {
    id: 'tries-used-up',
    title: 'The payment is never possible, and three tries are allowed.',
    clauses: ['SAGA-53'],
    hint: 'count the POSTs of a step; when "attempts" is reached, it has failed: undo what stands',
    workflow: withShortDeadline,
    mishaps: [{ at: 'do', step: 'payment', what: 'not now', times: ALWAYS }],
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-53',
    also: atMostThree('do'),
  },
  ...(
    [
      ['inverse-tries-used-up', 'The refund is never possible', 'not now'],
      ['inverse-tries-lost', 'Every request for the refund is lost', 'request lost'],
    ] as const
  ).map(
    ([id, title, what]): SagaCase => ({
      id,
      title: `${title}, and three tries are allowed.`,
      clauses: ['SAGA-53', 'SAGA-57'],
      hint: 'count every try of an inverse, answered or not; when they are used up, hand the saga to a person',
      workflow: withShortDeadline,
      mishaps: [REFUSED, { at: 'undo', step: 'payment', what, times: ALWAYS }],
      ends: ['escalated'],
      otherwise: 'SAGA-68',
      also: atMostThree('undo'),
    }),
  ),
  {
    id: 'every-try-needed',
    title: 'The payment is possible only at its last try, and so is its refund.',
    clauses: ['SAGA-53'],
    hint: 'give an inverse as many tries of its own as its step has, and pause for "backoff_ms" between two tries',
    workflow: (slower) => changed(ORDER, { payment: { retries: { attempts: 3, backoff_ms: PAUSE_MS * slower } } }),
    mishaps: [...CALLS.map(([at]) => ({ at, step: 'payment', what: 'not now', times: 2 }) as const), REFUSED],
    ends: ['compensated'],
    otherwise: 'SAGA-53',
    also: (scene, { services }) => {
      const pauseMs = PAUSE_MS * scene.trial.slower;
      for (const [verb, name] of CALLS) {
        const [first = 0, , third] = services.tries(verb, 'payment');
        if (third === undefined) return scene.check('SAGA-53', false, `it gives up ${name} before the third try`);
        /** Jitter may take half of each of the two pauses. */
        const saw = `three tries of ${name} come within ${third - first} ms, and each pause is to be ${pauseMs} ms`;
        scene.check('SAGA-53', third - first >= pauseMs, saw);
      }
    },
  },
  {
    id: 'started-again-until-the-deadline',
    title: 'The refund never takes effect, and the start of the saga is repeated all the time.',
    clauses: ['SAGA-71'],
    hint: 'count the deadline from the first saga.start: a repeated one changes nothing',
    workflow: withShortDeadline,
    mishaps: [REFUSED, { at: 'undo', step: 'payment', what: 'never done' }],
    ends: ['escalated'],
    otherwise: 'SAGA-68',
    doubled: 'CONTRACT-START',
    play: async (scene) => {
      const saga = await scene.begin();
      const ended = scene.ends(saga).then(() => true);
      while ((await Promise.race([ended, sleep(START_AGAIN_MS)])) !== true) await scene.trial.startSaga(saga);
    },
  },
];
