/** A document that the lint refuses, and a gate that says no, stay so if one use of a name is renamed. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lintWorkflow } from '../../../extras/sagas/lint/index.ts';
import { readCompositeDocument } from '../../../model/composite/composite-document.ts';
import { readTaskDocument } from '../../../model/delegation/task-document.ts';
import { readDocument, readerFromSchema } from '../../../model/files/document.ts';
import { readWorkflowDocument } from '../../../model/saga/workflow-document.ts';
import { DOCUMENT_MUTATIONS } from '../../../properties/lint/document-mutations.ts';
import { lint } from '../../../properties/lint/index.ts';
import {
  baselineSchema,
  decideGate,
  EMPTY_BASELINE,
  policyOf,
  policySchema,
  type RunRecord,
  updatedBaseline,
} from '../../../reports/index.ts';
import { placedChecksOf } from '../../../reports/policy/baseline.ts';
import { storedFiles } from '../../../test/released/stored.ts';
import { expectNoneGreen, renamed, renamingsOf, usesIn } from '../../../test/renamed/renaming.ts';
import { SAMPLES } from '../../../test/reports/formats/runs.ts';
import { sizeOf } from '../../../test/search.ts';

const DRAWS = sizeOf({ sample: 100, whole: 2_000 });

const example = (name: string) =>
  JSON.parse(readFileSync(new URL(`../../../examples/${name}`, import.meta.url), 'utf8'));
const bytesOf = (value: unknown): Uint8Array => Buffer.from(JSON.stringify(value, null, 1));
const hasNoMust = (findings: readonly { readonly level: string }[]) => findings.every(({ level }) => level !== 'MUST');

async function expectAllStayRed<Input>(inputs: readonly Input[], isGreen: (input: Input) => boolean): Promise<void> {
  expect(inputs.map(isGreen)).not.toContain(true);
  const all = inputs.flatMap((input) => renamingsOf(usesIn(input), input).map((each) => ({ ...each, input })));
  await expectNoneGreen(all, DRAWS, ({ input, use, to }) => isGreen(renamed(input, use, to)));
}

const invoice = example('invoice-strict.composite.json');
const order = example('workflows/order-payment-shipment.workflow.json');

test('no refused composite is accepted', () =>
  expectAllStayRed(
    [example('invoice-mail.composite.json'), ...DOCUMENT_MUTATIONS.map(({ mutate }) => mutate(invoice))],
    (input) => {
      const read = readCompositeDocument(bytesOf(input));
      return read.ok && hasNoMust(lint(read.value));
    },
  ));

test('no refused workflow is accepted', () => {
  const [first, ...others] = order.steps;
  const withFirst = (changes: object) => ({ ...order, steps: [{ ...first, ...changes }, ...others] });
  return expectAllStayRed(
    [withFirst({ after: [others.at(-1).step] }), withFirst({ compensation: undefined })],
    (input) => {
      const read = readWorkflowDocument(bytesOf(input));
      return read.ok && hasNoMust(lintWorkflow(read.value));
    },
  );
});

test('no gate says yes to a weaker run, or to a violation whose excuse has expired', async () => {
  const [held, broken] = [SAMPLES.held, SAMPLES.sink] as [RunRecord, RunRecord];
  const tried = (weight: number): RunRecord => ({
    ...held,
    header: { ...held.header, plan: { scenarios: [{ faults: { loss: weight } }] } },
  });
  const violated = { ...broken, checks: broken.checks.filter(({ verdict }) => verdict !== 'not judged') };
  const isYes = (files: { readonly policy: unknown; readonly baseline: unknown }, record: RunRecord): boolean => {
    const [policy, baseline] = [policySchema.safeParse(files.policy), baselineSchema.safeParse(files.baseline)];
    const given = [{ path: 'run', record, changed: [], absent: [] }];
    return (
      policy.success && baseline.success && decideGate(policy.data, baseline.data, given, '2027-01-01').answer === 'yes'
    );
  };
  const excused = (expires: string) => ({
    policy: policyOf([violated]),
    baseline: updatedBaseline(EMPTY_BASELINE, placedChecksOf([violated]), {
      reason: 'known',
      owner: 'payments',
      expires,
    }),
  });
  const asking = { policy: policyOf([tried(4)]), baseline: EMPTY_BASELINE };
  expect([isYes(asking, tried(4)), isYes(excused('2027-01-01'), violated)]).toEqual([true, true]);
  await expectAllStayRed([asking], (files) => isYes(files, tried(1)));
  await expectAllStayRed([excused('2026-12-31')], (files) => isYes(files, violated));
});

const task = JSON.parse(storedFiles('9d641e7').get('documents/purchase.task.json') ?? '');
const readPolicy = (bytes: Uint8Array) =>
  readDocument(bytes, { name: 'policy', kind: /^policy$/, read: readerFromSchema(policySchema), namesLines: true });

test.each([
  ['composite', readCompositeDocument, invoice, 'no_prepare'],
  ['workflow', readWorkflowDocument, order, 'remembers_keys'],
  ['workflow', readWorkflowDocument, order, 'compensated'],
  ['task', readTaskDocument, task, 'delegated_to'],
  ['policy', readPolicy, policyOf([SAMPLES.held as RunRecord]), 'atLeast'],
] as const)('a %s names the line and the nearest name of a misspelt field', (_, read, value, field) => {
  const lines = Buffer.from(bytesOf(value)).toString().replace(`"${field}":`, `"${field}x":`).split('\n');
  const line = lines.findIndex((each) => each.includes(`"${field}x"`)) + 1;
  const problem = { reason: expect.stringMatching(`^line ${line}: `), remedy: expect.stringContaining(`"${field}"`) };
  expect(read(Buffer.from(lines.join('\n')))).toMatchObject({
    problems: expect.arrayContaining([expect.objectContaining(problem)]),
  });
});
