/** Also for tests. */
export { freePort } from '../conformance/io/free-port.ts';
