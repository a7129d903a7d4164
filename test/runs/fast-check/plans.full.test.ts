/** What drawn plans catch, and that they blame no reference. docs/explanation/figures.md has these figures. */
import { readFileSync } from 'node:fs';
import { compositeModel, type Model, taskModel } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DELEGATION_MUTATIONS } from '../../../model/delegation/mutations.ts';
import { EXPECTED_VERDICTS } from '../../../model/registry/expected-verdicts.ts';
import { checkWithoutThrowing } from '../../../runs/fast-check/details.ts';
import { EVERY_KIND_OF_TASK, taskExample } from '../../../runs/inputs/examples.ts';
import { sizeOf } from '../../search.ts';

const INVOICE = 'examples/invoice-strict.composite.json';

async function shrunkPlan(
  { plans, run }: Model<string, object>,
  property: string,
): Promise<readonly object[] | undefined> {
  const holds = fc.property(plans, (plan) => run(plan).violation(property) === undefined);
  return (await checkWithoutThrowing(holds, { seed: 1, numRuns: 2_000 })).counterexample?.[0];
}

function summaryOf(mutants: readonly { id: string; plan: readonly object[] | undefined }[]) {
  const sizes = mutants.flatMap(({ plan }) => plan?.length ?? []).sort((a, b) => a - b);
  const missed = mutants.filter(({ plan }) => plan === undefined).map(({ id }) => id);
  return { mutants: mutants.length, missed, medianEntries: sizes[sizes.length >> 1] };
}

test('2,000 plans catch the simulated mutants of composites', async () => {
  const simulated = EXPECTED_VERDICTS.filter(({ judgedBy }) => judgedBy === 'simulator');
  const mutants = simulated.map(async ({ id, caughtBy }) => ({
    id,
    plan: await shrunkPlan(compositeModel(INVOICE, { draft: `reference+${id}` }), String(caughtBy[0]?.by)),
  }));
  expect(summaryOf(await Promise.all(mutants))).toEqual({ mutants: 51, missed: [], medianEntries: 1 });
});

test('2,000 plans catch the mutants of the gate', async () => {
  const harmful = DELEGATION_MUTATIONS.filter(({ caughtBy }) => caughtBy.length > 0);
  const mutants = harmful.map(async ({ id, caughtBy, example = 'purchase', taskClass }) => {
    const task = {
      ...JSON.parse(readFileSync(taskExample(example), 'utf8')),
      ...(taskClass && { task_class: taskClass }),
    };
    return { id, plan: await shrunkPlan(taskModel(task, { draft: `gate-reference+${id}` }), String(caughtBy[0])) };
  });
  expect(summaryOf(await Promise.all(mutants))).toEqual({ mutants: 32, missed: [], medianEntries: 2 });
});

const modelOf = (file: string, options = {}): Model<string, object> =>
  file.endsWith('.task.json') ? taskModel(file, options) : compositeModel(file, options);

test.each([INVOICE, 'examples/invoice-mail-mitigation.composite.json', ...EVERY_KIND_OF_TASK])(
  'the reference keeps all its properties under the plans for document %#',
  async (file) => {
    const { plans, run } = modelOf(file);
    const numRuns = sizeOf({ sample: file === INVOICE ? 20_000 : 4_000, whole: 100_000 });
    await fc.assert(
      fc.property(plans, (plan) => run(plan).assertHolds()),
      { numRuns },
    );
  },
);

test.each([
  [INVOICE, 'reference+coordinator=rogue'],
  [taskExample('transfers'), 'gate-reference'],
])('the manual has every entry that is drawn for document %#', async (file, draft) => {
  const entries = (await fc.sample(modelOf(file, { draft }).plans, { numRuns: 500 })).flat();
  const names = new Set(entries.map((entry) => Object.values(entry)[0]));
  const page = readFileSync('docs/generated/plan-entries.md', 'utf8');
  expect(names.size).toBeGreaterThan(20);
  expect([...names].filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
});
