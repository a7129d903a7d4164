/** Wrong: the projection calls the saga compensated at the first refusal, while the payment still stands. */
import { choreography } from './choreography.ts';

export default choreography(1);
