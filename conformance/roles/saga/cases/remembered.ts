/** What an orchestrator must still know after a restart, besides its last call: times, doubts, ends and decisions. */
import { sleep } from '../../../process/clock.ts';
import type { Saga } from '../trial.ts';
import { changed, HELD_ORDER, ORDER, service, undoneWithin } from '../workflows.ts';
import { ALWAYS, REFUSED, type SagaCase, type Scene } from './case.ts';

const KEEP_TIMES = 'keep points in time on disk, and not timers in memory: the time in which you are down counts too';
const NO_REFUND = { at: 'undo', step: 'payment', what: 'refused', times: ALWAYS } as const;
const DEADLINE_MS = 3_000;
const USE_MS = 1_000;
/** Longer than a call is on its way. */
const MARGIN_MS = 200;

/** It stays down for so long after the kill of the case. */
const downFor = (ms: number) => async (scene: Scene) => {
  const saga = await scene.begin();
  if (await scene.trial.goesOn(() => scene.trial.isDown)) await sleep((ms + MARGIN_MS) * scene.trial.slower);
  await scene.ends(saga);
};

async function startedAfterAKill(scene: Scene, saga: Saga): Promise<void> {
  scene.trial.kill();
  await scene.trial.restart();
  await scene.trial.startSaga(saga);
  await sleep(MARGIN_MS);
  await scene.ends(saga);
}

export const REMEMBERED_CASES: readonly SagaCase[] = [
  {
    id: 'deadline-passes-while-down',
    title: 'The orchestrator is killed at the order, and started again after the deadline of the saga.',
    clauses: ['SAGA-71'],
    hint: KEEP_TIMES,
    workflow: (slower) => changed(ORDER, {}, { deadline_ms: DEADLINE_MS * slower }),
    mishaps: [{ at: 'do', step: 'order', what: 'killed at the effect' }],
    ends: ['escalated', 'compensated'],
    otherwise: 'SAGA-71',
    play: downFor(DEADLINE_MS),
  },
  {
    id: 'inverse-too-late-after-a-crash',
    title: 'The time in which a refund is of use ends while the orchestrator is down.',
    clauses: ['SAGA-35'],
    hint: KEEP_TIMES,
    workflow: (slower) => undoneWithin(ORDER, 'payment', USE_MS * slower),
    mishaps: [
      { at: 'do', step: 'shipment', what: 'killed at the request' },
      { ...REFUSED, from: 2, isOptional: true },
    ],
    ends: ['escalated'],
    otherwise: 'SAGA-35',
    play: downFor(USE_MS),
  },
  {
    id: 'hold-expires-in-a-crash',
    title: 'The hold of the order expires, and the orchestrator is killed in the same moment.',
    clauses: ['SAGA-14'],
    hint: 'GET each "tentative" step before you answer success, also one that was done before a restart',
    workflow: HELD_ORDER,
    mishaps: [{ at: 'do', step: 'shipment', what: 'killed at the effect', expires: 'order' }],
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-14',
  },
  {
    id: 'killed-without-keys-or-status',
    title: 'The orchestrator is killed at a payment that it can neither repeat nor ask about.',
    clauses: ['SAGA-51', 'SAGA-57'],
    hint: 'an intention without a result is an unknown outcome: hand it to a person if nothing can settle it',
    workflow: service(ORDER, 'payment', { status: 'none', remembers_keys: false }),
    mishaps: [{ at: 'do', step: 'payment', what: 'killed at the effect' }],
    ends: ['escalated'],
    otherwise: 'SAGA-51',
  },
  {
    id: 'killed-before-the-inverse',
    title: 'The orchestrator is killed when it calls for the refund, and there is none.',
    clauses: ['SAGA-26', 'SAGA-33'],
    hint: 'repeat the inverse after a restart, under the key that it had before',
    mishaps: [REFUSED, { at: 'undo', step: 'payment', what: 'killed at the request' }],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-before-the-inverse-is-done',
    title: 'The refund is accepted, and the orchestrator is killed before it has taken effect.',
    clauses: ['SAGA-26', 'SAGA-67'],
    hint: 'an inverse that was accepted before a restart must still be read after it',
    mishaps: [
      REFUSED,
      { at: 'undo', step: 'payment', what: 'done later' },
      { at: 'read', step: 'payment', what: 'killed at the request' },
    ],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-with-three-sagas',
    title: 'The orchestrator is killed as soon as it has answered the start of the third of three sagas.',
    clauses: ['SAGA-26'],
    hint: 'have a saga on disk before you answer its start, and go on with every open saga after a restart',
    mishaps: [{ at: 'do', what: 'slow', times: 2, isOptional: true }],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
    kills: true,
    play: async (scene) => {
      const sagas = [await scene.begin(), await scene.begin(), await scene.begin()];
      scene.trial.kill();
      for (const saga of sagas) if ((await scene.ends(saga)) === null) return;
    },
  },
  {
    id: 'started-again-after-a-crash',
    title: 'A saga that is over is started again after a restart, and its payment service remembers no keys.',
    clauses: ['CONTRACT-START'],
    hint: 'keep the id and the result of a saga that is over',
    workflow: service(ORDER, 'payment', { remembers_keys: false }),
    ends: ['success'],
    otherwise: 'CONTRACT-START',
    doubled: 'CONTRACT-START',
    kills: true,
    also: startedAfterAKill,
  },
  {
    id: 'killed-after-the-escalation',
    title: 'The refund is refused, the saga is with a person, and the orchestrator is killed.',
    clauses: ['SAGA-43', 'SAGA-57'],
    hint: 'a saga that was handed to a person stays there after a restart, with all its open steps',
    mishaps: [REFUSED, NO_REFUND],
    ends: ['escalated'],
    otherwise: 'SAGA-43',
    kills: true,
    also: async (scene, saga) => {
      scene.trial.kill();
      await scene.ends(saga);
    },
  },
  {
    id: 'whole-journal-after-a-crash',
    title: 'The journal has entries of every kind when the orchestrator is killed, and has them all after the restart.',
    clauses: ['SAGA-25'],
    hint: 'drop no entry at a restart, not even one that a later entry has settled',
    needs: 'journal',
    mishaps: [
      { at: 'do', step: 'payment', what: 'reply lost' },
      REFUSED,
      { at: 'undo', step: 'order', what: 'killed at the request' },
    ],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-after-the-decision',
    title: 'The owner accepts that the payment stays, and the orchestrator is killed as soon as it has answered.',
    clauses: ['SAGA-10'],
    hint: 'have a decision on disk before you answer it',
    needs: 'decisions',
    mishaps: [REFUSED, NO_REFUND],
    ends: ['escalated'],
    otherwise: 'SAGA-43',
    kills: true,
    also: async (scene, saga) => {
      await scene.trial.decide(saga, 'payment', 'accept');
      scene.trial.kill();
      await scene.endsAccepted(saga);
    },
  },
];
