/** Programs reach the harness in the ways that they have, or are told why not. */
import { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';
import { certificatesFor } from '../../../extras/effects/sandbox/certificates.ts';
import { CAN_CONTAIN, CHARGE, flat, HEAD, only, PROGRAMS, script, tester } from './tested.ts';

const { tested, written } = tester();

it.each([
  ['stateless', {}],
  ['stateless', { port: 'env:PORT' }],
  ['pinging', {}],
  ['pinging', { port: 'env:PORT' }],
])('a %s MCP server is tested, with %j', async (ERA, where) => {
  const { exitCode, text } = await tested({
    ...HEAD,
    cwd: PROGRAMS,
    mcp: { run: 'node eras.mjs', env: { ERA }, ...where },
    effects: { note: { do: { tool: 'add', with: { name: '{order}' } }, list: { tool: 'all' } } },
    limits: { settleMs: 0 },
    ...only('repeat'),
  });
  expect(exitCode, text).toBe(0);
});

it('a stateless client discovers the mock, and calls its tool', async () => {
  const meta = '"_meta":{"io.modelcontextprotocol/protocolVersion":"2026-07-28"}';
  const ask = (method: string) => `curl -s -d '{"id":1,"method":"${method}","params":{"name":"pay",${meta}}}' $URL`;
  const { exitCode, text } = await tested({
    ...HEAD,
    run: `${ask('server/discover')} | grep 2026-07-28 && ${ask('tools/call')} | grep '"resultType":"complete"'`,
    services: { tools: { env: 'URL' } },
    effects: { pay: { at: 'tools', do: { tool: 'pay' } } },
    ...only('request-lost'),
  });
  expect(exitCode, text).toBe(0);
});

it('a client that trusts only its own certificates is told so', async () => {
  const call = `require('https').get('https://bank.test/charges', { ca: [] }).on('error', (e) => { throw e; })`;
  const { exitCode, text } = await tested(script('', { run: `node -e "${call}"` }));
  expect([exitCode, flat(text)]).toEqual([
    3,
    expect.stringMatching(/began TLS with bank.test.*SSL_CERT_FILE.*certificate/),
  ]);
});

it("a Python client with a CA bundle of its own reaches the mock, and keeps the user's sitecustomize", async () => {
  const bundle = written((await certificatesFor(['other.test'])).authority, 'bundle.pem');
  const PYTHONPATH = dirname(written('import os\nos.ORDER_FIELD = "order"', 'sitecustomize.py'));
  const code = [
    'import os, ssl, urllib.request',
    `context = ssl.create_default_context(cafile='${bundle}')`,
    "urllib.request.urlopen('https://bank.test/charges', (os.ORDER_FIELD + '={order}').encode(), context=context)",
  ];
  const { exitCode, text } = await tested(
    script('', { run: `python3 -c "${code.join('; ')}"`, env: { PYTHONPATH }, ...only('refused') }),
  );
  expect(exitCode, text).toBe(0);
});

describe('a fixed port on localhost', () => {
  const lookUp = `node -e "require('dns').resolveTxt('_grpc_config.localhost', () => {})"`;
  const file = script('', {
    run: `${lookUp}; ${CHARGE.replace('$BANK_URL', 'localhost:3000')} || exit 75`,
    services: { bank: { port: 3000, key: 'header:Idempotency-Key' } },
  });

  it('needs containment', async () => {
    const ended = await tested(file, { contain: false }).then(({ text }) => text, String);
    expect(flat(ended)).toContain('needs containment');
  });

  if (CAN_CONTAIN)
    it('leads to its service, and a lookup of localhost is no call', async () => {
      const { exitCode, text } = await tested(file);
      expect(exitCode, text).toBe(0);
    });
});
