/** docs/guides/operating.md as a reader runs it, on free ports. */
import { expect, test } from 'vitest';
import { freePort } from '../../io/free-port.ts';
import { blocksOf, runBlocks } from '../page-commands.ts';

const PACKAGE = 'node_modules/composite-finality';
const own = (path: string): URL => new URL(`../../${path}`, import.meta.url);
const block = (info: string, text: string) => ({ info, text, follows: false });

/** A file of the installed package, made of its source. */
const installed = (file: string, source: string, names = '') =>
  block(
    `js ${PACKAGE}/${file}`,
    `import { register } from '${own('node_modules/tsx/dist/esm/api/index.mjs')}';
    register({ tsconfig: decodeURI('${own('tsconfig.json').pathname}') });
    export const { ${names} } = await import('${own(source)}');`,
  );

/** The page's `test system` needs a system of the reader's own. test/conformance/system runs ours. */
const blocks = blocksOf('docs/guides/operating.md').filter(({ text }) => !text.startsWith('finality doctor system'));

test('the page leads from keys to a committed, an aborted and a compensated act', async () => {
  const ports = await Promise.all([0, 1, 2, 3].map(() => freePort()));
  const { ran } = runBlocks([
    block('sh', `rm node_modules; mkdir -p ${PACKAGE}/dist/{bin,kit/issuer}; cp examples/../package.json ${PACKAGE}\n`),
    installed(
      'dist/kit/issuer/issuer.js',
      'kit/issuer/issuer.ts',
      'createIssuerKeys, issueComposite, issueCompensation',
    ),
    installed('dist/bin/log-server.js', 'examples/coordinator/log-server.ts'),
    installed('dist/bin/coordinator.js', 'examples/coordinator/main.ts'),
    ...blocks.map((each) => ({
      ...each,
      text: each.text.replace(/847(\d)/g, (_, last) => String(ports[last])),
    })),
  ]);
  expect(ran.map(({ code, output }) => [code, output.trimEnd()])).toEqual(ran.map(({ shown }) => [0, shown]));
  expect(ran).toHaveLength(4);
});
