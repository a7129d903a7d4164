/** Wrong: a write can land in the very millisecond in which another process has read its own name. */
import { fischer } from './fischer.ts';

export default fischer(3, 10, 20);
