/** A policy is written from one real run, and the gate is shown a later run that tried less, or more. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { type EffectsOptions, testEffects } from '../../../extras/effects/library/test-effects.ts';
import { decideGate, EMPTY_BASELINE, policyOf, policySchema, type RunRecord } from '../../../reports/index.ts';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { simulate } from '../../../runs/library/simulate.ts';
import { verify } from '../../../runs/library/verify.ts';
import type { VerifyOptions } from '../../../runs/library/verify-options.ts';
import { SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { example, folder } from '../../../test/bin/folder.ts';

const { path, written, remove } = folder();
afterAll(remove);
afterEach(() => vi.restoreAllMocks());

type Run = { readonly record: RunRecord | null };
const recordOf = ({ record }: Run): RunRecord => record ?? expect.unreachable('a shard');

/** The answer and its reasons. `edit` changes the policy as it is stored. */
function gate(before: Run, now: Run, edit: (key: string, value: unknown) => unknown = (_, value) => value) {
  const policy = policySchema.parse(JSON.parse(JSON.stringify(policyOf([recordOf(before)]), edit)));
  const given = {
    path: 'now',
    record: recordOf(now),
    changed: [],
    absent: [],
    repository: { changed: [], namesTrackedFile: true },
  };
  const { answer, reasons } = decideGate(policy, EMPTY_BASELINE, [given], '2027-01-01');
  return `${answer}: ${reasons.map(({ why }) => why).join('; ')}`;
}

/** An hour passes once a progress text matches, so that a time budget ends at the same place on every machine. */
function outOfTimeAt(place: RegExp): Pick<ConformanceOptions, 'timeBudget' | 'jobs' | 'onProgress'> {
  const now = performance.now.bind(performance);
  let passed = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now() + passed);
  const onProgress = (text: string): void => {
    if (place.test(text)) passed = 3_600_000;
  };
  return { timeBudget: '30m', jobs: 1, onProgress };
}

describe('a program under `test effects`', () => {
  cpSync(fileURLToPath(new URL('../../../test/pipelines/shop', import.meta.url)), path, { recursive: true });
  const textOf = (name: string): string => readFileSync(join(path, name), 'utf8');
  const [file, program] = [JSON.parse(textOf('shop.effects.json')), textOf('checkout.mjs')];
  /** It needs two faults: a resumed run that cannot reach a service reports "failed". */
  const faulty = `import fs from 'node:fs';
const resumed = fs.existsSync(process.env.HOME + '/started');
fs.writeFileSync(process.env.HOME + '/started', '');
${program.replace('afterRefund : 75', 'afterRefund : resumed ? 1 : 75')}`;
  const tested = (changes: object, options: EffectsOptions = {}, source = program) => {
    writeFileSync(join(path, 'checkout.mjs'), source);
    const changed = written('shop.effects.json', JSON.stringify({ ...file, ...changes }));
    return testEffects(changed, { yesSandbox: true, ...options });
  };
  let full: Run;
  beforeAll(async () => {
    full = await tested({});
  });

  test('passes its own policy, which leaves nothing open', () => {
    expect(gate(full, full)).toMatch(/^yes: \d+ required checks held$/);
  });

  test('gets a no if a time budget ends before the pair that shows its fault', async () => {
    const cut = await tested({}, outOfTimeAt(/^depth 2: 6 of/), faulty);
    expect(cut.exitCode).toBe(0);
    expect(gate(full, cut)).toMatch(/^no: it is weaker: percent .* at depth 2 is \d+, and must be at least 100$/);
  });

  test('gets a no if the file leaves out more faults, and a yes from a policy without an effort', async () => {
    const fewer = await tested({ without: [...file.without, 'down', 'reply-lost'] }, {}, faulty);
    expect(fewer.exitCode).toBe(0);
    expect(gate(full, fewer)).toBe('no: it is weaker: it leaves out faults that the policy asks for: down, reply-lost');
    expect(gate(fewer, full)).toMatch(/^yes/);
    expect(gate(full, fewer, (key, value) => (key === 'effort' ? undefined : value))).toMatch(
      /^yes: .* leaves open: depth, the share of planned schedules played, the limits, clock in seconds, the faults left out/,
    );
  });

  test('gets a no if --only selects fewer faults', async () => {
    const fewer = await tested({}, { only: 'reply-lost' });
    expect(fewer.exitCode).toBe(0);
    expect(gate(full, fewer)).toMatch(/^no: .*it leaves out faults that the policy asks for: .*down/);
  });

  test('gets a no for less depth, other limits, and a fault that one effect leaves out', async () => {
    const effects = { ...file.effects, seat: { ...file.effects.seat, without: ['down', 'late'] } };
    const limits = { outageTries: 1, runMs: 60_000, settleMs: 600 };
    const reasons = gate(full, await tested({ effects, limits }, { depth: 1 })).split('; ');
    expect(reasons).toEqual([
      'no: it is weaker: depth is 1, and must be at least 2',
      expect.stringMatching(/limits.outageTries is 1, and must be at least \d+$/),
      expect.stringMatching(/limits.runMs is 60000, and must be at most \d+$/),
      'it is weaker: it leaves out faults that the policy asks for: seat: down',
      '1 check no longer required: pairs',
    ]);
  });
});

describe.each(['sink', 'saga', 'coordinator'] as const)('the search of a %s', (role) => {
  const searched = (options: ConformanceOptions) =>
    runConformance(role, 'builtin:reference', { searchOnly: true, runs: 12, ...options });

  test('gets a no for less depth, and for a time budget that ends it', async () => {
    const [usual, shallow] = [await searched({}), await searched({ depth: 2 })];
    expect(gate(usual, shallow)).toBe('no: it is weaker: depth is 2, and must be at least 3');
    expect(gate(shallow, usual)).toMatch(/^yes/);
    const cut = await searched({ runs: 24, ...outOfTimeAt(/\b12\b/) });
    expect(gate(usual, cut)).toMatch(
      /^no: .*percent of the planned schedules played is \d\d, and must be at least 100$/,
    );
  });
});

test('a system gets a no if it has more time to close', async () => {
  const system = JSON.parse(readFileSync(join(example('strict'), '..', 'demo', 'node.system.json'), 'utf8'));
  const tested = (closeMs: number) => {
    const file = written('my.system.json', JSON.stringify({ ...system, limits: { ...system.limits, closeMs } }));
    return runConformance('system', file, { cases: ['act-closes'], sources: [file] });
  };
  const [strict, lax] = [await tested(20_000), await tested(40_000)];
  expect(gate(strict, lax)).toBe('no: it is weaker: limits.closeMs is 40000, and must be at most 20000');
});

test('a simulation gets a no if its scenario file has lost a fault', async () => {
  const [scenario] = SCENARIOS;
  const simulated = (loss: number) => {
    const faults = written('faults.json', JSON.stringify({ ...scenario, faults: { ...scenario?.faults, loss } }));
    return simulate(example('strict'), { faults, runs: 5, workers: 1 });
  };
  expect(gate(await simulated(4), await simulated(0))).toMatch(/^no: it is weaker: faults.loss must be at least 4/);
});

test('an exploration gets a no if it allows fewer faults, or leaves closure out', async () => {
  const verified = (options: VerifyOptions) => verify(example('strict'), { children: 1, runs: 0, ...options });
  const answer = gate(await verified({ allow: 'loss=1' }), await verified({ allow: 'none', closure: false }));
  expect(answer).toMatch(/^no: it is weaker: it allows no losses, .*; it is weaker: it ran without closure/);
});
