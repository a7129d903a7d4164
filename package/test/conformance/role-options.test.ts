/** An option that a role would ignore is refused before anything starts. */
import { expect, test } from 'vitest';
import { ignoredOptions } from '../../../conformance/harness/runner/role-options.ts';
import { runConformance } from '../../../runs/library/conformance.ts';
import { roleFrom } from '../../../runs/library/target.ts';

const URL = 'http://127.0.0.1:9/';

test.each([
  ['probe', ['saga', URL], ['delegator', URL]],
  ['probe', ['log', 'builtin:reference'], ['sink', 'stdio:sink']],
  ['order', ['sink', URL], ['agent', URL]],
  ['headers', ['saga', URL], ['agent', URL]],
  ['allowOrigin', ['agent', 'builtin:reference'], ['agent', URL]],
  ['cardKey', ['agent', 'builtin:reference'], ['agent', URL]],
  ['standby', ['saga', URL], ['log', 'rediss://127.0.0.1']],
  ['failover', ['log', 'stdio:log'], ['log', 'postgres:postgres://127.0.0.1']],
  ['start', ['sink', 'stdio:sink'], ['sink', URL]],
  ['kill', ['log', 'sqlite:log.db'], ['log', 'stdio:log']],
] as const)('%s is refused for %j, and taken for %j', (option, refusing, taking) => {
  const problems = ([role, target]: readonly [string, string]) =>
    ignoredOptions(roleFrom(role), target, { [option]: 'given' });
  expect([problems(refusing).length, problems(taking).length]).toEqual([1, 0]);
});

test('the refusal names the flag and the role, and is a usage error', async () => {
  await expect(runConformance('saga', 'builtin:reference', { probe: 'never started' })).rejects.toMatchObject({
    exitCode: 64,
    problems: [{ pointer: '--probe', reason: 'the role saga has no use for it' }],
  });
});

test('a command that kills a target is of use only with one that starts it', () => {
  expect(ignoredOptions(roleFrom('sink'), URL, { kill: 'down' })).toMatchObject([{ pointer: '--kill-cmd' }]);
  expect(ignoredOptions(roleFrom('sink'), URL, { kill: 'down', start: 'up' })).toEqual([]);
});
