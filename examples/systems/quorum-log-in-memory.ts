/** Wrong: an acceptor forgets its value in a crash, and then takes the other one. */
import { quorumLog } from './quorum-log.ts';

export default quorumLog([]);
