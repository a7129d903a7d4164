/** From a Compose file to a fault between two services, by the steps of docs/extras/effects/services.md. */
import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync } from 'node:fs';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { stringify } from 'yaml';
import { folder } from '../../../../test/bin/folder.ts';
import { COMMAND } from '../../../../test/command.ts';
import { moneyBy, PROGRAMS } from '../systems/systems.ts';
import { CAN_CONTAIN, flat, only } from '../tested.ts';

const { path, finality, written, remove } = folder();
afterAll(remove);
for (const name of ['cancel-without-mark.mjs', 'lib.mjs']) cpSync(`${PROGRAMS}/${name}`, `${path}/app/${name}`);
written(
  'app/Dockerfile',
  'FROM node:22\nWORKDIR /app\nCOPY . .\nENTRYPOINT ["node", "/app/cancel-without-mark.mjs"]\n',
);
written(
  'nginx.conf',
  'user nginx;\nevents {}\nhttp { server { listen 80; access_log /var/log/nginx/a.log; location / { proxy_pass http://front:5000; } } }',
);

const SERVICES = {
  wallet: { build: 'app', command: 'wallet', expose: [5000] },
  shop: { build: 'app', command: ['shop'], ports: ['8000:5000'], depends_on: ['wallet'], hostname: 'front' },
  'shop-db': { image: 'redis:7' },
  'wallet-db': { image: 'redis:7' },
};
const GATEWAY = { image: 'nginx', ports: ['80:80'], volumes: ['./nginx.conf:/etc/nginx/nginx.conf'] };
const ACTIONS = { actions: { pay: { call: 'POST /pay/{order}' } } };
const HAS_NGINX = spawnSync('nginx', ['-v']).status === 0;

it.runIf(CAN_CONTAIN)('a draft asks for an action, then for a check, and then finds the fault', () => {
  written('compose.yml', stringify({ services: SERVICES }));
  mkdirSync(`${path}/test`);
  const learn = [process.execPath, ...COMMAND, 'learn', 'compose.yml'];
  expect(spawnSync('sh', ['-c', '"$@" > test/shop.yaml', 'sh', ...learn], { cwd: path }).status).toBe(0);
  const testedWith = (fields?: object) => {
    if (fields !== undefined) appendFileSync(`${path}/test/shop.yaml`, stringify(fields));
    const { code, out, err } = finality(['test', 'effects', 'test/shop.yaml', '--depth', '1', '--jobs', '1']);
    return [code, flat(out + err)];
  };
  expect(testedWith()).toEqual([65, expect.stringContaining('The file has no action')]);
  expect(testedWith(ACTIONS)).toEqual([2, expect.stringContaining('shop > wallet')]);
  expect(testedWith({ always: moneyBy('order'), ...only('late') })).toEqual([1, expect.stringMatching(/FAIL.*money/)]);
});

it.runIf(CAN_CONTAIN && HAS_NGINX)('the drafted command starts nginx, which finds a service by an alias', () => {
  written('gateway.yml', stringify({ services: { ...SERVICES, gateway: GATEWAY } }));
  written('gateway.effects.yaml', finality(['learn', 'gateway.yml']).out + stringify(ACTIONS));
  expect(flat(finality(['test', 'effects', 'gateway.effects.yaml']).out)).toContain('gateway > shop');
});

it.runIf(CAN_CONTAIN)('a draft works with a folder and a port that only variables have', () => {
  const values = { SOURCE: './shop-source', APP_PORT: '5000' };
  const lines = Object.entries(values).map((pair) => pair.join('='));
  mkdirSync(`${path}/variables`);
  cpSync(`${path}/app`, `${path}/variables/shop-source`, { recursive: true });
  const own = (command: string) => ({ build: '$SOURCE', command, expose: ['$APP_PORT'] });
  written('variables/.env', lines.join('\n'));
  written(
    'variables/compose.yml',
    stringify({ services: { ...SERVICES, shop: { ...own('shop'), depends_on: ['wallet'] }, wallet: own('wallet') } }),
  );
  const draft = finality(['learn', 'variables/compose.yml']).out;
  expect(draft).not.toMatch(/shop-source|5000/);
  written('variables.effects.yaml', draft + stringify(ACTIONS));
  for (const [name, value] of Object.entries(values)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { out, err } = finality(['test', 'effects', 'variables.effects.yaml']);
  expect(flat(out + err)).toContain('shop > wallet');
});

it('refuses an option that would do nothing', () => {
  written('docker-compose.yml', stringify({ services: SERVICES }));
  const { code, err } = finality(['learn', 'docker-compose.yml', '--pass-env', 'A']);
  expect([code, err]).toEqual([64, expect.stringContaining('--pass-env would do nothing beside a Compose file')]);
});
