/** The only values of an `env_file` or of `.env` that a draft needs, and so copies: those that say how its services reach each other. */
import { withoutTokens } from './secrets.ts';

/** Such as `db`, `db:5432` and `jdbc:postgresql://app:@db:5432/shop`, which has a token for its password. The path is one word at most. */
const ADDRESS = /^(?:[a-z\d+:]+:\/\/(?:[a-z_]*(?::)?@)?)?(?<host>[\w.-]+)(?::\d{1,5})?(?:\/(?:[a-z_]*|\d{1,2}))?$/;

/** `value` has tokens for its known secrets. `hosts` are the names of the services. */
export function isWiring(name: string, value: string, hosts: ReadonlySet<string>): boolean {
  const text = withoutTokens(value);
  const isPort = /PORT/i.test(name) && /^\d{1,5}$/.test(text);
  const isService = (address: string): boolean => hosts.has(ADDRESS.exec(address)?.groups?.host ?? '');
  return text === '' || isPort || text.split(',').every(isService);
}
