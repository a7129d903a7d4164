/**
 * Which properties are required of a draft: those whose assumptions it fulfils. The assumptions of Theorem 2 and A4 are
 * checked per run. The draft's switches decide, not its mutation, because M-28 must not excuse itself.
 */
import type { Draft } from '../../../model/composite/draft.ts';
import { leastOf, parseJoinRule } from '../../../model/composite/join-rule.ts';
import { assumptionsUnder, claimOf } from '../../../properties/claims.ts';
import type { AssumptionId, Property } from '../../../properties/property.ts';
import type { Act } from '../../composite/act.ts';

export const isRequired = (property: Property, draft: Judged): boolean =>
  assumptionsUnder(property, draft).every((each) => each !== 'not claimed' && isMade(each, draft.switches));

type Judged = Pick<Draft, 'switches' | 'written'>;

/** Whether a draft states its claims and this property judges none of them. The property is then not judged. */
export const isLeftOut = (property: Property, draft: Judged): boolean =>
  assumptionsUnder(property, draft).includes('not claimed');

/** Why a property is not required of a draft. */
export function whyNotClaimed(property: Property, draft: Judged): string {
  if (isLeftOut(property, draft)) return `not claimed: this draft does not claim ${claimOf(property.id)}`;
  const lacking = assumptionsUnder(property, draft).filter(
    (each) => each !== 'not claimed' && !isMade(each, draft.switches),
  );
  return `not claimed by this draft: it needs the assumption ${lacking.map((each) => `"${each}"`).join(' and ')}`;
}

/** Whether an act is large enough to exercise a property. */
export function canComeUp({ occasion }: Property, act: Act): boolean {
  const ofR = act.children.filter(({ required }) => required);
  if (occasion === undefined) return true;
  switch (occasion) {
    case 'two promises':
      return ofR.filter(({ noPrepare }) => noPrepare !== true).length > 1;
    /** If one effect is enough, there is no split to contain. */
    case 'two effects':
      return leastOf(parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' }, ofR.length) > 1;
  }
}

function isMade(assumption: AssumptionId, switches: Draft['switches']): boolean {
  switch (assumption) {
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
    case 'ehc_check is in_cas':
      return switches.ehc_check === 'in_cas';
    /** The engine determines them for each run, and the monitors ask the engine. */
    case 'A4':
    case 'A5':
    case 'A6':
    case 'A7':
      return true;
  }
}
