// Starts a worker's entry without a build: inside a worker thread tsx must be registered by its API, as `--import tsx` only
// does so for the main thread. Not part of the package; there the worker is plain JavaScript.
import { workerData } from 'piscina';
import { register } from 'tsx/esm/api';

register();
const { default: work } = await import(workerData.entryInSources);
export default work;
