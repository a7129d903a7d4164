import { booksIn, type Charge, change } from '@workspace/books';
import { describeConformance, type Ledger } from 'composite-finality';
import { hooksSchedules, runSchedule } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { createHooks } from './hooks';

const ledger: Ledger = {
  open: ({ dataDir, account, funds }) => change(dataDir, ({ free }) => Object.assign(free, { [account]: funds })),
  balance: ({ dataDir, account }) => ({ free: booksIn(dataDir).free[account] }),
  act: ({ account, amount }): Charge => ({ card: account, cents: amount }),
};

const cases = ['hooks-restarts', 'hooks-time'];
const options = { describe, it, ledger, cases, store: true, sources: ['src'] };
describeConformance('hooks', createHooks, options);
describeConformance('hooks', 'hooks:module:src/hooks.ts', { ...options, name: 'module', powerLoss: false });

it('fast-check draws schedules', { timeout: 300_000 }, async () => {
  const property = fc.property(hooksSchedules(), (drawn) => runSchedule('hooks', createHooks, drawn, { ledger }));
  await fc.assert(property, { seed: 1, numRuns: 3 });
});
