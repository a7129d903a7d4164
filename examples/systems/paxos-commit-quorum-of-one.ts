/** Wrong: two quorums of one acceptor need not meet. */
import { paxosCommit } from './paxos-commit.ts';

export default paxosCommit(1);
