/**
 * Keeps the calls within a test away from an HTTP proxy that the environment names (`HTTP_PROXY` and its like). Such a proxy is on another machine, where the
 * test's loopback addresses lead nowhere, or to something else. So loopback is added to `NO_PROXY`.
 */
import * as http from 'node:http';
import { fieldsOf } from './fields.ts';

const LOOPBACK = ['localhost', '127.0.0.1', '::1'];
const PROXY_VARIABLE = /^(https?|all)_proxy$/i;

/** Some clients read only the variable in lower case, and others only the one in upper case. Most know `*` only if it stands alone. */
function exceptionsFor(environment: NodeJS.ProcessEnv): Readonly<Record<string, string>> {
  const withLoopback = (list = ''): string =>
    list.trim() === '*' ? list : [...new Set([...list.split(/[\s,]+/).filter(Boolean), ...LOOPBACK])].join();
  const { no_proxy, NO_PROXY } = environment;
  return { no_proxy: withLoopback(no_proxy || NO_PROXY), NO_PROXY: withLoopback(NO_PROXY || no_proxy) };
}

/** From now on, this process and the programs that it starts call loopback directly. Without a proxy, nothing changes. */
export function exemptLoopbackFromProxies(): void {
  if (!Object.keys(process.env).some((name) => PROXY_VARIABLE.test(name) && process.env[name])) return;
  const exceptions = exceptionsFor(process.env);
  if (Object.entries(exceptions).every(([name, list]) => process.env[name] === list)) return;
  Object.assign(process.env, exceptions);
  /** Under NODE_USE_ENV_PROXY, Node has read the variables at its start. */
  if (fieldsOf(fieldsOf(http.globalAgent).options).proxyEnv !== undefined) http.setGlobalProxyFromEnv();
}
