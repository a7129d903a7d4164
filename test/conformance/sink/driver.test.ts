import { expect, test } from 'vitest';
import { type CreateTarget, inProcessTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { SINK } from '../../../conformance/sink/role.ts';
import { Trial } from '../../../conformance/sink/trial.ts';
import { builtin } from '../wrapped.ts';

test('the trace has a restart after each crash, also after one that hits the sink while it starts', async () => {
  let readAtStart: object | undefined;
  const create: CreateTarget = async (host) => {
    const sink = await builtin(SINK)(host);
    return {
      async handle(method, params) {
        if (method === 'initialize' && readAtStart !== undefined) await host.call('log.read', readAtStart);
        return sink.handle(method, params);
      },
      close: () => sink.close?.(),
    };
  };
  const target = inProcessTarget('reads at its start', create);
  const trial = new Trial({
    name: 'start',
    target,
    version: 'test',
    responseTimeoutMs: 5_000,
    dataDir: () => 'memory',
  });
  const { driver } = trial;
  try {
    await trial.start();
    const { compositeId, compositeDigest, children } = driver.issue();
    const child = children[0] ?? expect.unreachable();
    await driver.stage(child);
    await driver.prepare(child);
    readAtStart = { compositeId, compositeDigest };
    driver.inject('log.read', { kind: 'crash', at: 'call' });
    await driver.crash();
    await driver.startAgain();
    const lives = trial.recorder.trace
      .map(({ type }) => type)
      .filter((type) => ['crashed', 'restarted'].includes(type));
    expect(lives).toEqual(['crashed', 'restarted', 'crashed', 'restarted']);
  } finally {
    await trial.end();
  }
});

test('a revocation during which the sink is killed is repeated after the restart, since the sink need not have stored it', async () => {
  let register: object = {};
  const create: CreateTarget = async (host) => {
    const sink = await builtin(SINK)(host);
    return {
      async handle(method, params) {
        if (method === 'sink.revoke') await host.call('log.read', register);
        return sink.handle(method, params);
      },
      close: () => sink.close?.(),
    };
  };
  const target = inProcessTarget('reads before it revokes', create);
  const trial = new Trial({
    name: 'revoke',
    target,
    version: 'test',
    responseTimeoutMs: 5_000,
    dataDir: () => 'memory',
  });
  const { driver } = trial;
  try {
    await trial.start();
    const { compositeId, compositeDigest, children } = driver.issue();
    const child = children[0] ?? expect.unreachable();
    register = { compositeId, compositeDigest };
    driver.inject('log.read', { kind: 'crash', at: 'call' });
    await driver.stage(child);
    await driver.revoke(child);
    await driver.startAgain();
    expect(await driver.prepare(child)).toMatchObject({ result: { decision: 'REJECTED', reasonCode: 'EF-041' } });
    expect(trial.recorder.trace.filter(({ type }) => type === 'revoked')).toHaveLength(1);
    expect(trial.recorder.violations).toEqual([]);
  } finally {
    await trial.end();
  }
});
