/** Dijkstra's termination detection on a ring of six (EWD840), as one party. `active` and `black` have a bit for each node. */
import { always, defineSystem, leadsTo } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const NODES = [0, 1, 2, 3, 4, 5];
const has = (bits, node) => ((bits >> node) & 1) === 1;
const step = (guard, next) => ({
  guard: ({ context, event }) => guard(context, event),
  actions: assign(({ context, event }) => next(context, event)),
});
const isActive = ({ active }, { node }) => has(active, node);

const ring = createMachine({
  context: { active: 2 ** NODES.length - 1, black: 0, token: 0, isTokenBlack: true },
  on: {
    PASS: [
      step(
        ({ token, black, isTokenBlack }) => token === 0 && (isTokenBlack || has(black, 0)),
        ({ black }) => ({ token: NODES.length - 1, isTokenBlack: false, black: black & ~1 }),
      ),
      step(
        ({ token, active, black, isTokenBlack }) =>
          token > 0 && (!has(active, token) || has(black, token) || isTokenBlack),
        ({ token, black, isTokenBlack }) => ({
          token: token - 1,
          isTokenBlack: isTokenBlack || has(black, token),
          black: black & ~(1 << token),
        }),
      ),
    ],
    WAKE: step(isActive, ({ active, black }, { node, other }) => ({
      active: active | (1 << other),
      black: other > node ? black | (1 << node) : black,
    })),
    REST: step(isActive, ({ active }, { node }) => ({ active: active & ~(1 << node) })),
  },
});

const isOver = ({ ring: [{ context }] }) => context.active === 0;
const isDetected = ({ ring: [{ context }] }) =>
  context.token === 0 && !context.isTokenBlack && !has(context.black | context.active, 0);
const faults = NODES.flatMap((node) =>
  NODES.map((other) => (other === node ? { type: 'REST', node } : { type: 'WAKE', node, other })),
);

export default defineSystem({
  roles: { ring: { machine: ring, spontaneous: [{ type: 'PASS' }], faults } },
  properties: { safe: always((state) => !isDetected(state) || isOver(state)), live: leadsTo(isOver, isDetected) },
});
