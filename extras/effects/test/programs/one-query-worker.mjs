// A worker that credits the wallet's queued events. Each of its polls is a whole transaction in one query.
import { connect } from './wallet-postgres.mjs';

const CREDIT = 'begin; insert into credits (wallet, amount) select wallet, 900 from queue; delete from queue; commit';

const { db } = await connect();
for (;;) {
  await db(CREDIT);
  await new Promise((resolve) => setTimeout(resolve, 20));
}
