/** Also for tests. */
export { freePort } from '../io/free-port.ts';
