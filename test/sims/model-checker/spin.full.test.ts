/** Spin is the oracle of the model checker. `CHECKS=search` runs every row. */
import { expect, test } from 'vitest';
import { BOUNDLESS } from '../../../sims/model-checker/explored.ts';
import { Rows } from '../../../sims/model-checker/rows.ts';
import { explore } from '../../../sims/model-checker/search.ts';
import { sampleOf } from '../../search.ts';
import { m1 } from './models/m1.ts';
import { spinOn } from './models/spin.ts';

test.each(sampleOf([2, 3, 4], 3))('M1 with %i children has the same states and edges in Spin', (children) => {
  const { ended, states, changingEdges } = explore(new Rows(m1(children)), BOUNDLESS);
  expect(ended).toBe('complete');
  expect(spinOn(children)).toMatchObject({ states, transitions: changingEdges });
});
