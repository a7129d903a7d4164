// Faulty. A client timeout is reported as a final failure though the provider may have carried out the request.
import { connect, plainHooks } from '../lib/provider.mjs';
import { refused, serveHttp } from '../lib/wire.mjs';

const { hooks, reverse } = plainHooks(connect());

serveHttp({
  ...hooks,
  async reverse(call) {
    try {
      return await reverse(call);
    } catch (error) {
      if (error.name === 'TimeoutError') return refused;
      throw error;
    }
  },
});
