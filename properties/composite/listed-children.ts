/** Counts the kinds of children that a composite lists when it is issued. Optional children are in no count. */
import type { ObservationOf } from '../../model/observation.ts';

type Issued = ObservationOf<'composite.issued'>;

export const countRequired = ({ children }: Issued): number => children.filter(({ required }) => required).length;

/** Counts the required children that cannot prepare. They promise nothing, and post after all others. */
export const countPostOnly = ({ children }: Issued): number =>
  children.filter(({ required, unprepared }) => required && unprepared === true).length;

/** Counts the required children that prepare, and so have a vote. */
export const countVoters = (issued: Issued): number => countRequired(issued) - countPostOnly(issued);
