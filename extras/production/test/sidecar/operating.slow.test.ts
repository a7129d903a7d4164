/** examples/operating/README.md as a reader runs it, on free ports. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { freePort } from '../../../../conformance/io/free-port.ts';
import { blocksOf, runBlocks } from '../../../../test/page-commands.ts';

const PACKAGE = 'node_modules/composite-finality';
const own = (path: string): URL => new URL(`../../../../${path}`, import.meta.url);
const block = (info: string, text: string) => ({ info, text, follows: false });

/** A file of the installed package, made of its source. */
const installed = (file: string, source: string, names = '') =>
  block(
    `js ${PACKAGE}/${file}`,
    `import { register } from '${own('node_modules/tsx/dist/esm/api/index.mjs')}';
    register({ tsconfig: decodeURI('${own('tsconfig.json').pathname}') });
    export const { ${names} } = await import('${own(source)}');`,
  );

const [copying, ...blocks] = blocksOf('examples/operating/README.md');

test('the page leads from keys to a committed, an aborted and a compensated act', async () => {
  const ports = await Promise.all([0, 1, 2, 3].map(() => freePort()));
  const withFreePorts = (text: string) => text.replace(/847(\d)/g, (_, last) => String(ports[last]));
  const { ran } = runBlocks([
    block(
      'sh',
      `rm node_modules; mkdir -p ${PACKAGE}/dist/{bin,extras/production/issuer}; cp examples/../package.json ${PACKAGE}\n`,
    ),
    installed(
      'dist/extras/production/issuer/issuer.js',
      'extras/production/issuer/issuer.ts',
      'createIssuerKeys, issueComposite, issueCompensation',
    ),
    installed('dist/bin/log-server.js', 'examples/coordinator/log-server.ts'),
    installed('dist/bin/coordinator.js', 'examples/coordinator/main.ts'),
    block('sh', `ln -s "$PWD/examples" ${PACKAGE}\n${copying?.text}`),
    block('js trips.mjs', withFreePorts(readFileSync(own('examples/operating/trips.mjs'), 'utf8'))),
    ...blocks.map((each) => ({
      ...each,
      text: withFreePorts(each.text),
    })),
  ]);
  expect(ran.map(({ code, output }) => [code, output.trimEnd()])).toEqual(ran.map(({ shown }) => [0, shown]));
  expect(ran).toHaveLength(5);
});
