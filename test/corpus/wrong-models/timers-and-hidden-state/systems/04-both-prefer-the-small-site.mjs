// Each client uses the site that it has found first. Once both know both sites, they must not both be on the small
// one. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const client = createMachine({
  context: { sites: new Set() },
  on: { FOUND: { actions: assign(({ context, event }) => ({ sites: new Set([...context.sites, event.site]) })) } },
});
const isSettledInTheWest = ({ context }) => context.sites.size === 2 && [...context.sites][0] === 'west';

export default defineSystem({
  roles: {
    client: { machine: client, count: 2, spontaneous: ['east', 'west'].map((site) => ({ type: 'FOUND', site })) },
  },
  properties: { spread: always(({ client }) => !client.every(isSettledInTheWest)) },
});
