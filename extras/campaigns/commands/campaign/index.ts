/** What `finality campaign` loads once it is asked for. The queue itself is in `extras/campaigns/library/`. */
export { collect } from './collect.ts';
export { enqueue } from './enqueue.ts';
export { remove, status } from './status.ts';
export { work } from './work.ts';
