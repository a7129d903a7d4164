// Timers of one party share a clock, so drift cannot put expiry before a two-stage renewal. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const holder = createMachine({ type: 'parallel', states: {
  renewal: { initial: 'fresh', states: { fresh: { after: { 30000: 'ageing' } }, ageing: { after: { 29500: 'sent' } },
    sent: { entry: send('server', 'RENEW') } } },
  lease: { initial: 'valid', states: { valid: { after: { 60000: 'expired' } }, expired: {} } } } });
const server = createMachine({ context: { n: 0 }, on: {
  RENEW: { actions: [assign({ n: ({ context }) => Math.min(1, context.n + 1) })] } } });
export default defineSystem({
  roles: { holder: { machine: holder }, server: { machine: server } }, time: { latency: 100, drift: 0.01 },
  properties: { renewFirst: always(({ holder: [h] }) => !h.matches({ lease: 'expired' }) || h.matches({ renewal: 'sent' })) },
});
