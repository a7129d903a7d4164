/** `finality verify` as a person or a pipeline meets it: real processes, exit codes, files that are left behind. */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { VerificationResult } from '../../../properties/results/result.ts';
import { COMMAND } from '../../command.ts';

const FEW_FAULTS = 'usual,log-outage=0,child-crash=0';
const SMALL = ['--children', '2', '--allow', FEW_FAULTS];
let cwd = '';

beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-verify-'));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

function finality(...args: readonly string[]) {
  const env = { ...process.env, NO_COLOR: '1' };
  const result = spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8', maxBuffer: 2 ** 26, env });
  return { code: result.status, out: result.stdout, err: result.stderr };
}

const resultOf = (out: string) => JSON.parse(out) as VerificationResult & { readonly conclusion: string };

describe('finality verify', () => {
  it('is complete and green for the reference draft, and prints the same bytes again', () => {
    const first = finality('verify', ...SMALL, '--json');
    expect(first.code).toBe(0);
    expect(resultOf(first.out)).toMatchObject({ conclusion: 'held', bounded: null, children: 2, failures: [] });
    expect(finality('verify', ...SMALL, '--json').out).toBe(first.out);
    expect(first.err).toMatch(/states in/);
  });

  it('finds the shortest schedules of a wrong draft, which `finality replay` repeats and `finality check` confirms', () => {
    const { code, out } = finality('verify', ...SMALL, '--draft', 'reference+M-20', '--json');
    expect(code).toBe(1);
    const { failures, properties } = resultOf(out);
    const violated = properties.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);
    expect(failures.map(({ property }) => property).sort()).toEqual(violated.sort());
    const t1 = failures.find(({ property }) => property === 'T1');
    expect(t1?.steps).toBe(6);
    expect(readdirSync(join(cwd, '.finality', 'failures'))).toHaveLength(2 * failures.length);
    const [, ...command] = (t1?.replay ?? '').split(' ');
    expect(finality(...command)).toMatchObject({ code: 1, out: expect.stringContaining('STILL FAILS') });
    const checked = finality('check', `.finality/failures/${t1?.id}.trace.ndjson`, '--verbose');
    expect(checked.code).toBe(1);
    expect(checked.out).toMatch(/T1 +violated/);
  });

  it.each([
    ['--max-states', '1000', 'more than 1000 states'],
    ['--memory', '1', 'more than 1 MiB'],
  ])('says that it is bounded where %s is %s, holds nothing, and exits 2', (option, value, why) => {
    const { code, out } = finality('verify', '--children', '3', option, value, '--json');
    expect(code).toBe(2);
    const { bounded, properties } = resultOf(out);
    expect(bounded).toBe(why);
    expect(properties.map(({ verdict }) => verdict)).not.toContain('held');
  });

  it('judges Theorem 2 on request, and shows what an assumption is there for without requiring it', () => {
    expect(resultOf(finality('verify', ...SMALL, '--liveness', '--json').out).properties).toContainEqual({
      property: 'T2',
      required: true,
      excuse: null,
      verdict: 'held',
    });
    const { code, out } = finality('verify', ...SMALL, '--without', 'A6', '--json');
    expect(code).toBe(0);
    expect(resultOf(out).failures[0]?.seen[0]).toMatch(/^then, for ever: retry fires/);
  });

  it('judges beside every search whether an act always closes, and names the draft that never does', () => {
    const within = ['--children', '2', '--allow', 'log-outage'];
    const { code, out } = finality('verify', ...within, '--draft', 'reference+M-19', '--verbose');
    expect(code).toBe(1);
    expect(out).toMatch(/T2 +violated +yes/);
    expect(out).toMatch(/then, for ever: /);
  });

  it.each([
    ['two composites', ['--composites', '2'], 'proved'],
    ['a log in three steps', ['--log-access', 'split'], 'proved'],
    ['a child that is stopped by law', ['--allow', `${FEW_FAULTS},stop`], 'proved'],
    ['the same without proofs', ['--allow', `${FEW_FAULTS},stop`, '--no-proofs'], 'small composites'],
    ['a draft without a log', ['--draft', 'reference+profile=mitigation_nocdl'], 'small composites'],
  ])('judges closure beside a search of %s', (_, options, method) => {
    const { out } = finality('verify', '--children', '1', ...SMALL.slice(2), ...options, '--json');
    const { properties, closure } = resultOf(out);
    expect(properties.find(({ property }) => property === 'T2')).toMatchObject({ verdict: 'held', required: true });
    expect(closure).toContain(method);
  });

  it('says in its last line that closure was not judged, and refuses to leave out what it is asked for', () => {
    const { code, out } = finality('verify', ...SMALL, '--no-closure');
    expect(code).toBe(0);
    expect(out.trimEnd().split('\n').at(-1)).toMatch(/^held: .*; whether it always closes was not judged$/);
    expect(finality('verify', ...SMALL, '--no-closure', '--liveness').code).toBe(64);
  });

  it('prints what it has seen so far on Ctrl-C, and exits 130', async () => {
    const child = spawn(process.execPath, [...COMMAND, 'verify', '--children', '5', '--json'], { cwd });
    let [out, err] = ['', ''];
    child.stdout.on('data', (chunk: Buffer) => {
      out += chunk.toString();
    });
    child.stderr.on('data', (chunk: Buffer) => {
      if (err === '') child.kill('SIGINT');
      err += chunk.toString();
    });
    const code = await new Promise((resolve) => child.on('close', resolve));
    expect(code).toBe(130);
    expect(resultOf(out).bounded).toMatch(/^interrupted after \d+ states$/);
  });
});
