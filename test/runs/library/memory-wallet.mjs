/** Hooks in memory, with their ledger. With the bug `no-mark`, a release that finds no reservation leaves no mark. */
export function memoryWallet(bug) {
  const [funds, holds] = [new Map(), new Map()];
  const sum = (account, state) =>
    [...holds.values()].reduce(
      (total, hold) => total + (hold.account === account && hold.state === state ? hold.amount : 0),
      0,
    );
  const ledger = {
    open: ({ account, funds: amount }) => void funds.set(account, amount),
    balance({ account }) {
      const [held, paid] = [sum(account, 'held'), sum(account, 'paid')];
      return { free: funds.get(account) - held - paid, held, paid };
    },
  };
  const createHooks = () => ({
    reserve({ key, act }) {
      if (act.currency !== 'EUR') return 'refused';
      const isCovered = !funds.has(act.account) || ledger.balance(act).free >= act.amount;
      if (!holds.has(key)) holds.set(key, { ...act, state: isCovered ? 'held' : 'void' });
      return holds.get(key).state === 'void' ? 'refused' : 'done';
    },
    post({ key }) {
      const hold = holds.get(key);
      if (hold?.state === 'held') hold.state = 'paid';
      return hold?.state === 'paid' ? 'done' : 'refused';
    },
    release({ key }) {
      const leavesMark = holds.has(key) ? holds.get(key).state !== 'paid' : bug !== 'no-mark';
      if (leavesMark) holds.set(key, { state: 'void' });
      return 'done';
    },
    lookup: ({ key }) => (holds.get(key)?.state === 'paid' ? 'done' : 'absent'),
  });
  return { createHooks, ledger };
}
