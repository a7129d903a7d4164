/**
 * What must be allowed to go wrong so that a property can be exercised. If it is not allowed, the property is reported
 * as not exercised and not required, with the option that would change this.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import type { Act } from '../../../composite/act.ts';
import type { CompositeBounds } from './bounds.ts';

interface Occasion {
  readonly option: string;
  readonly isThere: (bounds: CompositeBounds, act: Act, draft: Draft) => boolean;
}

const holds = ({ logOutages, unreachable, lostReplies }: CompositeBounds): boolean =>
  logOutages > 0 || unreachable || lostReplies === 'all';

/** Without a log there is only the coordinator's own journal, which no other party can ask. */
const hasLog = ({ rules }: Draft): boolean => rules.profile !== 'mitigation_nocdl';

const OCCASIONS: Partial<Readonly<Record<PropertyId, Occasion>>> = {
  A2: {
    option: '--allow coordinator-crash',
    isThere: ({ coordinatorCrashes }, _, draft) => hasLog(draft) || coordinatorCrashes > 0,
  },
  A3: {
    option: '--allow second-coordinator',
    isThere: ({ secondCoordinator }, _, draft) => hasLog(draft) || secondCoordinator,
  },
  LIN: {
    option: '--allow coordinator-crash',
    isThere: ({ coordinatorCrashes }, _, draft) => hasLog(draft) || coordinatorCrashes > 0,
  },
  I4: { option: '--allow log-outage', isThere: holds },
  HOLD: { option: '--allow log-outage', isThere: holds },
  REDRIVE: { option: '--allow coordinator-crash', isThere: ({ coordinatorCrashes }) => coordinatorCrashes > 0 },
  DURA: { option: '--allow child-crash', isThere: ({ childCrashes }) => childCrashes > 0 },
  BIND: { option: '--allow attack', isThere: ({ attacks }) => attacks > 0 },
  CUR: {
    option: '--allow revocation',
    isThere: ({ revocations }, act) => revocations > 0 || act.compositeHandle !== 'current',
  },
  CODES: {
    option: '--allow store-down or --allow attack',
    isThere: ({ storeDown, attacks, revocations }, { children }) =>
      storeDown || attacks > 0 || revocations > 0 || children.some(({ verification }) => verification !== 'ok'),
  },
  OPS: { option: '--allow operator', isThere: ({ operatorActs }) => operatorActs > 0 },
  FENCE: { option: '--allow stop', isThere: ({ stops }) => stops > 0 },
  COVER: { option: '--allow stop', isThere: ({ stops }) => stops > 0 },
};

/** Why a property cannot be exercised within these bounds; null if it can. */
export function missingBound(id: PropertyId, bounds: CompositeBounds, act: Act, draft: Draft): string | null {
  const occasion = OCCASIONS[id];
  return occasion === undefined || occasion.isThere(bounds, act, draft)
    ? null
    : `comes up only with ${occasion.option}`;
}
