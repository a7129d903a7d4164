// The rest of the library in the sandbox of Jest, whose globals, `process` and loader are not those of Node.
const { dirname, join } = require('node:path');
const finality = require('composite-finality');
const { compositeModel } = require('composite-finality/fast-check');
const fc = require('fast-check');

const packaged = (path) => join(dirname(require.resolve('composite-finality/package.json')), path);
const invoice = packaged('examples/invoice-strict.composite.json');
const expectPass = ({ ok, text }) => expect(ok || text).toBe(true);
jest.setTimeout(600_000);

it('loads every subpath', () => {
  for (const subpath of Object.keys(require('composite-finality/package.json').exports))
    expect(Object.keys(require(join('composite-finality', subpath)))).not.toEqual([]);
});

it('shares its classes between subpaths', () => {
  expect(() => compositeModel('none.json')).toThrow(finality.InputError);
});

it.each([
  ['sink', `module:${packaged('starters/sink.ts')}`, { cases: ['timer-log-empty', 'crash-keeps-the-promise'] }],
  ['sink', 'builtin:reference', { searchOnly: true, runs: 10 }],
  ['saga', 'builtin:reference', { cases: ['reply-lost'] }],
  ['log', 'sqlite:decisions.db', { cases: ['crash-keeps-decisions'] }],
])('tests a %s (%#)', async (role, target, options) => {
  expectPass(await finality.runConformance(role, target, options));
});

it('finds a bug of a draft with fast-check', async () => {
  const { plans, run } = compositeModel(invoice, { draft: 'reference+M-17' });
  const theorem = fc.property(plans, (plan) => run(plan).assertHolds('T1'));
  await expect(async () => fc.assert(theorem, { seed: 1, numRuns: 2_000 })).rejects.toMatchObject({
    cause: { message: expect.stringContaining('T1') },
  });
});

it('verifies files of a protocol and of a system', async () => {
  expectPass(await finality.verify(packaged('examples/protocols/two-phase-commit.ts'), { children: 2 }));
  expect((await finality.verify(packaged('examples/systems/two-phase-hasty.ts'))).exitCode).toBe(1);
});
