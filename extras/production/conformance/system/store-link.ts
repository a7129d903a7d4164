/**
 * A TCP proxy between one process and one store, which can have the store killed at a request. It knows no protocol: if a chunk of bytes contains one of the
 * texts in `calls`, such as "COMMIT", it asks `at` whether the schedule has a kill there.
 */
import type { Socket } from 'node:net';
import { type ChunkForwarder, TcpProxy } from '../tcp-proxy.ts';
import type { Member } from './member.ts';

/** When the store is killed: before it gets the request, while it works on it, or when its reply begins. */
export interface StoreKill {
  readonly when: 'before' | 'during' | 'after';
  kill(): void;
}

const addressOf = ({ port }: Member) => ({ host: '127.0.0.1', port });

export class StoreLink extends TcpProxy {
  private readonly store: Member;
  private readonly calls: readonly string[];
  private readonly at: (call: string) => StoreKill | undefined;

  constructor(store: Member, calls: readonly string[], at: StoreLink['at']) {
    super(addressOf(store));
    this.store = store;
    this.calls = calls;
    this.at = at;
  }

  /** The store has another port after each start. */
  protected override join(client: Socket): void {
    this.primary = addressOf(this.store);
    if (this.store.state === 'up') super.join(client);
    else client.destroy();
  }

  protected override relay(client: Socket): ChunkForwarder {
    let awaited: StoreKill | undefined;
    const killStore = ({ kill }: StoreKill): void => {
      kill();
      client.destroy();
    };
    return (bytes, into) => {
      if (into === client) return void (awaited === undefined ? client.write(bytes) : killStore(awaited));
      const call = this.calls.find((text) => bytes.includes(text));
      const due = call === undefined ? undefined : this.at(call);
      if (due?.when !== 'before') into.write(bytes);
      if (due?.when === 'after') awaited = due;
      else if (due !== undefined) killStore(due);
    };
  }
}
