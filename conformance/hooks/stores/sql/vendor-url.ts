/**
 * Adapts the URL of a vendor's own SQL server for the relay. `withPostgresDefaults` adds what a driver would take from PGHOST, PGPORT and PGSSLMODE, so that
 * the harness reaches the same server. `queryForDriver` returns the parameters that the driver must still get in the relay's URL.
 */

/** Each pattern finds the part of a URL for which the drivers of PostgreSQL otherwise take a variable. */
const POSTGRES_DEFAULTS = [
  { parameter: 'host', variable: 'PGHOST', inUrl: /^[^/]*\/\/([^/?]*@)?[^/?@:][^/?@]*([/?]|$)|[?&]host=/ },
  { parameter: 'port', variable: 'PGPORT', inUrl: /^[^/]*\/\/[^/?]*:\d+([/?]|$)|[?&]port=/ },
  { parameter: 'sslmode', variable: 'PGSSLMODE', inUrl: /[?&]ssl(mode)?=/ },
] as const;

const ABOUT_TLS = /^(ssl|channel_binding$)/i;

export function withPostgresDefaults(url: string, environment: NodeJS.ProcessEnv): string {
  const added = POSTGRES_DEFAULTS.flatMap(({ parameter, variable, inUrl }) => {
    const value = environment[variable];
    return value && !inUrl.test(url) ? `${parameter}=${encodeURIComponent(value)}` : [];
  });
  return added.length === 0 ? url : `${url}${url.includes('?') ? '&' : '?'}${added.join('&')}`;
}

/** Returns the query with its `?`, or an empty string. `unused` names the parameters that the relay has not taken. The relay speaks no TLS to the driver. */
export function queryForDriver(url: string, unused: readonly string[]): string {
  const pairs = /\?([^#]*)/.exec(url)?.[1]?.split('&') ?? [];
  const kept = pairs.flatMap((pair) => {
    const name = pair.replace(/=.*/, '');
    if (name === 'sslmode' && url.startsWith('postgres')) return 'sslmode=disable';
    return unused.includes(name) && !ABOUT_TLS.test(name) ? pair : [];
  });
  return kept.length === 0 ? '' : `?${kept.join('&')}`;
}
