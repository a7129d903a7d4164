/** The table in the README of `examples/tcc`. */
import { fileURLToPath } from 'node:url';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { runConformance } from '../../../runs/library/conformance.ts';
import { blamedIn } from '../../../test/conformance/hooks/run.ts';
import { sizeOf } from '../../../test/search.ts';
import { testEffects } from '../library/test-effects.ts';
import { flat } from './tested.ts';

const FILE = fileURLToPath(new URL('../../../examples/tcc/stock.effects.yaml', import.meta.url));
const HOOKS = fileURLToPath(new URL('../../../examples/tcc/hooks.effects.yaml', import.meta.url));
const SINGLE_FAULTS = { depth: 1, yesSandbox: true, failFast: true };

afterEach(() => void vi.unstubAllEnvs());

describe('test effects', () => {
  test('passes the right service', async () => {
    const faults = sizeOf({ sample: { only: 'overtaken,kill-after,race' }, whole: {} });
    const { exitCode, text } = await testEffects(FILE, { ...SINGLE_FAULTS, ...faults });
    expect(exitCode, text).toBe(0);
  });

  test.each([
    ['no-mark', 'overtaken', 'overtaken at stock.commit/prepare'],
    ['two-commits', 'kill-after', 'kill-after at stock.commit/warehouse>db sql(commit and chain)'],
  ])('fails %s at %s', async (bug, fault, schedule) => {
    vi.stubEnv('BUG', bug);
    const { exitCode, text } = await testEffects(FILE, { ...SINGLE_FAULTS, only: [fault] });
    expect([exitCode, flat(text)]).toEqual([1, expect.stringContaining(schedule)]);
  });
});

describe('test sink', () => {
  test('passes the right service with the one warning that its file accepts', async () => {
    const { exitCode, result, text } = await runConformance('sink', `hooks:${HOOKS}`);
    expect([exitCode, result.oddities], text).toEqual([0, [expect.stringContaining('could not test the balances')]]);
  });

  test('passes no-mark with a note', async () => {
    vi.stubEnv('BUG', 'no-mark');
    const { exitCode, text } = await runConformance('sink', `hooks:${HOOKS}`, {
      cases: ['hooks-release-meets-reserve'],
    });
    expect([exitCode, flat(text)]).toEqual([0, expect.stringContaining('holds only behind the kit')]);
  });

  test('fails two-commits', async () => {
    vi.stubEnv('BUG', 'two-commits');
    const { result, text } = await runConformance('sink', `hooks:${HOOKS}`, { cases: ['hooks-restart-between-tries'] });
    expect(blamedIn(result), text).toEqual(['post hooks/half-done']);
  });
});
