/** Spin finds in an exported model what our model checker finds. `CHECKS=search` runs every row. */
import { expect, test } from 'vitest';
import { promela } from '../../../extras/spin/promela.ts';
import { PLAIN_SEARCH } from '../../../sims/model-checker/search/options.ts';
import { explore } from '../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { KNOWN } from '../../../test/known.ts';
import { byLevel } from '../../../test/level.ts';
import { sampleOf } from '../../../test/search.ts';
import { assemblyOf, EXPORTED } from '../../../test/sims/model-checker/exports.ts';
import { spinOnExport } from '../../../test/sims/model-checker/models/spin.ts';

const rows = sampleOf(EXPORTED, 9, 2);

test.each(byLevel({ run: rows.slice(0, 1), full: rows }))(
  'the export of $draft with $bounds has the same states and verdict on $property',
  KNOWN,
  (row) => {
    const assembly = assemblyOf(row);
    const { ended, states, violated } = explore(new StateSpace(assembly), PLAIN_SEARCH);
    expect(ended).toBe('complete');
    expect(spinOnExport(promela(assembly, row.draft))).toEqual({ states, violated: violated.length > 0 });
  },
);
