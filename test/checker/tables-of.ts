/** The tables of a draft, as a reader of the written file gets them. */
import type { Draft } from '../../model/composite/draft.ts';
import { tablesFileOf } from '../../model/composite/tables-file.ts';

export const tablesOf = (draft: Draft) =>
  JSON.parse(JSON.stringify(tablesFileOf(draft, { joinRule: { kind: 'ALL_REQUIRED' }, hasUnpreparedChild: false })));
