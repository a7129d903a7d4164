// The editor marks its text as saved when it sends it, and sends again only while the two objects differ. So a lost
// save is never repeated. (Model-written.)
import { defineSystem, eventually, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send, reply } = messages();

const save = [
  assign(({ context }) => ({ saved: context.draft })),
  send('store', 'SAVE', ({ context }) => context.draft),
];
const editor = createMachine({
  context: { draft: { text: 'new' }, saved: { text: 'old' } },
  initial: 'saving',
  states: {
    saving: {
      entry: save,
      on: { SAVED: 'idle' },
      after: {
        2000: [
          { guard: ({ context }) => context.draft !== context.saved, target: 'saving', reenter: true },
          { target: 'idle' },
        ],
      },
    },
    idle: {},
  },
});
const store = createMachine({
  context: { text: 'old' },
  on: { SAVE: { actions: [assign(({ event }) => ({ text: event.text })), reply('SAVED')] } },
});

export default defineSystem({
  roles: { editor: { machine: editor }, store: { machine: store } },
  network: { loses: true, repeats: true },
  properties: { stored: eventually(({ store: [{ context }] }) => context.text === 'new') },
});
