/** Holds the fields of `part.ts` that a worker and the reader of drafts need. */

import type { Part } from '../../bin/part.ts';
import type { Family } from '../../model/family/family.ts';
import type { SagaDraft } from './model/draft.ts';
import * as draft from './model/draft.ts';
import * as system from './system/system.ts';
import * as verification from './system/verification.ts';

export const SAGA_MODELS: Part = {
  name: 'sagas',
  families: () => [draft.SAGA_FAMILY as Family],
  engines: () => [
    {
      kind: system.SAGA,
      received: (sent) => new system.SagaSystem(sent as SagaDraft),
      search: verification.SAGA_SEARCH,
    },
  ],
};
