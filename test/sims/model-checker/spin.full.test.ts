/** Spin is the oracle of the explorer. `CHECKS=search` runs every row. */
import { expect, test } from 'vitest';
import { BOUNDLESS } from '../../../sims/model-checker/explored.ts';
import { promela } from '../../../sims/model-checker/export/promela.ts';
import { Rows } from '../../../sims/model-checker/rows.ts';
import { explore } from '../../../sims/model-checker/search.ts';
import { sampleOf } from '../../search.ts';
import { assemblyOf, EXPORTED } from './exports.ts';
import { m1 } from './models/m1.ts';
import { spinOn, spinOnExport } from './models/spin.ts';

test.each(sampleOf([2, 3, 4], 3))('M1 with %i children has the same states and edges in Spin', (children) => {
  const { ended, states, changingEdges } = explore(new Rows(m1(children)), BOUNDLESS);
  expect(ended).toBe('complete');
  expect(spinOn(children)).toMatchObject({ states, transitions: changingEdges });
});

test.each(sampleOf(EXPORTED, 9, 2))(
  'the export of $draft with $bounds has the same states and verdict on $property',
  (row) => {
    const assembly = assemblyOf(row);
    const { ended, states, violated } = explore(new Rows(assembly), BOUNDLESS);
    expect(ended).toBe('complete');
    expect(spinOnExport(promela(assembly, row.draft))).toEqual({ states, violated: violated.length > 0 });
  },
);
