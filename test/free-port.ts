/** Also for tests. */
export { freePort } from '../conformance/process/targets/free-port.ts';
