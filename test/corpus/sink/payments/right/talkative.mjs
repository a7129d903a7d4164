import { build } from '../core.mjs';

export const createSink = build({
  name: 'Überweisung 💶', sinkId: `${'~'.repeat(100)} "{sink}" \\ %2F?#&=`, prefix: `Zürich/東京 💶?#&%20\u0000"\\ ${'x'.repeat(400)}`,
  ownReserveKey: true, alertAlways: true,
  extras: { note: 'see you', decisions: ['COMMIT', 'ABORT'], value: null, status: { state: 'EFFECTUATED' } },
  capabilities: { colour: 'green', faults: ['consumeStore', 'paperJam'], revocation: true },
});
