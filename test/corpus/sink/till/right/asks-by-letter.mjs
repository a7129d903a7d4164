// The till behind a mailbox: letters leave a little later, and answers come in another order than the questions.
import { build } from '../core.mjs';

const turns = (count) => new Promise((done) => {
  const next = (left) => (left ? setImmediate(next, left - 1) : done());
  next(count);
});

export const createSink = (host) => {
  let letters = 0;
  const sink = build()({
    dataDir: host.dataDir,
    disk: host.disk,
    notify: (method, params) => host.notify(method, params),
    call: async (method, params) => { await turns((letters += 1) % 5); return host.call(method, params); },
  });
  return {
    ...sink,
    async handle(method, params) {
      try { return await sink.handle(method, params); } finally { await turns((letters += 3) % 7); }
    },
  };
};
