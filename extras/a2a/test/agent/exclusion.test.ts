import { expect, test } from 'vitest';
import { AgentLock } from '../../../../extras/a2a/agent/exclusion.ts';

test('cases go on beside each other, and one that kills the agent goes on alone, in the order of their coming', async () => {
  const exclusion = new AgentLock();
  const log: string[] = [];
  const enter = async (name: string, alone: boolean) => {
    const leave = await exclusion.enter(alone);
    log.push(`+${name}`);
    return () => {
      log.push(`-${name}`);
      leave();
      leave();
    };
  };
  const [a, b] = await Promise.all([enter('a', false), enter('b', false)]);
  const killing = enter('kill', true);
  const later = enter('c', false);
  a();
  await Promise.resolve();
  expect(log).toEqual(['+a', '+b', '-a']);
  b();
  (await killing)();
  (await later)();
  expect(log).toEqual(['+a', '+b', '-a', '-b', '+kill', '-kill', '+c', '-c']);
});
