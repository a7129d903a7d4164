/** The commands of actions and services count like the others of a file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { normalFormOfScripts } from '../../../runs/fingerprints/script-form.ts';
import { script, tester } from './tested.ts';

const { tested, written, folder } = tester();
const SECRET = 'made-up-9f8e7d6c';
const run = `sh job.sh --token ${SECRET} {port} {bank.url}`;
written('echo "refused: $2" >&2; exit 1', 'job.sh');

it.each([
  ['action', { run: undefined, actions: { pay: { run: run.replace('{port}', ''), makes: 'charge' } } }],
  ['service', { services: { bank: { env: 'BANK_URL', run } } }],
])('hides the secret of each %s, and counts its script among the files of the run', async (name, members) => {
  const events = join(folder, `${name}.ndjson`);
  const { result } = await tested({ ...script(''), version: 2, ...members }, { events });
  expect.soft(JSON.stringify(result)).toContain('refused: ***');
  expect.soft(JSON.stringify(result)).not.toContain(SECRET);
  expect(readFileSync(events, 'utf8').split('\n')[0]).toContain('/job.sh');
});

it('takes the script of a service for a part of the test', () => {
  const form = normalFormOfScripts({ services: { bank: { sandbox: run } } }, join(folder, 'shop.yaml'));
  expect(Object.keys(form)).toEqual(["services.bank.run's script"]);
});
