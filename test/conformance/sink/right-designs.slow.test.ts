/** Model-written designs that are unusual and right: the suite must leave each of them alone. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { inProcessTarget } from '../../../conformance/process/targets/in-process.ts';
import { SINK } from '../../../conformance/roles/sink/role.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import { BATCHES, designsOf, rightSink } from './model-written-sinks.ts';

const scratch = mkdtempSync(join(tmpdir(), 'finality-designs-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
const known = new Map();

describe.each(BATCHES)('a right sink of the batch %s', (batch) => {
  /** Those with a clock of their own wait more than they work. */
  test.concurrent.each(designsOf(batch).map(({ name }) => name))('%s', async (name) => {
    const { cases } = await runSuite(SINK, {
      /** They may use files, and log and world over HTTP. */
      target: inProcessTarget(name, await rightSink(batch, name), true),
      version: 'test',
      known,
      patienceMs: 20_000,
      jobs: 16,
      level: 'MUST',
      dataDir: () => mkdtempSync(join(scratch, 'data-')),
    });
    const blamed = cases.filter(({ verdict }) => verdict.verdict === 'failed' || verdict.verdict === 'could not run');
    expect(blamed.map(({ id, failed, verdict }) => [id, ...failed.map(({ saw }) => saw), verdict])).toEqual([]);
    expect(cases.filter(({ verdict }) => verdict.verdict === 'passed').length).toBeGreaterThanOrEqual(8);
  });
});
