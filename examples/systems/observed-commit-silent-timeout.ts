/** Wrong: the coordinator does not tell the client of a timeout. */
import { observedCommit } from './observed-commit.ts';

export default observedCommit('silent timeout');
