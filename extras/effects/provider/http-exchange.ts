/** A call over HTTP, as the path of faults needs it. It completes the call's event with what the caller gets. */
import type { ServerResponse } from 'node:http';
import { type CallEvent, HUNG_UP } from '../../../conformance/harness/events/events.ts';
import type { Backend } from '../../../conformance/harness/mocks/backend.ts';
import { cut, type RawRequest, type Reply, send } from '../../../conformance/harness/mocks/request.ts';
import type { CallFault } from '../../../conformance/harness/search/faults.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { outcomeOfStatus } from '../history/calls.ts';
import type { Transport } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';

export const errorOf = (status: number, message: string): Reply => ({
  status,
  json: { error: { type: 'api_error', message } },
});

export interface Wire {
  readonly backend: Backend;
  readonly raw: RawRequest;
  readonly response: ServerResponse;
  readonly caller: Instance;
}

export function httpExchange(
  { backend, raw, response }: Wire,
  event: CallEvent,
  carryOut: (how: CallFault['effect']) => Promise<Reply>,
): Transport {
  /** A request that has not been carried out has no true answer but this. */
  let truth = errorOf(503, 'unavailable');
  return {
    async carryOut(how) {
      if (how !== 'late') event.doneAt = preciseTime();
      truth = await carryOut(how);
    },
    answer(what) {
      event.endedAt = preciseTime();
      if (what === 'none') return void response.destroy();
      if (response.destroyed) {
        event.reply = HUNG_UP;
        return;
      }
      const reply = typeof what === 'number' ? errorOf(what, what === 429 ? 'too many requests' : 'try again') : truth;
      const { status } = reply;
      if (what === 'cut') return cut(response, backend.encoded(raw, reply));
      const isResult = backend.service.mcp === true && status < 500;
      const isRefusal =
        status === 409
          ? event.failure !== 'key_in_use'
          : event.failure === 'declined' || (reply.gist !== undefined && event.failure !== undefined);
      event.outcome = what === 'true' && isRefusal ? 'refused' : outcomeOfStatus(status);
      if (what === 'true')
        event.reply = `answered ${isResult ? (status < 300 ? 'ok' : 'with an error') : (reply.gist ?? status)}`;
      const encoded = backend.encoded(raw, reply);
      if (what === 'true') event.text = encoded.body.toString();
      send(response, encoded);
    },
    closed: () => new Promise((resolve) => (response.destroyed ? resolve() : response.once('close', resolve))),
  };
}
