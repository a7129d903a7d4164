/** The whole wallet as an HTTP service, with the bug of WALLET_DESIGN inside, on the store of WALLET_BOOKS. It listens at PORT. */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { hooksOf, openBooks } from './hooks.mjs';

const { DATABASE_URL, WALLET_BOOKS = 'postgres', WALLET_DESIGN } = process.env;
const setting = { databaseUrl: DATABASE_URL };
const books = await openBooks(WALLET_BOOKS, WALLET_DESIGN, setting);
const routes = {
  ...(await hooksOf(WALLET_BOOKS, WALLET_DESIGN)(setting)),
  open: ({ account, funds }) => books.open(account, funds).then(() => null),
  deposit: ({ account, amount }) => books.deposit(account, amount).then(() => null),
  balance: ({ account }) => books.balance(account),
};

createServer(async (request, response) => {
  try {
    response.end(JSON.stringify(await routes[request.url.slice(1)](await json(request))));
  } catch {
    response.writeHead(500).end();
  }
}).listen(Number(process.env.PORT), '127.0.0.1');
