/** The books behind `../server.mjs` as a processor of cards, which has holds and payments, and no funds. */
import { connect as connectToService } from './service.mjs';

export function connect(setting) {
  const books = connectToService(setting);
  return {
    ...books,
    open: (account) => books.open(account, 0),
    balance: (account) => books.balance(account).then(({ held, paid }) => ({ held, paid })),
    change: (change) => books.change({ ...change, needs: undefined }),
  };
}
