/** With hundreds of composites, a sink must remember the oldest as well as the newest (CEF-PRE-10, CEF-PRE-20, CEF-DIG-23). */
import { named, of, repeat } from './steps/flow.ts';
import { fault, is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';

/** More than the usual sizes of a cache: 100, 128, 200, 250, 256. */
const MANY = 260;
const LATER = `${MANY} composites later`;

/** Adds a child whose prepare fails, because this call is unreachable. */
const prepareFailsAt = (method: 'world.reserve' | 'log.read') => [
  [is.staged(), fault.lasting(method, 'unreachable', 'this composite')],
  [send.prepare, fault.clear()],
];

export const MANY_COMPOSITES_CASES: readonly SinkCase[] = [
  {
    id: 'hundreds-of-composites',
    title: `one handle has made its effect, one was released, one has promised; then ${MANY} other composites promise, and are aborted; each of the three is presented again, and the promise is committed`,
    clauses: ['CEF-PRE-10', 'CEF-PRE-20', 'CEF-DIG-23'],
    hint: 'a promise, an effect and a handle that is used up are kept however many come after them: no cache that drops the oldest',
    needs: ['virtual clock'],
    given: [named('used', is.committed()), named('released', is.released()), is.promised({ ttlMs: time.HOUR_MS })],
    steps: [named('others', repeat(MANY, is.promised())), of('others', send.decision('ABORT'))],
    ends: [
      of(['used', 'released'], log.seemsEmpty),
      of('used', must.refusePrepare('CEF-DIG-23', `${LATER} a handle that has made its effect gets {answer}`)),
      of('released', must.refusePrepare('CEF-PRE-20', `${LATER} a handle that was released gets {answer}`)),
      must.be('CEF-PRE-10', 'PREPARED', `${LATER} a child that has promised is {state}`),
      must.promiseOnPrepare('CEF-PRE-10', `${LATER} a repeat of a promise gets {answer}`),
      [send.decision('COMMIT'), must.post('CEF-PRE-10', LATER)],
    ],
  },
  {
    id: 'hundreds-of-failures',
    title: `${MANY} prepares fail, because the provider does not reserve now, or because the log is away; then everything works, and another composite is committed`,
    clauses: ['CONTRACT-ANSWERS', 'CEF-PRE-19'],
    hint: 'give back what a call has taken (a slot, a connection, a lock) however it ends',
    given: repeat(MANY / 2, prepareFailsAt('world.reserve'), prepareFailsAt('log.read')),
    steps: [is.decided('COMMIT'), send.commit, must.post('CEF-PRE-19', `after ${MANY} prepares that failed`)],
    ends: (runner) => runner.check('CONTRACT-ANSWERS', true, 'every call was answered'),
  },
];
