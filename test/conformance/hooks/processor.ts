/** A model-written processor in memory, with its ledger. Each trait is a limit that may be meant, or a bug. */
import type { CreateHooks, Ledger } from '../../../index.ts';

const PAGE = 100;

export function processorWith(...traits: string[]) {
  const has = (trait: string) => traits.includes(trait);
  const funds = new Map<string, number>();
  const holds: { key: string; account: string; amount: number; state: 'held' | 'paid' | 'void' }[] = [];
  const holdsOf = (account: string) => holds.filter((hold) => hold.account === account);
  const find = (key: string) => holds.find((hold) => hold.key === key);

  function balanceOf(account: string, listed = holdsOf(account)) {
    const sum = (state: string) => listed.reduce((total, hold) => total + (hold.state === state ? hold.amount : 0), 0);
    return { free: (funds.get(account) ?? 0) - sum('held') - sum('paid'), held: sum('held'), paid: sum('paid') };
  }

  function searched(hook: string, account: string) {
    if (has(`${hook} reads the newest page`)) return holdsOf(account).slice(-PAGE);
    return has(`${hook} reads the oldest page`) ? holdsOf(account).slice(0, PAGE) : holds;
  }

  const createHooks: CreateHooks = () => ({
    reserve({ key, act }) {
      const [account, amount] = [String(act.account), Number(act.amount)];
      const isCovered = has('card') || balanceOf(account).free >= amount;
      const isAllowed = !has('50 orders a day') || holdsOf(account).length < 50;
      if (!find(key) && isCovered && isAllowed) holds.push({ key, account, amount, state: 'held' });
      return (find(key)?.state ?? 'void') === 'void' ? 'refused' : 'done';
    },
    post({ key, act }) {
      const ofAccount = holdsOf(String(act.account));
      if (has('post allows 50 orders a day') && ofAccount.length > 50) return 'refused';
      const hold = searched('post', String(act.account)).find((each) => each.key === key);
      if (hold?.state === 'held') hold.state = 'paid';
      return hold?.state === 'paid' ? 'done' : 'refused';
    },
    release({ key, act }) {
      const hold = find(key);
      if (hold === undefined) holds.push({ key, account: String(act.account), amount: 0, state: 'void' });
      else if (hold.state === 'held') hold.state = 'void';
      return 'done';
    },
    lookup: ({ key, act }) =>
      searched('lookup', String(act.account)).some((hold) => hold.key === key && hold.state === 'paid')
        ? 'done'
        : 'absent',
  });

  const ledger: Ledger = {
    open({ account, funds: amount }) {
      if (has('hall') && amount > 500) throw new Error(`no hall has ${amount} seats`);
      funds.set(account, amount);
    },
    balance({ account }) {
      if (has('ledger has a rate limit') && holdsOf(account).length > PAGE) throw new Error('too many requests');
      const { free, held, paid } = balanceOf(
        account,
        holdsOf(account).slice(0, has('ledger reads one page') ? PAGE : undefined),
      );
      return has('card') ? { held, paid } : { free, held, paid };
    },
  };
  return { createHooks, ledger, holds };
}
