/** 170d170e took the commit of a claim inside `with` for a poll. It has a number now, so the commits after it have other numbers. */
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { unpack } from '../stored.ts';

const { path, finality, remove } = folder();
unpack('170d170e', path);
afterAll(remove);
afterEach(() => void vi.unstubAllEnvs());

function replay(style: string) {
  vi.stubEnv('STYLE', style);
  const failure = join('failures', 'SAGA-DOUBLE-dc618b7857.json');
  const { code, out } = finality(['test', 'effects', 'documents/shift.effects.yaml', '--schedule', failure]);
  return { code, text: out.replace(/\s+/g, ' ') };
}

test('a failure whose commit has got another number still fails', () => {
  const { code, text } = replay('');
  expect([code, text]).toEqual([1, expect.stringContaining('STILL FAILS')]);
  expect(text).toContain('the failure has moved to kill-after at pay/program>database sql(COMMIT)#3');
});

test('it is fixed once the program is', () => {
  expect(replay('fixed')).toEqual({ code: 0, text: expect.stringContaining('FIXED') });
});
