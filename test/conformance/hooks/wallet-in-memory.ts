/** The books of a model-written service, for tests that put a protocol of their own before them. */
import type { Ledger } from '../../../index.ts';

export interface WalletRequest {
  readonly verb: 'reserve' | 'post' | 'release' | 'state';
  readonly key: string;
  readonly act: { readonly account: string; readonly amount: number };
}

type State = 'none' | 'held' | 'paid' | 'released';

export class Wallet {
  /** If this is false, a release that finds no hold leaves nothing that stops a later reserve. */
  marksReleases = true;
  private readonly holds = new Map<string, WalletRequest['act'] & { state: State }>();

  readonly ledger: Ledger = {
    open: () => {},
    balance: ({ account }) => ({ held: this.sum(account, 'held'), paid: this.sum(account, 'paid') }),
  };

  /** Returns the state of the key afterwards. */
  carryOut({ verb, key, act }: WalletRequest): State {
    const hold = this.holds.get(key) ?? { ...act, state: 'none' };
    this.holds.set(key, hold);
    if (verb === 'reserve' && hold.state === 'none') hold.state = 'held';
    if (verb === 'post' && hold.state === 'held') hold.state = 'paid';
    const canRelease = hold.state === 'held' || (hold.state === 'none' && this.marksReleases);
    if (verb === 'release' && canRelease) hold.state = 'released';
    return hold.state;
  }

  private sum(account: unknown, state: State): number {
    const holds = [...this.holds.values()].filter((hold) => hold.account === account && hold.state === state);
    return holds.reduce((sum, { amount }) => sum + amount, 0);
  }
}
