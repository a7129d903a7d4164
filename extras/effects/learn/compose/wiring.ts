/**
 * Tells `variables.ts` whether a value of an `env_file` or of `.env` is a port, or the address of another service. The services are drafted with such values,
 * and `references.ts` then replaces them. Any other value becomes a token at once.
 */
import { withoutTokens } from './secrets.ts';

/** This matches `db`, `db:5432` and `jdbc:postgresql://app:@db:5432/shop`, whose password was a token and has been removed. The path is one word at most. */
const ADDRESS = /^(?:[a-z\d+:]+:\/\/(?:[a-z_]*(?::)?@)?)?(?<host>[\w.-]+)(?::\d{1,5})?(?:\/(?:[a-z_]*|\d{1,2}))?$/;

/** `value` has tokens for its known secrets. `hosts` are the names of the services. */
export function isPortOrServiceAddress(name: string, value: string, hosts: ReadonlySet<string>): boolean {
  const text = withoutTokens(value);
  const isPort = /PORT/i.test(name) && /^\d{1,5}$/.test(text);
  const isService = (address: string): boolean => hosts.has(ADDRESS.exec(address)?.groups?.host ?? '');
  return text === '' || isPort || text.split(',').every(isService);
}
