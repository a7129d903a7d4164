/** Wrong: a node forgets its term in a crash, and votes in that term again. */
import { election } from './election.ts';

export default election([]);
