import { type CompositeDocument, joinRuleOf } from '../../model/composite/composite-document.ts';
import type { Switches } from '../../model/composite/switches.ts';
import { isStrict, type LintMistake, type LintRule } from './finding.ts';

/**
 * The kinds of effect for which the Internet-Draft forbids QUORUM and BEST_EFFORT by name (CEF-JOIN-06). RF is a radio
 * transmission. They get a sharper message here.
 */
const HIGH_CONSEQUENCE: readonly string[] = ['FINANCIAL', 'PHYSICAL', 'RF', 'CLINICAL', 'MODEL_RELEASE'];

/**
 * The strict profile claims to prevent partial outcomes, so its join rule, which says how many children must post, must be ALL_REQUIRED. QUORUM and BEST_EFFORT
 * let some children take effect without the others, and are refused for every kind of effect (AMB-11).
 */
export const strictJoinRule: LintRule = {
  id: 'strict-join-rule',
  level: 'MUST',
  clauses: ['CEF-JOIN-06', 'CEF-JOIN-14', 'CEF-PRF-01', 'CEF-PRF-02', 'CEF-PRF-05', 'AMB-11'],
  check: (document, switches) => (isStrict(document) ? mistakesOf(document, switches) : []),
};

function mistakesOf(document: CompositeDocument, switches: Switches): readonly LintMistake[] {
  const pointer = '/join_rule';
  switch (joinRuleOf(document).kind) {
    case 'ALL_REQUIRED':
      return [];
    /**
     * The Internet-Draft is ambiguous here. One value of the switch `ato_claim` allows this join rule, and limits the claim to the required
     * children.
     */
    case 'ALL_THEN_OPTIONAL':
      if (switches.ato_claim === 'required_set') return [];
      return [
        {
          pointer,
          clauses: ['CEF-PRF-01', 'CEF-PRF-05', 'CEF-JOIN-03', 'AMB-10'],
          message: 'ef-composite-strict admits ALL_REQUIRED only; ALL_THEN_OPTIONAL leaves children outside its claim.',
          remedy:
            'Use ALL_REQUIRED and issue optional children as acts of their own, or claim ef-composite-mitigation.',
        },
      ];
    case 'QUORUM':
    case 'BEST_EFFORT':
      return [quorumMistake(document, pointer)];
  }
}

function quorumMistake(document: CompositeDocument, pointer: string): LintMistake {
  const highConsequence = document.children.filter((child) => HIGH_CONSEQUENCE.includes(child.sink.consequence_class));
  const remedy = 'Use ALL_REQUIRED, or claim ef-composite-mitigation.';
  if (highConsequence.length === 0) {
    return {
      pointer,
      clauses: ['CEF-PRF-01', 'CEF-PRF-02', 'CEF-PRF-05', 'AMB-11'],
      message: `ef-composite-strict admits ALL_REQUIRED only; ${document.join_rule} lets some happen without others.`,
      remedy,
    };
  }
  const names = highConsequence.map((child) => `"${child.child_id}" (${child.sink.consequence_class})`).join(', ');
  return {
    pointer,
    message: `Safety defect: ${document.join_rule} under a prevention claim joins children of high class: ${names}.`,
    remedy,
  };
}
