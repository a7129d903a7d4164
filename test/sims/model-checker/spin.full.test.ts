/** Spin is the oracle of the model checker. `CHECKS=search` runs every row. */
import { expect, test } from 'vitest';
import { PLAIN_SEARCH } from '../../../sims/model-checker/search/options.ts';
import { explore } from '../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { sampleOf } from '../../search.ts';
import { m1 } from './models/m1.ts';
import { spinOn } from './models/spin.ts';

test.each(sampleOf([2, 3, 4], 3))('M1 with %i children has the same states and edges in Spin', (children) => {
  const { ended, states, changingEdges } = explore(new StateSpace(m1(children)), PLAIN_SEARCH);
  expect(ended).toBe('complete');
  expect(spinOn(children)).toMatchObject({ states, transitions: changingEdges });
});
