/** `finality test agent --card-key`, on the reference agent and on mutants of it. */
import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { COMMAND } from '../../../../test/command.ts';
import { freePort } from '../../../../test/free-port.ts';
import { folder, remove } from '../examples/agent-process.ts';
import { mutantCommand } from './mutant-command.ts';
import type { AgentMutant } from './mutants.ts';

afterAll(remove);

const { publicKey, privateKey } = generateKeyPairSync('ed25519');
const JWK = JSON.stringify(publicKey.export({ format: 'jwk' }));
const ANOTHER = JSON.stringify(generateKeyPairSync('ed25519').publicKey.export({ format: 'jwk' }));

async function tested(key: string, mutants: readonly AgentMutant[] = [], id = 'card') {
  const port = await freePort();
  const cwd = join(folder, `card-key-${port}`);
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, 'agent.db.card-key.json'), JSON.stringify(privateKey.export({ format: 'jwk' })));
  writeFileSync(join(cwd, 'key'), key);
  const target = [
    `http://127.0.0.1:${port}`,
    '--start-cmd',
    `exec ${mutantCommand(mutants)} --port ${port} --ms-per-order 300`,
  ];
  const options = ['--yes-sandbox', '--order', 'screws\n'.repeat(50), '--card-key', 'key', '--case', id];
  return spawnSync(process.execPath, [...COMMAND, 'test', 'agent', ...target, ...options], { cwd, encoding: 'utf8' });
}

test.each([
  ['a JWK', JWK, []],
  ['a key in PEM', String(publicKey.export({ format: 'pem', type: 'spki' })), []],
  ['the key of its second signature', JWK, ['hasTwoSignatures']],
] as const)('a right card verifies with %s', async (_, key, mutants) => {
  const { status, stdout } = await tested(key, mutants);
  expect(status, stdout).toBe(0);
  expect(stdout).not.toContain('--card-key');
});

test.each([
  ['is signed with another key', ANOTHER, [], 'card'],
  ['was changed after it was signed', JWK, ['changesItsSignedCard'], 'card'],
  ['has another key after a restart', JWK, ['losesItsCardKey'], 'killed-after-the-statement'],
] as const)('A2A-CARD is broken by a card that %s', async (_, key, mutants, id) => {
  const { status, stdout } = await tested(key, mutants, id);
  expect(status, stdout).toBe(1);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('no signature of the card verifies');
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('--card-key key');
});

test('a file without a key is refused, and not quoted', async () => {
  const { status, stderr } = await tested('{"d":"secret');
  expect(status).toBe(64);
  expect(stderr).toContain('no key can be read from key');
  expect(stderr).not.toContain('secret');
});
