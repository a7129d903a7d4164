// Another test fails with the errors of a driver, just when the suite expects such errors of the hooks.
import { describe, it } from 'vitest';
import { describeWallet } from './wallet.mjs';

const driverError = (message) => Object.assign(new Error(message), { code: 'ECONNRESET' });
let onCut;

it('leaves work behind', () => {
  new Promise((resolve) => {
    onCut = resolve;
  }).then(() => {
    process.nextTick(() => {
      throw driverError('thrown by the neighbour');
    });
    throw driverError('rejected by the neighbour');
  });
});
describeWallet({ describe, it }, () => onCut());
