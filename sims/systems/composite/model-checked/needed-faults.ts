/**
 * Some properties are about a fault, such as what a child does after a crash. If the bounds of a search exclude that fault,
 * the property cannot be exercised, and must not make the search inconclusive. This table says which fault each one needs.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import type { Act } from '../../../composite/act.ts';
import type { CompositeBounds } from './bounds.ts';

interface Need {
  /** The option of `finality verify` that would allow the fault. */
  readonly option: string;
  readonly isMet: (bounds: CompositeBounds, act: Act, draft: Draft) => boolean;
}

/** A child gets into the state HOLD only if it can fail to read the log. */
const mayMissTheLog = ({ logOutages, unreachable, lostReplies }: CompositeBounds): boolean =>
  logOutages > 0 || unreachable || lostReplies === 'all';

/** Without a log there is only the coordinator's own journal, which no other party can ask. */
const hasLog = ({ rules }: Draft): boolean => rules.profile !== 'mitigation_nocdl';

/** The keys are ids of properties, which `finality explain ID` describes. Without a log, A2, A3 and LIN are about the coordinator's journal. */
const NEEDS: Partial<Readonly<Record<PropertyId, Need>>> = {
  A2: {
    option: '--allow coordinator-crash',
    isMet: ({ coordinatorCrashes }, _, draft) => hasLog(draft) || coordinatorCrashes > 0,
  },
  A3: {
    option: '--allow second-coordinator',
    isMet: ({ secondCoordinator }, _, draft) => hasLog(draft) || secondCoordinator,
  },
  LIN: {
    option: '--allow coordinator-crash',
    isMet: ({ coordinatorCrashes }, _, draft) => hasLog(draft) || coordinatorCrashes > 0,
  },
  I4: { option: '--allow log-outage', isMet: mayMissTheLog },
  HOLD: { option: '--allow log-outage', isMet: mayMissTheLog },
  REDRIVE: { option: '--allow coordinator-crash', isMet: ({ coordinatorCrashes }) => coordinatorCrashes > 0 },
  DURA: { option: '--allow child-crash', isMet: ({ childCrashes }) => childCrashes > 0 },
  BIND: { option: '--allow attack', isMet: ({ attacks }) => attacks > 0 },
  CUR: {
    option: '--allow revocation',
    isMet: ({ revocations }, act) => revocations > 0 || act.compositeHandle !== 'current',
  },
  CODES: {
    option: '--allow store-down or --allow attack',
    isMet: ({ storeDown, attacks, revocations }, { children }) =>
      storeDown || attacks > 0 || revocations > 0 || children.some(({ verification }) => verification !== 'ok'),
  },
  OPS: { option: '--allow operator', isMet: ({ operatorActs }) => operatorActs > 0 },
  FENCE: { option: '--allow stop', isMet: ({ stops }) => stops > 0 },
  COVER: { option: '--allow stop', isMet: ({ stops }) => stops > 0 },
};

/** Says why a property cannot be exercised within these bounds, or returns null if it can. */
export function whyBoundsCannotExercise(
  id: PropertyId,
  bounds: CompositeBounds,
  act: Act,
  draft: Draft,
): string | null {
  const need = NEEDS[id];
  return need === undefined || need.isMet(bounds, act, draft) ? null : `comes up only with ${need.option}`;
}
