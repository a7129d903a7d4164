/**
 * Wraps the production `Coordinator` as the in-process target `builtin:reference`. It implements the methods of the contract, with a clock that only
 * `clock.advance` moves, and with the `host`'s disk, a map that survives a simulated kill. `mutate` applies the mutants that the user has named.
 */

import { type CreateTarget, Refusal } from '../../../../../conformance/harness/process/targets/in-process.ts';
import { clonedThroughJson } from '../../../../../conformance/io/cloned.ts';
import { ERROR_CODES } from '../../../../../conformance/kit/contract/errors.ts';
import { type Answer, type Composite, Coordinator, type Join, logOver } from '../../../coordinator/index.ts';

export const referenceCoordinator =
  (mutate: (coordinator: Coordinator) => Coordinator): CreateTarget =>
  (host) => {
    let now = 0;
    const timers = new Map<() => void, number>();
    const call = (method: string, params: object) => host.call(method, params) as Promise<Answer>;
    /** Only `read` and `write` are passed on, since the harness's log has no settings to watch. */
    const { read, write } = logOver(call);
    const coordinator = mutate(
      new Coordinator({
        name: 'coordinator',
        log: { read, write },
        call,
        alert: (params) => host.notify('alert', params),
        compensates: true,
        clock: { now: () => now, until: (time) => new Promise((fire) => timers.set(fire, time)) },
        store: {
          all: () => clonedThroughJson([...host.disk]) as [string, Join][],
          save: (key, join) => host.disk.set(key, clonedThroughJson(join)),
        },
      }),
    );
    return {
      async handle(method, params) {
        const given = params as Composite & { readonly now: number; readonly ms: number };
        if (method === 'initialize') {
          now = given.now;
          coordinator.resume();
          const capabilities = { mitigation: true, compensation: true };
          return { protocolVersion: '0.3', coordinator: { name: 'reference coordinator', version: '1' }, capabilities };
        }
        if (method === 'clock.advance') {
          now += given.ms;
          for (const [fire, time] of timers) if (time <= now && timers.delete(fire)) fire();
          await new Promise(setImmediate);
          return { now };
        }
        if (method === 'coordinator.effectuate') return coordinator.effectuate(given);
        const answer = method === 'shutdown' ? {} : coordinator.receipt(given);
        if (answer === undefined) throw new Refusal({ code: ERROR_CODES.definite, message: 'no such composite' });
        return answer;
      },
    };
  };
