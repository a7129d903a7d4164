/**
 * A property is required of a draft if the draft's switches meet the property's assumptions. Only a required property can fail
 * a check. The mutation of a draft plays no part in this, because a mutation such as M-28 must not excuse itself.
 */
import type { Draft } from '../../../model/composite/draft.ts';
import { minPostsOf, parseJoinRule } from '../../../model/composite/join-rule.ts';
import { assumptionsUnder, claimOf } from '../../../properties/claims.ts';
import type { AssumptionId, Property } from '../../../properties/property.ts';
import type { Act } from '../../composite/act.ts';

/** `assumptionsUnder` lists the assumptions that a property needs. The list has `not claimed` if a draft file does not claim the property. */
export const isRequired = (property: Property, draft: ClaimingDraft): boolean =>
  assumptionsUnder(property, draft).every((each) => each !== 'not claimed' && isAssumptionMet(each, draft.switches));

/** The parts of a draft that decide what it claims. */
type ClaimingDraft = Pick<Draft, 'switches' | 'written'>;

/** A draft file may list its claims. A property that checks none of them is left out, and gets no verdict. */
export const isLeftOut = (property: Property, draft: ClaimingDraft): boolean =>
  assumptionsUnder(property, draft).includes('not claimed');

/** The result of `whyNotClaimed` begins with this text if the draft's switches drop an assumption of the property. */
export const LACKS_ASSUMPTION = 'not claimed by this draft: it needs the assumption';

/** Says why a property is not required of a draft. */
export function whyNotClaimed(property: Property, draft: ClaimingDraft): string {
  if (isLeftOut(property, draft)) return `not claimed: this draft does not claim ${claimOf(property.id)}`;
  const lacking = assumptionsUnder(property, draft).filter(
    (each) => each !== 'not claimed' && !isAssumptionMet(each, draft.switches),
  );
  return `${LACKS_ASSUMPTION} ${lacking.map((each) => `"${each}"`).join(' and ')}`;
}

/** Whether an act is large enough to exercise a property. Its `occasion` may need two children that promise or post. */
export function canComeUp({ occasion }: Property, act: Act): boolean {
  const requiredChildren = act.children.filter(({ required }) => required);
  if (occasion === undefined) return true;
  switch (occasion) {
    case 'two promises':
      return requiredChildren.filter(({ noPrepare }) => noPrepare !== true).length > 1;
    // The join rule says how many children must post. If one is enough, there is no split to contain.
    case 'two effects':
      return minPostsOf(parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' }, requiredChildren.length) > 1;
  }
}

function isAssumptionMet(assumption: AssumptionId, switches: Draft['switches']): boolean {
  switch (assumption) {
    // The profile `mitigation_nocdl` is mitigation without a decision log. With `relay`, a child obeys the coordinator's message without evidence from the log.
    case 'decision_trust is not relay':
      return switches.decision_trust !== 'relay';
    case 'decision_trust is not relay, unless no log decides':
      return switches.decision_trust !== 'relay' || switches.profile === 'mitigation_nocdl';
    case 'honest coordinator':
      return switches.coordinator === 'honest';
    case 'prevention is claimed':
      return switches.profile === 'strict';
    case 'a log decides':
      return switches.profile !== 'mitigation_nocdl';
    // With `in_cas`, the log checks the composite's handle as a part of the write of COMMIT.
    case 'ehc_check is in_cas':
      return switches.ehc_check === 'in_cas';
    // These assumptions (no legal stop, parties recover, the log answers, a coordinator runs) depend on the faults of a run and not on the
    // draft, so the monitors check them for each run.
    case 'A4':
    case 'A5':
    case 'A6':
    case 'A7':
      return true;
  }
}
