/** Each mutant of hooks in the case that is known to catch it. */
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { HOOKS_CASES } from '../../../conformance/hooks/cases/cases.ts';
import type { HookCall } from '../../../conformance/kit/sink/hooks.ts';
import { HOOKS_REASONS } from '../../../properties/results/reasons/hooks.ts';
import { KNOWN } from '../../known.ts';
import { sample } from '../../level.ts';
import { fixOf, harmOf, pattern } from '../../sentences.ts';
import { OnProvider } from './designs.ts';
import { LEASE_BUGS, MYSQL_BUGS, POOLED_BUGS, POSTGRES_BUGS, WALLET_BUGS } from './ledger-bugs.ts';
import { type Design, MUTANTS } from './mutants.ts';
import { expectPinnedVerdict } from './pinned-verdicts.ts';
import { blamedIn, testDesign, testModule } from './run.ts';

test.concurrent.each(sample(Object.entries(MUTANTS), 6))(
  '%s',
  { ...KNOWN },
  async (name, [hook, code, killedBy, design]) => {
    const { result, text } = await testDesign(design, { cases: [`hooks-${killedBy}`] });
    expect(blamedIn(result), text).toEqual([`${hook} hooks/${code}`]);
    expectPinnedVerdict('mutants', name, { result, text });
    const harm = harmOf(`hooks/${code}`, { hook: hook.toLowerCase() });
    expect(text).toMatch(pattern`FAIL  ${harm}.*calls ${hook.toLowerCase()} for .*Fix `);
  },
);

test('a post that fails after a kill, where no books are seen, names reserve too; and no gap is about a reverse that is not there', async () => {
  const [, , , design] = MUTANTS.ownHoldInMemory ?? expect.unreachable();
  const { result, text } = await testDesign(design, { cases: ['hooks-restarts'] });
  expect(text).toMatch(pattern`FAIL  ${harmOf('hooks/hold-not-posted', { hook: 'post' })}`);
  expect(result.unseen.join()).not.toContain('reverse');
});

test('no fix for an outcome that is still open offers absent or refused', async () => {
  const [, , , design] = MUTANTS.postLosesItsJob ?? expect.unreachable();
  const { text } = await testDesign(design, { cases: ['hooks-plain'] });
  const [advice] = /Cause .*Seen /s.exec(text) ?? [];
  expect(advice).toMatch(fixOf('hooks/stays-open'));
  expect(advice).not.toMatch(/absent|refused/);
});

test('a post that changes the amount is blamed itself, also just after a release', async () => {
  const design: Design = (setting) => {
    const hooks = new OnProvider(setting);
    return Object.assign(hooks, {
      post: (call: HookCall) => hooks.charge(call, {}, { amount: Number(call.act.amount) - 1 }),
    });
  };
  const { result, text } = await testDesign(design, { cases: ['hooks-release-of-one'] });
  expect(blamedIn(result), text).toEqual(['post hooks/other-act']);
});

test('a reserve that holds and says "not now" is not told of a fault that never was', async () => {
  const design: Design = (setting) => {
    const hooks = new OnProvider(setting);
    return Object.assign(hooks, { reserve: (call: HookCall) => hooks.hold(call).then(() => 'not now') });
  };
  const { result, text } = await testDesign(design, { cases: ['hooks-plain'] });
  expect(blamedIn(result), text).toEqual(['reserve hooks/unclear-as-not-now']);
  expect(text.replace(/\s+/g, ' ')).toContain('"not now" says that no hold was made');
});

describe('a module whose reverse sends nothing to the test provider', () => {
  const tested = (more: (right: OnProvider) => object) =>
    testDesign((setting) => Object.assign(new OnProvider(setting), more(new OnProvider(setting))), {
      cases: ['hooks-reverse'],
    });

  test('passes as in 0.3.0 if it throws, with a warning, and fails if it is declared', async () => {
    const reverse = () => Promise.reject(new TypeError('misspelt'));
    const design: Design = (setting) => Object.assign(new OnProvider(setting), { reverse });
    const cases = ['hooks-plain', 'hooks-reverse'];
    const { exitCode, text } = await testDesign(design, { cases });
    expect([exitCode, text]).toEqual([0, expect.stringMatching(/reverse fails before.*misspelt/s)]);
    const module = `export const createHooks = (setting) => Object.assign(new designs.OnProvider(setting), { reverse: ${reverse} });`;
    expect((await testModule(module, { cases }, 'reversible:')).exitCode).toBe(1);
  });

  test('is blamed if it only says done', async () => {
    const { result, text } = await tested(() => ({ reverse: () => 'done' }));
    expect(blamedIn(result), text).toEqual(['reverse hooks/done-without-effect']);
  });

  test('skips the case if lookup finds the refund in its own books', async () => {
    const refunds = new Set<string>();
    const { result } = await tested((right) => ({
      reverse: ({ idempotencyKey }: HookCall) => refunds.add(idempotencyKey) && 'done',
      lookup: (call: HookCall) => (refunds.has(call.idempotencyKey) ? 'done' : right.lookup(call)),
    }));
    expect(result.cases).toMatchObject([{ verdict: { verdict: 'not applicable' } }]);
  });
});

test('a module that is called reversible and has no reverse is unusable', async () => {
  const { exitCode, text } = await testModule(
    'export const createHooks = (setting) => new designs.OnProvider(setting);',
    { cases: ['hooks-reverse'] },
    'reversible:',
  );
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([3, expect.stringContaining('it has no hook reverse')]);
});

test('a slow reserve that holds anew after the release has closed its key is blamed itself', async () => {
  const [, , , design] = MUTANTS.reserveAgainAfterVoid ?? expect.unreachable();
  const slow: Design = (setting) => {
    const [hooks, inner] = [design(setting), Object(design(setting))];
    return Object.assign(hooks, { reserve: (call: HookCall) => sleep(200).then(() => inner.reserve(call)) });
  };
  const { result, text } = await testDesign(slow, { cases: ['hooks-release-meets-reserve'] });
  expect(blamedIn(result), text).toEqual(['reserve hooks/revived']);
});

test('every case has a mutant, and so has every reason that needs no list and no real kill', () => {
  const all = [MUTANTS, WALLET_BUGS, POSTGRES_BUGS, MYSQL_BUGS, LEASE_BUGS, POOLED_BUGS].flatMap((table) =>
    Object.values(table),
  );
  const idle = HOOKS_CASES.filter(({ id }) => !all.some(([, , killedBy]) => id === `hooks-${killedBy}`));
  expect(idle.map(({ id }) => id)).toEqual([]);
  const unseen = Object.keys(HOOKS_REASONS).filter((name) => !all.some(([, code]) => name === `hooks/${code}`));
  expect(unseen).toEqual(['hooks/forgotten', 'hooks/half-done']);
});
