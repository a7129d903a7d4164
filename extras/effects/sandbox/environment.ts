/**
 * Builds the environment variables of the program under test. The program inherits only harmless variables and those that the file lists under
 * `passEnv`. The rest leads its calls to the harness: proxy settings, the mocks' URLs, the harness's certificate authority, and the preloads of
 * `scripts.ts`. In the result, later entries override earlier ones, so their order matters.
 */

import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { HARMLESS_VARIABLES, inheritedVariables } from '../../../conformance/io/launch/inherited.ts';
import { shellWord } from '../../../conformance/io/launch/shell.ts';
import { TRUST_STORE_PASSWORD } from './certificates.ts';
import { MCP_BRIDGE_SOURCE, NODE_PRELOAD, PYTHON_PRELOAD } from './scripts.ts';
import type { Site } from './site.ts';

export type Environment = Readonly<Record<string, string>>;

const CA_VARIABLES = ['NODE_EXTRA_CA_CERTS', 'SSL_CERT_FILE', 'REQUESTS_CA_BUNDLE', 'CURL_CA_BUNDLE', 'AWS_CA_BUNDLE'];

export const urlOf = (site: Site, service: string): string => `http://127.0.0.1:${site.ports.get(service)}`;

const allSetTo = (names: readonly string[], value: string): Environment =>
  Object.fromEntries(names.map((name) => [name, value]));

function writeOnce(site: Site, name: string, text: string): string {
  const path = join(site.folder, name);
  if (!existsSync(path)) writeFileSync(path, text, { mode: 0o755 });
  return path;
}

/**
 * `own` has the variables that the effects file sets, with their placeholders filled. `here` is the folder of that file, and `dir` the program's
 * data folder. `clock` has the variables that put a process on the virtual clock. `spec.services` are the mocked providers.
 */
export function environmentOf(
  spec: Spec,
  site: Site,
  here: string,
  dir: string,
  own: Environment,
  { secrets, clock = {} }: { readonly secrets: Environment; readonly clock: Environment | undefined },
): Environment {
  const inherited = inheritedVariables([...HARMLESS_VARIABLES, ...(spec.passEnv ?? [])]);
  const given: Environment = { ...secrets, ...inherited, ...own };
  const hasHosts = spec.services.some(({ host }) => host !== undefined);
  const { hostNames } = site.topology;
  const java = [
    ...['http', 'https'].map((scheme) => `-D${scheme}.proxyHost=127.0.0.1 -D${scheme}.proxyPort=${site.frontPort}`),
    ...(hostNames.length > 0 ? [`-Dhttp.nonProxyHosts=${['localhost', '127.*', ...hostNames].join('|')}`] : []),
  ];
  const store = `"-Djavax.net.ssl.trustStore=${join(site.folder, 'ca.jks')}" -Djavax.net.ssl.trustStorePassword=${TRUST_STORE_PASSWORD}`;
  const mockVariables = spec.services.flatMap(({ name, env, command }) => {
    /**
     * Returns the command that serves a mock's MCP tools over stdio. It sets the clock's variables itself, since a client of MCP starts it with a
     * cleared environment.
     */
    const bridge = () =>
      [
        'env',
        ...Object.entries(clock).map((pair) => pair.join('=')),
        process.execPath,
        writeOnce(site, 'bridge.cjs', MCP_BRIDGE_SOURCE),
        urlOf(site, name),
      ]
        .map(shellWord)
        .join(' ');
    return [
      ...(env === undefined ? [] : [[env, urlOf(site, name)]]),
      ...(command === undefined ? [] : [[command, writeOnce(site, `tools-${name}`, `#!/bin/sh\nexec ${bridge()}\n`)]]),
    ];
  });
  const preload = `--require ${JSON.stringify(writeOnce(site, 'preload.cjs', NODE_PRELOAD))}`;
  const pythonPath = () =>
    [dirname(writeOnce(site, 'sitecustomize.py', PYTHON_PRELOAD)), given.PYTHONPATH ?? []].flat();
  return {
    PATH: `${join(here, 'node_modules', '.bin')}${delimiter}${process.env.PATH ?? ''}`,
    HOME: dir,
    TMPDIR: dir,
    /** Else Python orders a set anew at each start, and with it an ORM's columns: no statement would keep its name. */
    PYTHONHASHSEED: '0',
    /** The port of the database has no TLS, on which some drivers insist by default. */
    ...(spec.installed.some(({ kind }) => kind === 'postgres') ? { PGSSLMODE: 'disable' } : {}),
    ...given,
    ...allSetTo(['HTTP_PROXY', 'HTTPS_PROXY', 'http_proxy', 'https_proxy'], `http://127.0.0.1:${site.frontPort}`),
    ...allSetTo(['NO_PROXY', 'no_proxy'], ['localhost', '127.0.0.1', '::1', ...hostNames].join()),
    ...(hasHosts ? allSetTo(CA_VARIABLES, join(site.folder, 'ca.pem')) : {}),
    ...(hasHosts || clock.LD_PRELOAD ? { PYTHONPATH: pythonPath().join(delimiter) } : {}),
    NODE_OPTIONS: `${preload} ${given.NODE_OPTIONS ?? ''}`.trim(),
    JAVA_TOOL_OPTIONS: [...java, hasHosts ? store : '', given.JAVA_TOOL_OPTIONS ?? ''].join(' ').trim(),
    ...clock,
    ...(clock.LD_PRELOAD && given.LD_PRELOAD && { LD_PRELOAD: `${clock.LD_PRELOAD} ${given.LD_PRELOAD}` }),
    ...(hostNames.length > 0 && { FINALITY_DIRECT_HOSTS: hostNames.join() }),
    FINALITY_PROXY_PORT: String(site.frontPort),
    ...Object.fromEntries(mockVariables),
  };
}
