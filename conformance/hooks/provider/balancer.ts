/**
 * Chooses the replica of the vendor's service that gets a request, in the way that shows state in memory soonest:
 *
 * 1. Concurrent requests go to different replicas, so a lock within one process does not keep them apart.
 * 2. The requests of one call stay at one replica.
 * 3. The calls of one order alternate, so a call finds nothing that the call before it has left in memory.
 *
 * For example, `reserve` goes to the first replica and its `post` to the second. A copy of that `post`, sent while it is paused, goes to the
 * first.
 */
import type { CallRecord } from '../record/facts.ts';

/** The call that has sent a request. */
export type Sender = Pick<CallRecord, 'order'>;

export class ReplicaBalancer {
  private readonly urls: () => readonly string[];
  /** One entry for each request or connection that is open. */
  private readonly open: string[] = [];
  /** The latest replica of each call and of each order. */
  private readonly latestOf = new WeakMap<object, string>();
  private latest: string | undefined;

  /** `urls` returns the URLs of the replicas that run at present. */
  constructor(urls: () => readonly string[]) {
    this.urls = urls;
  }

  /** Chooses a replica, which counts as busy until the result of `use` has settled. A connection that is not HTTP/1.1 has no sender. */
  async route<Result>(sender: Sender | undefined, use: (replica: URL) => Promise<Result>): Promise<Result> {
    const url = this.choose(sender);
    this.latest = url;
    if (sender !== undefined) this.latestOf.set(sender, url).set(sender.order, url);
    this.open.push(url);
    try {
      return await use(new URL(url));
    } finally {
      this.open.splice(this.open.indexOf(url), 1);
    }
  }

  private choose(sender: Sender | undefined): string {
    const urls = this.urls();
    const ofCall = sender && this.latestOf.get(sender);
    const before = (sender && this.latestOf.get(sender.order)) ?? this.latest;
    // The search begins at the replica of the same call, or else behind the replica of the order's last call. The first of the least busy replicas wins.
    const first = ofCall === undefined ? urls.indexOf(before ?? '') + 1 : Math.max(0, urls.indexOf(ofCall));
    const loadOf = (url: string): number => this.open.filter((each) => each === url).length;
    const inTurn = [...urls.slice(first), ...urls.slice(0, first)];
    return inTurn.reduce((idlest, url) => (loadOf(url) < loadOf(idlest) ? url : idlest));
  }
}
