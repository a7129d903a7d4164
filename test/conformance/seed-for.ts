import { IS_SEARCH, seedOr } from '../search.ts';

/** A seed for one of several right programs, so that together they meet many schedules. Only `.ci/search` varies it. */
export const seedFor = (name: string): string => (IS_SEARCH ? `${name} ${seedOr(0)}` : name);
