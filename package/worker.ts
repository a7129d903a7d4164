/** The entry of a worker thread. */
import './model-parts.ts';

export { default } from '../runs/workers/worker.ts';
