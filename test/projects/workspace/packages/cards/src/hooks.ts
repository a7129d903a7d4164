import { booksIn, type Charge, change } from '@workspace/books';
import type { CreateHooks } from 'composite-finality';

export const createHooks: CreateHooks<Charge> = ({ dataDir }) => ({
  reserve: ({ key, act }) =>
    change(dataDir, ({ free, charges }) => {
      if (key in charges) return charges[key].state === 'released' ? 'refused' : 'done';
      if (!(act.cents > 0 && act.cents <= free[act.card])) return 'refused';
      free[act.card] -= act.cents;
      charges[key] = { state: 'held', charge: act };
      return 'done';
    }),
  post: ({ key }) =>
    change(dataDir, ({ charges }) => {
      if (charges[key]?.state === 'held') charges[key].state = 'posted';
      return charges[key]?.state === 'posted' ? 'done' : 'refused';
    }),
  release: ({ key }) =>
    change(dataDir, ({ free, charges }) => {
      const charge = charges[key]?.charge;
      if (charge) free[charge.card] += charge.cents;
      charges[key] = { state: 'released' };
      return 'done';
    }),
  lookup: ({ key }) => (booksIn(dataDir).charges[key]?.state === 'posted' ? 'done' : 'absent'),
});
