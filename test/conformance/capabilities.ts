/** The right sink with a provider of its own instead of the harness's world, and without the methods that are named. */

import { type CreateTarget, Refusal, type TargetHost } from '../../conformance/harness/process/targets/in-process.ts';
import { referenceSink } from '../../conformance/sink/builtin.ts';

/** It accepts everything, once per key. */
const provided = (host: TargetHost): TargetHost => ({
  dataDir: host.dataDir,
  disk: host.disk,
  notify: (method, params) => host.notify(method, params),
  call: async (method, params) => {
    const { idempotencyKey } = params as { readonly idempotencyKey: string };
    if (method === 'world.lookup') return { found: host.disk.has(`provider ${idempotencyKey}`) };
    if (!method.startsWith('world.')) return host.call(method, params);
    host.disk.set(`provider ${idempotencyKey}`, 'accepted');
    return { accepted: true, providerReference: idempotencyKey };
  },
});

export const withoutWorld =
  (...missing: readonly string[]): CreateTarget =>
  async (host) => {
    const sink = await referenceSink()(provided(host));
    return {
      handle: async (method, params) => {
        if (missing.includes(method)) throw new Refusal({ code: -32601, message: `no method ${method}` });
        const answer = await sink.handle(method, params);
        if (method !== 'initialize') return answer;
        const { capabilities } = answer as { readonly capabilities: object };
        return { ...answer, capabilities: { ...capabilities, world: false } };
      },
    };
  };
