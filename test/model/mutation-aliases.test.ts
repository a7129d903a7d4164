import { expect, test } from 'vitest';
import { parseDraft } from '../../model/composite/draft.ts';
import { MUTATIONS } from '../../model/composite/mutations.ts';
import { aliasOf } from '../../model/mutation-aliases.ts';

test.each(MUTATIONS.filter((each) => 'atMost' in each))(
  '$id of the main job has an alias, and its draft keeps the id',
  ({ id }) => {
    expect(parseDraft(`reference+${aliasOf(id)}`)).toMatchObject({ value: { name: `reference+${id}` } });
  },
);

test.each(['release-on-timout', 'free-budget-on-timeout', 'constructor'])('%s is no bug of a composite', (name) => {
  expect(parseDraft(`reference+${name}`).ok).toBe(false);
});
