/** The right examples, with a written clock. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { sampleOf, sizeOf } from '../../../../test/search.ts';
import { EXAMPLES, installExamples } from '../examples.ts';
import { only, tester } from '../tested.ts';
import { fileAt } from './files.ts';

const { tested, written, folder } = tester();
const TIMED = { clock: '2d', passEnv: [], ...only('time-passes', 'kill-after') };
beforeAll(installExamples);

const RIGHT_EXAMPLES = [
  ['checkout.effects.json', { STYLE: 'careful' }],
  ['python.effects.json', { KEYED: '1' }],
  ['java.effects.json', { KEYED: '1' }],
  ['agent.effects.json', { KEYED: '1' }],
  ['tools.effects.json', { KEYED: '1' }],
  ['../a2a/buyer/buyer.effects.yaml', { CLIENT: 'careful' }],
] as const;

it.each(sampleOf(RIGHT_EXAMPLES, 2))('%s stays green', async (name, env) => {
  const file = fileAt(join(EXAMPLES, name));
  const { exitCode, text } = await tested({ ...file, ...TIMED, env: { ...file.env, ...env } }, { jobs: 2 });
  expect(exitCode, text).toBe(0);
});

it('no timeout fires while the kernel has half of a request', async () => {
  const file = {
    ...fileAt(join(EXAMPLES, 'python.effects.json')),
    ...TIMED,
    env: { KEYED: '1' },
    ...only('kill-after'),
  };
  for (let round = 0; round < sizeOf({ sample: 3, whole: 15 }); round++)
    expect((await tested(file, { jobs: 2 })).text).toContain('1 fault: 1 of 1 run, 0 failed');
});

it.each([
  ['shop', 'server.mjs', 'randomUUID() }', 'order }'],
  ['payout', 'payout.mjs', "'application/json' }", "'application/json', 'idempotency-key': order }"],
])('the repaired %s of the tutorials stays green', async (name, program, wrong, right) => {
  written(readFileSync(join(EXAMPLES, name, program), 'utf8').replace(wrong, right), program);
  const file = fileAt(join(EXAMPLES, name, `${name}.effects.json`));
  const { exitCode, text } = await tested({ ...file, ...TIMED, version: file.version, cwd: folder }, { jobs: 2 });
  expect(exitCode, text).toBe(0);
});
