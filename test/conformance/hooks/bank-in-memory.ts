/** A model-written bank with cash and bonus, a payee, and one set of books for each data folder. Each trait is a lawful design or a bug. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { CreateHooks, Ledger } from '../../../index.ts';

const [HOUR, DAY] = [3_600_000, 86_400_000];

interface Hold {
  state: 'held' | 'paid' | 'released' | 'expired' | 'refunded' | 'refund';
  account: string;
  amount: number;
  fromBonus: number;
  madeAt: number;
  endsAt: number;
  isSettled?: boolean;
  wasPosted?: boolean;
}

const newBooks = () => ({
  accounts: new Map<string, { cash: number; bonus: number }>(),
  /** The balances in yen, by account. Only a bank with a trait about currencies has any. */
  yen: new Map<string, number>(),
  holds: new Map<string, Hold>(),
  received: 0,
  reserves: 0,
});

export function bankWith(...traits: string[]) {
  const has = (trait: string) => traits.includes(trait);
  const byFolder = new Map<string, ReturnType<typeof newBooks>>();
  const booksIn = (dataDir: string) => byFolder.getOrInsertComputed(dataDir, newBooks);
  const sumOf = (dataDir: string, account: string, isWanted: (hold: Hold) => boolean) =>
    [...booksIn(dataDir).holds.values()].reduce(
      (sum, hold) => sum + (hold.account === account && isWanted(hold) ? hold.amount : 0),
      0,
    );
  const isPayment = ({ state }: Hold) => state === 'paid' || state === 'refunded';
  const hasYen = traits.some((trait) => trait.includes('currenc'));
  const settlesLate = traits.some((trait) => trait.includes('settle'));

  const createHooks: CreateHooks = ({ dataDir }) => {
    const books = booksIn(dataDir);
    const { holds } = books;
    const walletOf = (account: string) => books.accounts.getOrInsert(account, { cash: 0, bonus: 0 });
    const spentToday = (account: string) =>
      sumOf(
        dataDir,
        account,
        (hold) => (hold.state === 'held' || hold.state === 'paid') && hold.madeAt > Date.now() - DAY,
      );
    function giveBack(hold: Hold, state: Hold['state'], toBonus = hold.fromBonus) {
      const wallet = walletOf(hold.account);
      wallet.bonus += toBonus;
      wallet.cash += hold.amount - toBonus;
      const yen = books.yen.get(hold.account);
      if (yen !== undefined && has(`${state === 'expired' ? 'the sweep' : 'a release'} credits every currency`))
        books.yen.set(hold.account, yen + hold.amount);
      hold.state = state;
    }
    function everyHour() {
      let swept = 0;
      for (const [key, hold] of holds) {
        if (hold.state === 'held' && hold.endsAt < Date.now()) {
          if (has('the sweep credits one page') && ++swept > 100) hold.state = 'expired';
          else giveBack(hold, 'expired');
        }
        const isOld = hold.state !== 'held' && hold.madeAt < Date.now() - 20 * DAY && hold.endsAt < Date.now();
        if (has('deletes old records') && isOld) holds.delete(key);
        if (has('a clean-up gives old payments back') && isOld && hold.state === 'paid') giveBack(hold, 'expired');
      }
    }
    function everyNight() {
      let settled = 0;
      for (const hold of holds.values()) {
        if (hold.isSettled || (!isPayment(hold) && hold.state !== 'refund')) continue;
        if (has('settles a hundred payments each night') && ++settled > 100) return;
        hold.isSettled = true;
        if (has('the settlement skips large payments') && hold.amount > 100_000) continue;
        books.received +=
          hold.state === 'refund' ? -hold.amount : hold.amount - Number(has('the settlement skips a cent'));
      }
    }
    const timers = [setInterval(everyHour, HOUR), ...(settlesLate ? [setInterval(everyNight, DAY)] : [])];
    /** The connection that was given back last is taken first. With the bug, a read leaves its snapshot on its connection, and only a write ends that. */
    const pool: { snapshot?: Set<string> | undefined }[] = [];
    const paidKeys = () =>
      new Set([...holds].flatMap(([key, hold]) => (isPayment(hold) || hold.state === 'refund' ? key : [])));
    const write = () => Object.assign(pool.at(-1) ?? {}, { snapshot: undefined });
    return {
      reserve({ key, act, seconds }) {
        write();
        const [account, amount] = [String(act.account), Number(act.amount)];
        const known = holds.get(key);
        if (known !== undefined) return known.state === 'held' || isPayment(known) ? 'done' : 'refused';
        const hasExpiredHold = sumOf(dataDir, account, ({ state }) => state === 'expired') > 0;
        if (has('reserve throws beside an expired hold') && hasExpiredHold) throw new Error('no such column');
        const wallet = walletOf(account);
        const isOverLimit =
          (has('a daily limit') || has('post counts its hold twice')) && spentToday(account) + amount > 600_000;
        const isTooSmall = has('a least amount') && amount < 50;
        const isRefusedByChance = has('refuses a round amount once') && amount % 500 === 0 && books.reserves++ === 0;
        const ofOtherCurrency = has('the funds of all currencies count') ? (books.yen.get(account) ?? 0) : 0;
        if (act.currency !== 'EUR' || wallet.cash + wallet.bonus + ofOtherCurrency < amount) return 'refused';
        if (isOverLimit || isTooSmall || isRefusedByChance) return 'refused';
        const fromBonus = Math.min(wallet.bonus, amount);
        wallet.bonus -= fromBonus;
        wallet.cash -= amount - fromBonus;
        holds.set(key, {
          state: 'held',
          account,
          amount,
          fromBonus,
          madeAt: Date.now(),
          endsAt: Date.now() + seconds * 1000,
        });
        return 'done';
      },
      post({ key }) {
        write();
        const hold = holds.get(key);
        if (hold?.state === 'refunded' && has('a late post pays a refunded order'))
          walletOf(hold.account).cash -= hold.amount;
        if (hold !== undefined) hold.wasPosted = true;
        if (hold?.state !== 'held') return hold !== undefined && isPayment(hold) ? 'done' : 'refused';
        if (has('post counts its hold twice') && spentToday(hold.account) + hold.amount > 600_000) return 'refused';
        hold.state = 'paid';
        const fee = hold.amount * 0.03;
        const rounded = Math.round(fee) + Math.round(hold.amount - fee + (hold.amount > 100_000 ? 1 : 0));
        if (!settlesLate) books.received += has('the payee gains a cent of large payments') ? rounded : hold.amount;
        return 'done';
      },
      release({ key }) {
        write();
        const hold = holds.getOrInsert(key, {
          state: 'released',
          account: '',
          amount: 0,
          fromBonus: 0,
          madeAt: Date.now(),
          endsAt: 0,
        });
        if (has('release asserts that no post has come') && hold.wasPosted) throw new Error('the kit never does that');
        if (hold.state === 'held')
          giveBack(hold, 'released', has('a release turns bonus into cash') ? 0 : hold.fromBonus);
        return 'done';
      },
      reverse({ key, parentKey = '' }) {
        write();
        const payment = holds.get(parentKey);
        if (holds.has(key)) return 'done';
        if (payment?.state !== 'paid') return 'refused';
        if (has('refunds only for a day') && payment.madeAt < Date.now() - DAY) return 'refused';
        holds.set(key, { ...payment, state: 'refund', isSettled: false });
        giveBack(payment, 'refunded');
        if (!settlesLate && !has('a refund is not taken from the payee')) books.received -= payment.amount;
        return 'done';
      },
      async lookup({ key }) {
        const connection = pool.pop() ?? {};
        await nextTurn();
        if (!has('a pooled connection keeps its snapshot')) connection.snapshot = undefined;
        connection.snapshot ??= paidKeys();
        pool.push(connection);
        return connection.snapshot.has(key) ? 'done' : 'absent';
      },
      close: () => timers.forEach(clearInterval),
    };
  };

  const deposit: NonNullable<Ledger['deposit']> = ({ dataDir, account, amount }) => {
    const wallet = booksIn(dataDir).accounts.getOrInsert(account, { cash: 0, bonus: 0 });
    wallet.bonus += Math.floor(amount / 2);
    wallet.cash += Math.ceil(amount / 2);
  };
  const ledger: Ledger = {
    open({ funds, ...rest }) {
      if (rest.currency === 'EUR') return deposit({ ...rest, amount: funds });
      if (!hasYen || has('one currency for each account')) throw new Error('the account exists');
      booksIn(rest.dataDir).yen.set(rest.account, funds);
    },
    deposit,
    balance({ dataDir, account, currency }) {
      if (hasYen && currency !== 'EUR') return { free: booksIn(dataDir).yen.get(account) ?? 0 };
      const { cash = 0, bonus = 0 } = booksIn(dataDir).accounts.get(account) ?? {};
      const [held, paid] = [
        sumOf(dataDir, account, ({ state }) => state === 'held'),
        sumOf(dataDir, account, isPayment),
      ];
      return { free: cash + bonus, held, paid, parts: { cash, bonus } };
    },
    received: ({ dataDir }) => booksIn(dataDir).received,
  };
  return { createHooks, ledger };
}
