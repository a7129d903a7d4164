/** Which family a draft belongs to. */

import { SAGA_FAMILY } from '../../extras/sagas/model/draft.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import type { Family } from '../../model/family/family.ts';

/** Undefined for any name but that of a draft of the gate or of sagas. */
export const familyOf = (name: unknown): Family | undefined =>
  ([GATE_FAMILY, SAGA_FAMILY] as readonly Family[]).find(
    ({ prefix }) => typeof name === 'string' && name.startsWith(prefix),
  );
