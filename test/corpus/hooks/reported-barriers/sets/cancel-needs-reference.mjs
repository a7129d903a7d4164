// Faulty. Release fails for ever for a payment whose authorization left no provider reference.
import { connect, expect, plainHooks } from '../lib/provider.mjs';
import { done, serveStdio } from '../lib/wire.mjs';

const api = connect({ retries: 2 });

serveStdio({
  ...plainHooks(api).hooks,
  async release({ reference }) {
    if (!reference) throw new Error('the payment has no authorization to void');
    expect(await api.void(reference), 200, 410);
    return done();
  },
});
