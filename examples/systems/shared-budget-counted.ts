/** Wrong: the delegator only counts acknowledgements, so a repeated one frees the share of another task. */
import { sharedBudget } from './shared-budget.ts';

export default sharedBudget(false);
