/**
 * Four delegated tasks on a budget that pays for two. A task holds its share until its own compensation is acknowledged
 * (GATE-16); then the share pays for the next task.
 */
import { always, defineSystem, leadsTo, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  delegator: { type: 'NEXT' | 'REVOKE' } | { type: 'COMPENSATED'; from: string };
  task: { type: 'DELEGATE' | 'COMPENSATE' | 'SPEND' };
};
const { send, reply } = messages<Events>();
const BUDGET = 2;
const TASKS = 4;

/** Tasks are delegated and revoked in the order of their numbers. `holds` names the tasks that have a share. */
type Books = { byTask: boolean; sent: number; revoked: number; holds: readonly string[] };
const delegator = setup({
  types: {} as { input: boolean; context: Books; events: Events['delegator'] },
}).createMachine({
  context: ({ input }) => ({ byTask: input, sent: 0, revoked: 0, holds: [] }),
  on: {
    NEXT: {
      guard: ({ context }) => context.holds.length < BUDGET && context.sent < TASKS,
      actions: [
        assign(({ context: { sent, holds } }) => ({ sent: sent + 1, holds: [...holds, `task ${sent + 1}`] })),
        send(({ context }) => `task ${context.sent}`, 'DELEGATE'),
      ],
    },
    REVOKE: {
      guard: ({ context }) => context.revoked < context.sent,
      actions: [
        assign({ revoked: ({ context }) => context.revoked + 1 }),
        send(({ context }) => `task ${context.revoked}`, 'COMPENSATE'),
      ],
    },
    COMPENSATED: {
      actions: assign({
        holds: ({ context: { byTask, holds }, event }) =>
          byTask ? holds.filter((task) => task !== event.from) : holds.slice(1),
      }),
    },
  },
});

/** A task that is compensated before it arrives never starts. */
const task = setup({ types: {} as { events: Events['task'] } }).createMachine({
  initial: 'unknown',
  on: { COMPENSATE: { target: '.compensated', actions: reply('COMPENSATED') } },
  states: { unknown: { on: { DELEGATE: 'working' } }, working: { on: { SPEND: 'spent' } }, spent: {}, compensated: {} },
});

/** `byTask`: whether an acknowledgement frees the share of its task, or just one share. */
export const sharedBudget = (byTask: boolean) =>
  defineSystem({
    roles: {
      delegator: {
        machine: delegator,
        input: () => byTask,
        spontaneous: [{ type: 'NEXT' }],
        faults: [{ type: 'REVOKE' }],
      },
      task: {
        machine: task,
        count: TASKS,
        spontaneous: [{ type: 'SPEND' }],
        ends: ['unknown', 'spent', 'compensated'],
      },
    },
    network: { repeats: true },
    properties: {
      covered: always(
        ({ task }) => task.filter((t) => t.matches('spent')).length <= BUDGET,
        'what is spent and not compensated stays within the budget',
      ),
      freed: leadsTo(
        ({ delegator }) => delegator.every((d) => d.context.revoked === TASKS),
        ({ delegator }) => delegator.every((d) => d.context.holds.length === 0),
        'if every task is revoked, the whole budget comes free',
      ),
      reused: sometimes(
        ({ task }) => task.slice(BUDGET).every((t) => t.matches('spent')),
        'a freed share is used again',
      ),
    },
  });

export default sharedBudget(true);
