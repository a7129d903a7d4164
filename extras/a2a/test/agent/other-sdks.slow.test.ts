/** Cards as other SDKs and earlier versions of A2A make and sign them. */
import { execFileSync, spawn } from 'node:child_process';
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { readCard } from '../../../../extras/a2a/agent/card.ts';
import { textSignedWith } from '../../../../extras/a2a/agent/card-key.ts';
import { freePort } from '../../../../test/free-port.ts';
import { installed } from '../../../../test/installed.ts';
import { IS_FULL } from '../../../../test/level.ts';
import { suiteOn } from './suite-on.ts';

const [RPC, GRPC] = ['https://a.example/rpc', 'https://a.example/grpc'];

test.each([
  { url: RPC },
  { url: RPC, protocolVersion: '0.3.0', preferredTransport: 'JSONRPC' },
  { url: GRPC, preferredTransport: 'GRPC', additionalInterfaces: [{ url: RPC, transport: 'JSONRPC' }] },
])('a card of 0.3 is read: %j', (card) => {
  expect(readCard(card).address).toEqual({ url: RPC, isEarlier: true });
});

test.each([
  { url: RPC, protocolVersion: '0.2.5' },
  { url: GRPC, preferredTransport: 'GRPC' },
])('a card without JSON-RPC of 0.3 or 1.0 is refused: %j', (card) => {
  expect(() => readCard(card)).toThrow('names no interface');
});

const { publicKey, privateKey } = generateKeyPairSync('ed25519');
const CARD = {
  name: 'Schrauben für 1 €',
  capabilities: { extensions: [{ uri: 'urn:x', params: { serial: 1, share: 0.5, note: 'a "2"' } }] },
  skills: [{ id: 'order', tags: [] }],
};

/** `program` changes `card` as a signer does, and prints the text. */
function signedBy(program: string): readonly object[] {
  const python = `import json, sys\ncard = json.load(sys.stdin)\n${program}`;
  const text = execFileSync('python3', ['-X', 'utf8', '-c', python], { input: JSON.stringify(CARD), encoding: 'utf8' });
  const [header, payload] = ['{"alg":"EdDSA","kid":"k"}', text.trim()].map((each) =>
    Buffer.from(each).toString('base64url'),
  );
  return [
    { protected: header, signature: sign(null, Buffer.from(`${header}.${payload}`), privateKey).toString('base64url') },
  ];
}

const DROP_TAGS = "del card['skills'][0]['tags']\n";
const AS_FLOAT = "card['capabilities']['extensions'][0]['params']['serial'] = 1.0\n";
const printed = (more = '') => `print(json.dumps(card, sort_keys=True, separators=(',', ':')${more}))`;

test.each([
  ['the JavaScript SDK', `${DROP_TAGS}${printed(', ensure_ascii=False')}`, undefined],
  ['section 8.4.1', printed(', ensure_ascii=False'), expect.stringContaining('JavaScript SDK drops')],
  ['the Python SDK 1.1.2', `${DROP_TAGS}${AS_FLOAT}${printed()}`, expect.stringContaining('update the SDK')],
])('a signature over the text of %s verifies, and not after a change', async (_, program, warning) => {
  /** `iconUrl` is a default value, which no signer signs. */
  const card = { ...CARD, iconUrl: null, signatures: signedBy(program) };
  expect([(await textSignedWith(card, publicKey))?.text, (await textSignedWith(card, publicKey))?.warning]).toEqual([
    expect.any(String),
    warning,
  ]);
  expect(await textSignedWith({ ...card, name: 'another' }, publicKey)).toBeUndefined();
});

const ON_SDK_03 = `
import express from 'express';
import { DefaultRequestHandler, InMemoryTaskStore } from '@a2a-js/sdk/server';
import { A2AExpressApp } from '@a2a-js/sdk/server/express';
const port = Number(process.argv[1]);
const card = { name: 'Old', version: '1', protocolVersion: '0.3.0', url: 'http://127.0.0.1:' + port, capabilities: {}, skills: [] };
const running = new Map();
const executor = {
  execute: ({ taskId: id, contextId }, bus) =>
    new Promise((resolve) => {
      running.set(id, { contextId, resolve });
      bus.publish({ kind: 'task', id, contextId, status: { state: 'working' } });
    }),
  async cancelTask(taskId, bus) {
    const { contextId, resolve } = running.get(taskId);
    bus.publish({ kind: 'status-update', taskId, contextId, status: { state: 'canceled' }, final: true });
    resolve();
  },
};
const handler = new DefaultRequestHandler(card, new InMemoryTaskStore(), executor);
new A2AExpressApp(handler).setupRoutes(express()).listen(port, '127.0.0.1', () => console.log('up'));`;

if (IS_FULL)
  test('an agent on the SDK 0.3.14 is tested', async () => {
    const cwd = installed('a2a-0.3.14', ['@a2a-js/sdk@0.3.14', 'express@5.3.0']);
    const port = String(await freePort());
    const agent = spawn(process.execPath, ['--input-type=module', '-e', ON_SDK_03, port], { cwd });
    onTestFinished(() => void agent.kill('SIGKILL'));
    await once(agent.stdout, 'data');
    const { cases } = await suiteOn(`http://127.0.0.1:${port}`, { hasProbe: false, only: ['cancel'] });
    expect(cases.map(({ verdict }) => verdict)).toEqual([{ verdict: 'passed' }]);
  });
