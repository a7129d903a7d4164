/**
 * Theorem 2 holds only under assumptions of fairness, and three switches of a draft change them. This file applies those switches
 * for the model checker's check of closure and for the prover.
 */
import type { Draft } from '../../../model/composite/draft.ts';
import type { Fairness } from '../../model-checker/liveness/fairness.ts';
import { ALL_FAIRNESS_ASSUMPTIONS } from '../../model-checker/liveness/fairness.ts';

/**
 * `asked` has the assumptions that the user has not dropped on the command line. A7 says that a coordinator runs until a child has promised or
 * the log has decided. Under `A6_scope=global`, every outage of the log ends, but a single child may still go without answers for ever
 * (`owesNoAnswer`). Under `mitigation_nocdl` there is no log, so the coordinator keeps the decision.
 */
export const fairnessOf = (
  { switches }: Pick<Draft, 'switches'>,
  asked: Fairness = ALL_FAIRNESS_ASSUMPTIONS,
): Fairness => ({
  ...asked,
  A7: asked.A7 && switches.A7 === 'on',
  ...(switches.A6_scope === 'global' && { owesNoAnswer: true }),
  ...(switches.profile === 'mitigation_nocdl' && { coordinatorKeepsDecision: true }),
});
