/** An editor saves its text once the user has stopped typing for half a second. */
import { always, defineSystem, messages } from 'composite-finality';
import { setup } from 'xstate';

type Events = { editor: { type: 'TYPE' }; server: { type: 'SAVE' } };
const { send } = messages<Events>();

const editor = setup({ types: {} as { events: Events['editor'] } }).createMachine({
  initial: 'saved',
  states: {
    saved: { on: { TYPE: 'changed' } },
    changed: {
      on: { TYPE: { target: 'changed', reenter: true } },
      after: { 500: { target: 'saved', actions: send('server', 'SAVE') } },
    },
  },
});

const server = setup({ types: {} as { events: Events['server'] } }).createMachine({ on: { SAVE: {} } });

export default defineSystem({
  roles: { editor: { machine: editor, spontaneous: [{ type: 'TYPE' }] }, server: { machine: server } },
  properties: { up: always(({ editor }) => editor.every(({ isUp }) => isUp), 'the editor is up') },
});
