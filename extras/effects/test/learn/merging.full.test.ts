/** Drafts from projects of several files, which the real Compose merges. */
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { folder } from '../../../../test/bin/folder.ts';

function learnt(files: Record<string, string>) {
  const { path, finality, written, remove } = folder();
  onTestFinished(remove);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(path, name)), { recursive: true });
    written(name, text);
  }
  const { out, err } = finality(['learn', 'compose.yaml']);
  expect(out + err).not.toContain('hunter');
  return parse(out);
}

const PROJECT = {
  '.env': 'COMPOSE_PROFILES=shop\nWORD=hunter1\nREGION=eu\n',
  'compose.yaml': `
include: [wallet/compose.yaml]
services:
  orders:
    extends: { file: common.yaml, service: base }
    ports: ["80:80"]
    environment: { MODE: main, PARTNER: "https://shop:$WORD@partner.test" }
  shipper: { image: node, command: node ship.js, profiles: [shop] }
  debugger: { image: node, command: node debug.js, profiles: [debug] }`,
  'common.yaml': 'services: { base: { image: node, command: node orders.js } }',
  'compose.override.yml': 'services: { orders: { ports: !override ["81:81"], environment: { MODE: override } } }',
  'wallet/.env': "LIMIT=5\nREGION=us\nBANK_TOKEN='hunter2$x'\n",
  'wallet/keys.env': 'MAIL_KEY=hunter3\n',
  'wallet/compose.yaml': `
services:
  wallet: { build: ., command: node wallet.js $LIMIT, env_file: keys.env, environment: [BANK_TOKEN, REGION] }`,
};

it('has the system that Compose would start, and none of its secrets', () => {
  const { services, passEnv } = learnt(PROJECT);
  expect(services).toEqual({
    orders: {
      run: 'node orders.js',
      port: 81,
      env: { MODE: 'override', PARTNER: 'https://shop:{env.WORD}@partner.test' },
    },
    shipper: { run: 'node ship.js' },
    wallet: { run: 'node wallet.js {env.LIMIT}', cwd: 'wallet' },
  });
  expect(passEnv.toSorted()).toEqual(['BANK_TOKEN', 'LIMIT', 'MAIL_KEY', 'REGION', 'WORD']);
});

it('takes a file with only "include", and the files of COMPOSE_FILE', () => {
  const files = { '.env': 'COMPOSE_FILE=compose.yaml:common.yaml', 'compose.yaml': 'include: [wallet/compose.yaml]' };
  expect(Object.keys(learnt({ ...PROJECT, ...files }).services)).toEqual(['base', 'wallet']);
});

it('does not pass on an error of Compose, which quotes a secret', () => {
  const { guessed } = learnt({ ...PROJECT, 'wallet/.env': 'BANK_TOKEN="hunter2\n' });
  expect(guessed.join()).toContain('not followed: compose.override.yml, "include", "extends" of orders. Compose could');
});
