/** A policy is written from one real command, and a pull request then changes an option of that command. */

import { rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { AgentProcess, bundled, remove as removeAgent } from '../../../extras/a2a/test/examples/agent-process.ts';
import { folder } from '../../../test/bin/folder.ts';

const { path, finality, written, remove } = folder();
const ACT = 'examples/invoice-strict.composite.json';

beforeAll(() => {
  symlinkSync(fileURLToPath(new URL('../../../examples', import.meta.url)), join(path, 'examples'));
  written('run.trace.ndjson', finality(['sim', ACT, '--trace', '1']).out);
});
afterAll(remove);

function run(command: string): void {
  rmSync(join(path, '.finality'), { recursive: true, force: true });
  const { code, err } = finality(command.trim().split(/ +/));
  expect(code, err).toBeLessThan(3);
}

function writePolicyOf(command: string): void {
  run(command);
  expect(finality(['gate', 'latest', '--write-policy', 'policy.json']).code).toBe(0);
}

const gate = () => finality(['gate', 'latest', '--policy', 'policy.json']);

const COMPARE = 'compare reference reference --workers 1';
const VERIFY = 'verify --children 1 --allow none';
const SINK = 'test sink builtin:reference';

/** A command, the options of the policy, and weaker options with the reason that the gate must give. */
const WEAKER: readonly (readonly [command: string, options: string, weaker: Record<string, string>])[] = [
  [
    `${COMPARE} --children 1`,
    '--allow log-outage',
    {
      '--allow none': 'faults.logOutages must be at least 1',
      '--allow log-outage --accept dishonest-coordinator': 'without a dishonest coordinator',
      '--allow log-outage --accept I1': 'no longer required: I1',
      '--allow log-outage --max-states 100000': '--max-states is 100000',
    },
  ],
  [`${COMPARE} --allow none`, '', { '--children 1': 'children is 1' }],
  [
    'compare saga-reference saga-reference --workers 1 --accept-warnings lost-proof',
    '--allow changes',
    { '--allow none': 'faults.changes' },
  ],
  [
    'compare gate-reference gate-reference --workers 1',
    '--on examples/a2a/hotel.task.json',
    { '--on examples/a2a/price-list.task.json': 'the test has changed' },
  ],
  [
    'check run.trace.ndjson',
    '--require T1',
    {
      '': 'without --require T1',
      '--require T1 --trust relay': 'see --trust',
      '--require T1 --rogue-coordinator': 'see --rogue-coordinator',
      '--require T1 --draft published': 'see --draft',
    },
  ],
  [`lint ${ACT}`, '', { '--draft published': 'without --draft reference' }],
  [
    `sim ${ACT} --workers 1`,
    '--runs 50 --minimum 2',
    {
      '--runs 20 --minimum 2': 'runs is 20',
      '--runs 50': 'exercised at least is 1',
      '--runs 50 --minimum 2 --faults calm': 'no run of kind campaign',
    },
  ],
  [
    VERIFY,
    '--runs 10 --liveness --log-access split',
    {
      '--runs 5 --liveness --log-access split': 'seeded runs is 5',
      '--runs 10 --log-access split': 'without --liveness',
      '--runs 10 --liveness': 'log access is atomic',
      '--runs 10 --liveness --log-access split --max-states 5': 'not judged',
    },
  ],
  [
    'verify examples/systems/two-phase.ts',
    '--deadlock',
    { '': 'without --deadlock', '--deadlock --no-closure': 'without closure' },
  ],
  [
    'prove',
    '--runs 5 --allow loss --log-access split',
    {
      '--runs 0 --allow loss --log-access split': 'seeded runs is 0',
      '--runs 5 --allow none --log-access split': 'it ran without',
      '--runs 5 --allow loss --log-access atomic': 'it ran without',
    },
  ],
  ['mutate --workers 1', '--only M-17', { '--only M-01': 'no longer required' }],
  [`${SINK} --case timer-log-empty`, '--level should', { '': 'level SHOULD' }],
  [`${SINK} --case timer-log-empty`, '--runs 4', { '--runs 2': 'random schedules is 2' }],
];

function expectRefusals(...[command, options, weaker]: (typeof WEAKER)[number]): void {
  writePolicyOf(`${command} ${options}`);
  const { out: ofItsOwnRun } = gate();
  for (const [changed, reason] of Object.entries(weaker)) {
    expect(ofItsOwnRun).not.toContain(reason);
    run(`${command} ${changed}`);
    const { code, out } = gate();
    expect.soft([code === 1 || code === 2, out], changed).toEqual([true, expect.stringContaining(reason)]);
  }
}

test.each(WEAKER)('%s %s', expectRefusals);

test('test agent with another --order', async () => {
  const agent = await AgentProcess.start(bundled('agent'), 'weaker-order');
  onTestFinished(() => agent.kill().then(removeAgent));
  expectRefusals(
    `test agent ${agent.url} --yes-sandbox --case card --sources examples/a2a/agent/main.ts`,
    '--order screws',
    {
      '--order rest': 'the --order',
    },
  );
});

test('a policy from a draft file that changes nothing yet accepts its first change, and more faults', () => {
  const command = 'compare reference ./draft.ts --children 1 --workers 1 --allow';
  written('draft.ts', "export default { extends: 'reference' };");
  writePolicyOf(`${command} none`);
  expect(gate().code).toBe(0);
  written('draft.ts', "export { default } from './examples/drafts/hold-escalation.ts';");
  run(`${command} log-outage`);
  expect(gate()).toMatchObject({ code: 0 });
  run(`${COMPARE} --children 1 --allow none`);
  expect(gate().code).toBe(2);
});
