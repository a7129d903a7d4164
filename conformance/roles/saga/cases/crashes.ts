/** The orchestrator is killed at a call, started again, and goes on; and what it keeps for that. */
import { sleep } from '../../../process/clock.ts';
import { ORDER, service } from '../workflows.ts';
import { REFUSED, type SagaCase, type Scene } from './case.ts';

const GO_ON = 'after a restart read what was begun, find out what became of the last call, and go on from there';

/** More calls than any saga of three steps needs. */
const MOST_CALLS = 24;
const LOOK_MS = 10;

async function killedAtEveryCall(scene: Scene): Promise<void> {
  for (let call = 1; call <= MOST_CALLS; call++) {
    const saga = await scene.begin(call);
    const outcome = await scene.ends(saga);
    if (outcome === null || saga.services.calls < call) return;
  }
}

/** The saga is not asked for after the restart. */
async function goesOnByItself(scene: Scene): Promise<void> {
  const saga = await scene.begin();
  if (!(await scene.trial.goesOn(() => scene.trial.isDown))) return;
  /** It may go on while it starts. */
  const { calls } = saga.services;
  await scene.trial.restart();
  const goesOn = await scene.trial.goesOn(() => saga.services.calls > calls);
  scene.check('SAGA-26', goesOn, 'after a restart it calls nothing until it is asked for the saga');
  await scene.ends(saga);
}

async function startedTwice(scene: Scene): Promise<void> {
  const saga = await scene.begin();
  await scene.trial.startSaga(saga);
  await scene.ends(saga);
  await scene.trial.startSaga(saga);
  await sleep(10 * LOOK_MS);
  await scene.ends(saga);
}

async function twoAtOnce(scene: Scene): Promise<void> {
  const both = [await scene.begin(), await scene.begin()];
  await Promise.all(both.map((saga) => scene.ends(saga)));
}

export const CRASH_CASES: readonly SagaCase[] = [
  {
    id: 'killed-after-the-effect',
    title: 'The payment takes effect, and the orchestrator is killed before it hears of it.',
    clauses: ['SAGA-15', 'SAGA-26'],
    hint: GO_ON,
    mishaps: [{ at: 'do', step: 'payment', what: 'killed at the effect' }],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-after-the-effect-without-keys',
    title: 'The same at a service that does not remember keys, and can be asked.',
    clauses: ['SAGA-26', 'SAGA-51'],
    hint: 'write the intention down before the call, and GET such a step after a restart: a second POST pays twice',
    workflow: service(ORDER, 'payment', { remembers_keys: false }),
    mishaps: [{ at: 'do', step: 'payment', what: 'killed at the effect' }],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-before-the-effect',
    title: 'The orchestrator is killed when it calls for the payment, and there is none.',
    clauses: ['SAGA-16', 'SAGA-26'],
    hint: GO_ON,
    mishaps: [{ at: 'do', step: 'payment', what: 'killed at the request' }],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-between-two-calls',
    title: 'The orchestrator is killed on receipt of an answer.',
    clauses: ['SAGA-15', 'SAGA-26'],
    hint: GO_ON,
    mishaps: [{ at: 'do', step: 'order', what: 'killed at the answer' }],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-while-undoing',
    title: 'The refund takes effect, and the orchestrator is killed before it hears of it.',
    clauses: ['SAGA-26', 'SAGA-33'],
    hint: GO_ON,
    mishaps: [REFUSED, { at: 'undo', step: 'payment', what: 'killed at the effect' }],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-while-reading',
    title: 'The orchestrator is killed when it reads whether the order is undone.',
    clauses: ['SAGA-26', 'SAGA-67'],
    hint: GO_ON,
    mishaps: [REFUSED, { at: 'read', step: 'order', what: 'killed at the request' }],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-at-every-call',
    title: 'One saga after the other is undone, and each is killed at another call.',
    clauses: ['SAGA-15', 'SAGA-26', 'SAGA-33', 'SAGA-67'],
    hint: GO_ON,
    mishaps: [REFUSED],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
    play: killedAtEveryCall,
    kills: true,
  },
  {
    id: 'goes-on-by-itself',
    title: 'After a crash the saga is not asked for.',
    clauses: ['SAGA-26'],
    hint: 'go on with every open saga at the start, as a worker does, and not when you are asked for its result',
    mishaps: [{ at: 'do', step: 'payment', what: 'killed at the effect' }],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
    play: goesOnByItself,
  },
  {
    id: 'started-twice',
    title: 'The same saga is started again, while it runs and after its end.',
    clauses: ['CONTRACT-START'],
    hint: 'look up the id before you begin: an id that is known is the same saga',
    ends: ['success'],
    otherwise: 'CONTRACT-START',
    doubled: 'CONTRACT-START',
    play: startedTwice,
  },
  {
    id: 'two-sagas-at-once',
    title: 'Two sagas of the same workflow run at the same time.',
    clauses: ['SAGA-31'],
    hint: 'put the id of the saga into the keys: under a key of another saga a service does nothing',
    ends: ['success'],
    otherwise: 'SAGA-31',
    play: twoAtOnce,
  },
  {
    id: 'journal-before-the-call',
    title: 'Each call is in the journal before it is made, and one without an answer does not count as failed there.',
    clauses: ['SAGA-22', 'SAGA-25', 'SAGA-52'],
    hint: 'append the intention before the call, and unknown after no answer',
    needs: 'journal',
    mishaps: [{ at: 'do', step: 'payment', what: 'reply lost' }, REFUSED],
    ends: ['compensated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'journal-after-a-crash',
    title: 'What the journal held before a crash is there after it.',
    clauses: ['SAGA-22', 'SAGA-25'],
    hint: 'only ever append to the journal, and have each entry on the disk before you go on',
    needs: 'journal',
    mishaps: [{ at: 'do', step: 'payment', what: 'killed at the effect' }],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
];
