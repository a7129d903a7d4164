/** What a draft assumes for Theorem 2. Every search for closure starts from this, and the prover's goal does too. */
import type { Draft } from '../../../model/composite/draft.ts';
import { FAIR } from '../../model-checker/liveness/closure.ts';
import type { Fairness } from '../../model-checker/liveness/fair-cycles.ts';

/** `asked`: what is left after the user has dropped assumptions of their own. */
export const fairnessOf = ({ switches }: Pick<Draft, 'switches'>, asked: Fairness = FAIR): Fairness => ({
  ...asked,
  A7: asked.A7 && switches.A7 === 'on',
  ...(switches.A6_scope === 'global' && { owesNoAnswer: true }),
});
