/**
 * The rows of `npm run bench -- effects` that search examples/shop, beside release 0.8.0. Both run at once, and so
 * under the same load. It needs PostgreSQL, RabbitMQ and Python.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { rounded } from './applications.ts';
import { buildOfCommit, buildOfWorkingTree, type Side } from './builds.ts';

const RELEASE = 'e59c3cc5';

type Style = 'right' | 'wrong';

async function searched({ command }: Side, work: string, STYLE: Style) {
  const timed = [resolve('bench/support/processor-time.py'), process.execPath, command];
  const search = ['test', 'effects', resolve('examples/shop/shop.effects.yaml')];
  const options = {
    cwd: mkdtempSync(join(work, 'side-')),
    env: { ...process.env, STYLE },
    maxBuffer: 2 ** 26,
  };
  const began = performance.now();
  const args = [...timed, ...search, '--depth', '1', '--jobs', '1', '--json'];
  const { stdout, stderr } = await promisify(execFile)('python3', args, options);
  const { ran, failed } = (JSON.parse(stdout) as ConformanceResult).search?.levels[1] ?? {};
  const processorSeconds = rounded(Number(stderr.trim().split('\n').at(-1)));
  return { ran, failed, processorSeconds, seconds: rounded((performance.now() - began) / 1000) };
}

export async function shop(style: Style, built: string | undefined) {
  const work = mkdtempSync(join(tmpdir(), 'effects-bench-'));
  try {
    const [theirs, ours] = [buildOfCommit(RELEASE, work, built), buildOfWorkingTree()];
    const [release, now] = await Promise.all([searched(theirs, work, style), searched(ours, work, style)]);
    return { release, now, percent: Math.round((100 * now.processorSeconds) / release.processorSeconds) };
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
