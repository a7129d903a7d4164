// A promise has no onError, since a watchdog in another region is meant to end the wait. The error stops the whole
// machine. (Model-written.)
import { defineSystem, eventually } from 'composite-finality';
import { createMachine, fromPromise } from 'xstate';

const job = createMachine({
  type: 'parallel',
  states: {
    work: {
      initial: 'calling',
      states: { calling: { invoke: { src: fromPromise(async () => 'ok'), onDone: 'done' } }, done: { tags: 'over' } },
    },
    watchdog: { initial: 'armed', states: { armed: { after: { 10000: 'fired' } }, fired: { tags: 'over' } } },
  },
});

export default defineSystem({
  roles: { job: { machine: job } },
  properties: { ends: eventually(({ job }) => job[0].hasTag('over')) },
});
