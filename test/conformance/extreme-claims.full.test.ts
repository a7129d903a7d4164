/** A sink that is right stays right, whatever lengths of time it claims; claims that contradict themselves are refused as such. */
import { describe, expect, test } from 'vitest';
import { type CreateTarget, inProcessTarget } from '../../conformance/harness/process/targets/in-process.ts';
import { runSuite } from '../../conformance/harness/runner/suite.ts';
import { referenceSink, type SinkMutant } from '../../conformance/sink/builtin.ts';
import { SINK } from '../../conformance/sink/role.ts';
import { sampleOf } from '../search.ts';

const claiming =
  (claims: object, mutants: readonly SinkMutant[]): CreateTarget =>
  async (host) => {
    const sink = await referenceSink(...mutants)(host);
    const handle = async (method: string, params: unknown) => {
      const answer = await sink.handle(method, params);
      if (method !== 'initialize') return answer;
      const { capabilities } = answer as { readonly capabilities: object };
      return { ...answer, capabilities: { ...capabilities, ...claims } };
    };
    return { handle };
  };

async function failuresOf(claims: object, mutants: readonly SinkMutant[], only?: readonly string[]) {
  let folders = 0;
  const { cases } = await runSuite(SINK, {
    target: inProcessTarget('a sink', claiming(claims, mutants)),
    version: 'test',
    responseTimeoutMs: 20_000,
    level: 'MUST',
    dataDir: () => `memory-${++folders}`,
    ...(only === undefined ? {} : { only }),
  });
  return cases.flatMap(({ id, verdict }) =>
    verdict.verdict === 'passed' || verdict.verdict === 'not applicable' ? [] : [{ id, verdict }],
  );
}

describe('the right sink passes', () => {
  const CLAIMS = [
    ['with promises of 50 ms, and a retry in as many', { ttl: { minMs: 50, maxMs: 50 } }, ['promisesBriefly']],
    ['with promises of a week', { ttl: { minMs: 604_800_000, maxMs: 604_800_000 } }, []],
    ['with retries as rare as its usual TTL', { retryMs: 10_000 }, []],
  ] as const;

  /** In `.ci/full` the cases are dealt out among the claims. */
  test.each(CLAIMS.map((row, index) => [...row, index] as const))(
    '%s',
    async (_, claims, mutants, index) => {
      const only = sampleOf(SINK.cases, CLAIMS.length, index).map(({ id }) => id);
      expect(await failuresOf(claims, mutants, only)).toEqual([]);
    },
    120_000,
  );
});

test.each([
  [{ retryMs: 0 }, 'capabilities.retryMs'],
  [{ ttl: { minMs: 0, maxMs: 0 } }, 'capabilities.ttl.minMs'],
  [{ ttl: { minMs: 2_000, maxMs: 1_000 } }, 'minMs is more than maxMs'],
])('%j is refused as no claim of the contract', async (claims, why) => {
  const [failure] = await failuresOf(claims, [], ['commit-posts-once']);
  expect(failure?.verdict).toMatchObject({ verdict: 'could not run', fault: 'adapter' });
  expect(JSON.stringify(failure?.verdict)).toContain(why);
});
