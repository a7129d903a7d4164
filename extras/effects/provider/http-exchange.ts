/**
 * Implements `Transport` for an HTTP call to a mocked provider. `FaultPath` calls `carryOut` to let the request take effect, and `answer` to give
 * the caller what the fault leaves: the real reply (`'true'`), a truncated one (`cut`), an error status, or a closed connection (`none`). Both steps
 * fill in the call's event.
 */
import type { ServerResponse } from 'node:http';
import { type CallEvent, HUNG_UP } from '../../../conformance/harness/events/events.ts';
import type { Backend } from '../../../conformance/harness/mocks/backend.ts';
import { type MockReply, type RawRequest, send, sendHalfAndClose } from '../../../conformance/harness/mocks/request.ts';
import type { CallFault } from '../../../conformance/harness/search/faults.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { outcomeOfStatus } from '../history/calls.ts';
import type { Transport } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';

export const errorOf = (status: number, message: string): MockReply => ({
  status,
  json: { error: { type: 'api_error', message } },
});

export interface ProviderRequest {
  /** The mock of the provider. */
  readonly backend: Backend;
  readonly raw: RawRequest;
  readonly response: ServerResponse;
  readonly caller: Instance;
}

export function httpTransport(
  { backend, raw, response }: ProviderRequest,
  event: CallEvent,
  carryOut: (how: CallFault['effect']) => Promise<MockReply>,
): Transport {
  /** Until the request is carried out, its reply is this error. */
  let realReply = errorOf(503, 'unavailable');
  return {
    async carryOut(how) {
      if (how !== 'late') event.doneAt = preciseTime();
      realReply = await carryOut(how);
    },
    answer(what) {
      event.endedAt = preciseTime();
      if (what === 'none') return void response.destroy();
      if (response.destroyed) {
        event.reply = HUNG_UP;
        return;
      }
      const reply =
        typeof what === 'number' ? errorOf(what, what === 429 ? 'too many requests' : 'try again') : realReply;
      const { status } = reply;
      if (what === 'cut') return sendHalfAndClose(response, backend.encoded(raw, reply));
      const isToolResult = backend.service.mcp === true && status < 500;
      /** A 409 is definite unless it says that another request with the key is still running. */
      const isRefusal =
        status === 409
          ? event.failure !== 'key_in_use'
          : event.failure === 'declined' || (reply.summaryForReport !== undefined && event.failure !== undefined);
      event.outcome = what === 'true' && isRefusal ? 'refused' : outcomeOfStatus(status);
      if (what === 'true')
        event.reply = `answered ${isToolResult ? (status < 300 ? 'ok' : 'with an error') : (reply.summaryForReport ?? status)}`;
      const encoded = backend.encoded(raw, reply);
      if (what === 'true') event.text = encoded.body.toString();
      send(response, encoded);
    },
    closed: () => new Promise((resolve) => (response.destroyed ? resolve() : response.once('close', resolve))),
  };
}
