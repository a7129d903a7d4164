/**
 * Tracks the calls that a party's code makes through `host.invoke`, which its model has as invoked promises. Each stays open until the harness ends
 * it, or its signal aborts it.
 */

import { cloneInOurRealm } from '../../../../../conformance/io/realms.ts';
import type { PartyObject, PartyReaction } from '../objects.ts';

type Ending = Parameters<NonNullable<PartyObject['promise']>>[0];

interface Open {
  readonly name: string;
  readonly input: unknown;
  resolve(output: unknown): void;
  reject(error: unknown): void;
}

export class PartyPromises {
  private readonly open = new Map<string, Open>();
  /** The ids of the promises that were open at the last call of `changes`. */
  private reported = new Set<string>();
  private started = 0;

  invoke(name: string, input: unknown, signal: AbortSignal | undefined): Promise<unknown> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const id = `promise ${++this.started}`;
      this.open.set(id, { name, input: cloneInOurRealm(input), resolve, reject });
      signal?.addEventListener('abort', () => {
        this.open.delete(id);
        reject(signal.reason);
      });
    });
  }

  end({ id, outcome, output, error }: Ending): void {
    const promise = this.open.get(id);
    if (promise === undefined) throw new Error(`there is no open promise "${id}"`);
    this.open.delete(id);
    this.reported.delete(id);
    if (outcome === 'done') promise.resolve(output);
    else promise.reject(error);
  }

  /** Returns the promises that were started and given up since the last call. */
  changes(): NonNullable<PartyReaction['invokes']> {
    const before = this.reported;
    this.reported = new Set(this.open.keys());
    return {
      start: [...this.open].flatMap(([id, { name, input }]) => (before.has(id) ? [] : { id, name, input })),
      cancel: [...before].filter((id) => !this.open.has(id)),
    };
  }
}
