/** Wrong: the trip has a register of its own, in which a flight's timer writes ABORT after the trip has promised. */
import { nested } from './nested-composite.ts';

export default nested('inner');
