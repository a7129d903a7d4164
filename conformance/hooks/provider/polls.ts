/**
 * Recognises the *polls* of a call, and keeps an operation pending. A poll is a request that a call sends again because the last reply was
 * not final. So that reply is what the service says of a pending operation, and the relay can repeat it without reading it.
 *
 * Of `POST /capture`, `GET /orders/7`, `GET /orders/7`, the third request is a poll. In `GET /orders/7`, `POST /capture`, `GET /orders/7`,
 * none is, since the call may rely on reading its own write. A poll that has a new id or time in each request is not recognised.
 */
import { createHash } from 'node:crypto';
import type { MockRequest, RawReply } from '../../harness/mocks/request.ts';
import type { CallRecord, Order } from '../record/facts.ts';

interface SeenRequest {
  /** Requests with the same method, URL and body have the same digest. */
  readonly digest: string;
  /** The reply that the hooks got. It is stored only for a call whose operation is kept pending. */
  reply?: RawReply;
}

/** Returns the index of the request that the last one repeats in a loop, as in `A A` or `A B A B`, or else undefined. */
export function indexOfLastPoll(digests: readonly string[]): number | undefined {
  const last = digests.length - 1;
  const earlier = digests.slice(0, last).lastIndexOf(digests[last] ?? '');
  if (earlier < 0) return undefined;
  const isLoop = earlier === last - 1 || digests[earlier - 1] === digests[last - 1];
  return isLoop ? earlier : undefined;
}

/** A request, with the earlier one that it repeats if it is a poll. */
export interface Poll {
  readonly request: SeenRequest;
  readonly repeats: SeenRequest | undefined;
}

/** Returns the reply to the last poll if this request is a further one, and otherwise the real reply. The next poll gets the same. */
export function pendingReply({ request, repeats }: Poll, realReply: RawReply): RawReply {
  request.reply = repeats?.reply ?? realReply;
  return request.reply;
}

export class PollDetector {
  private readonly ofCalls = new WeakMap<CallRecord, SeenRequest[]>();
  /** The order for which each request was sent first. */
  private readonly owners = new Map<string, Order>();

  /** Forgets the requests of earlier trials. */
  clear(): void {
    this.owners.clear();
  }

  /** Call this for each request of a call. An `Order` is one payment, for which several calls may be made. */
  note(called: CallRecord, { raw: { method, url, body } }: MockRequest): Poll {
    const request = { digest: createHash('sha256').update(`${method} ${url} `).update(body).digest('hex') };
    const requests = this.ofCalls.get(called) ?? [];
    this.ofCalls.set(called, requests);
    requests.push(request);
    const owner = this.owners.get(request.digest) ?? called.order;
    this.owners.set(request.digest, owner);
    /** A request that is the same for all orders, such as one for a new id, does not ask about the operation of this call. */
    const index = owner === called.order ? indexOfLastPoll(requests.map(({ digest }) => digest)) : undefined;
    return { request, repeats: index === undefined ? undefined : requests[index] };
  }
}
