/** The books of the wallet's own service, in the memory of that service. */
const accounts = new Map();
const orders = new Map();

function stateOf(key) {
  const order = orders.get(key);
  return order?.expires > Date.now() ? order.state : 'new';
}

function change(key, { account, from, to, needs = -Infinity, ttl = Infinity, free, held, paid, newFree }) {
  const state = stateOf(key);
  const balance = accounts.get(account);
  if ((from ?? state) !== state || balance.free < needs) return state;
  orders.set(key, { state: to, expires: Date.now() + 1000 * ttl });
  accounts.set(account, { free: newFree ?? balance.free + free, held: balance.held + held, paid: balance.paid + paid });
  return to;
}

export const ROUTES = {
  'PUT accounts': (account, { funds }) => accounts.set(account, { free: funds, held: 0, paid: 0 }).get(account),
  'GET accounts': (account) => accounts.get(account),
  'GET orders': stateOf,
  'POST orders': change,
};
