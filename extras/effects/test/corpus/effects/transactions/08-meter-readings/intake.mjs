import { publisher } from '../shared/broker.mjs';
import { retried, serve } from '../shared/service.mjs';

const publish = await publisher('readings');
serve({
  async 'POST /readings'({ id, meter, units }) {
    await retried(() => publish({ id, meter, units }), [500, 1000]);
    return [202, { id }];
  },
});
