/** Wrong: the storage trusts that a client with a lease still has it. */
import { lease } from './lease.ts';

export default lease(false);
