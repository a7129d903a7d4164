// Symmetry must rename ids in a queue without inventing an unfair cycle among looping workers. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always, eventually } from 'composite-finality';
const { send } = messages();
const worker = createMachine({ context: { served: false }, initial: 'waiting', states: {
  waiting: { entry: send('lock', 'ASK'), on: { GRANT: 'holding' } },
  holding: { entry: assign({ served: true }), exit: send('lock', 'FREE'), after: { 250: 'waiting' } } } });
const lock = createMachine({ context: { queue: [] }, initial: 'free',
  on: { ASK: { actions: assign({ queue: ({ context, event }) => [...context.queue, event.from] }) } }, states: {
  free: { always: { guard: ({ context }) => context.queue.length > 0, target: 'taken',
    actions: [send(({ context }) => context.queue[0], 'GRANT'), assign({ queue: ({ context }) => context.queue.slice(1) })] } },
  taken: { on: { FREE: 'free' } } } });
export default defineSystem({
  roles: { worker: { machine: worker, count: 3, symmetric: true }, lock: { machine: lock } },
  properties: { exclusive: always((s) => s.worker.filter((w) => w.matches('holding')).length < 2),
    fair: eventually((s) => s.worker.every((w) => w.context.served), 'all are served') },
});
