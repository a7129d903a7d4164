import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lintWorkflow, WORKFLOW_RULES } from '../../../../extras/sagas/lint/index.ts';
import { readWorkflowDocument, type WorkflowDocument } from '../../../../model/saga/workflow-document.ts';

const FOLDER = new URL('../../../../examples/workflows/', import.meta.url);
const EXAMPLES = readdirSync(FOLDER);

type Json = Record<string, unknown>;
type Edit = readonly [path: string, value?: unknown];

/** An example with one thing changed, or left out if there is no value. */
function edited(example: string, ...edits: readonly Edit[]): WorkflowDocument {
  const json = JSON.parse(readFileSync(new URL(example, FOLDER), 'utf8')) as Json;
  for (const [path, value] of edits) {
    const names = path.split('.');
    const last = names.pop() ?? '';
    const place = names.reduce((at, name) => at[name] as Json, json);
    if (value === undefined) delete place[last];
    else place[last] = value;
  }
  const read = readWorkflowDocument(Buffer.from(JSON.stringify(json)));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

const ORDER = 'order-payment-shipment.workflow.json';
const ACCESS = 'access-revocation.workflow.json';
const PROCUREMENT = 'procurement.workflow.json';

const DAY = 86_400_000;

const OTHER_STEP = {
  step: 'survey',
  class: 'read-only',
  provider: { name: 'survey' },
  record: { source: 'survey', observed_version: 'version' },
  forward: { operation: 'GET /survey' },
  retries: { attempts: 1, backoff_ms: 1 },
};

/** What is changed, the rule that must notice, the place that it names, and the clause that it cites first. */
const FAULTS: readonly (readonly [rule: string, pointer: string, clause: string, example: string, ...edits: Edit[]])[] =
  [
    ['ends-named', '/ends', 'SAGA-05', ORDER, ['ends.escalated']],
    ['residual-end', '/steps/1/compensation/residual', 'SAGA-05', ORDER, ['ends.partially_resolved']],
    ['invariants-stated', '/invariants', 'SAGA-06', ORDER, ['invariants', []]],
    ['invariants-stated', '/invariants/0/never/stands', 'SAGA-06', ORDER, ['invariants.0.never.stands', ['gift']]],
    [
      'invariants-of-effects',
      '/invariants/0/never/without',
      'SAGA-06',
      ORDER,
      ['steps.3', OTHER_STEP],
      ['invariants.0.never.without', ['order', 'survey']],
    ],
    ['saga-owner', '', 'SAGA-10', ORDER, ['owner']],
    ['parties-told', '/parties', 'SAGA-07', ORDER, ['parties', [{ party: 'customer', told_of: ['success'] }]]],
    ['saga-record', '', 'SAGA-23', ORDER, ['workflow_version']],
    ['unique-steps', '/steps/3/step', 'SAGA-54', ORDER, ['steps.3', { ...OTHER_STEP, step: 'order' }]],
    ['dependency-graph', '/steps/0/after', 'SAGA-41', PROCUREMENT, ['steps.0.after', ['budget']]],
    ['dependency-graph', '/steps/0/after', 'SAGA-41', ORDER, ['steps.0.after', ['gift']]],
    ['step-class', '/steps/0', 'SAGA-12', ORDER, ['steps.0.class']],
    ['step-record', '/steps/2/record', 'SAGA-17', ACCESS, ['steps.2.record.owner']],
    ['forward-contract', '/steps/1/forward', 'SAGA-33', ORDER, ['steps.1.forward.idempotency_key']],
    ['inverse-defined', '/steps/2', 'SAGA-30', ORDER, ['steps.2.compensation']],
    ['inverse-contract', '/steps/1/compensation', 'SAGA-32', ORDER, ['steps.1.compensation.precondition']],
    ['inverse-contract', '/steps/1/compensation', 'SAGA-37', ORDER, ['steps.1.compensation.owner']],
    [
      'inverse-keys',
      '/steps/1/compensation/idempotency_key',
      'SAGA-33',
      ORDER,
      ['steps.1.compensation.idempotency_key', 'charge/{saga}'],
    ],
    ['inverse-authorized', '/steps/1/compensation', 'SAGA-63', ORDER, ['steps.1.compensation.authorized_by']],
    ['residual-named', '/steps/1/compensation', 'SAGA-01', ORDER, ['steps.1.compensation.residual']],
    ['provider-known', '/steps/0/provider', 'SAGA-38', ORDER, ['steps.0.provider.commitment']],
    ['risky-provider', '/steps/0/provider', 'SAGA-81', ORDER, ['steps.0.provider.remembers_keys', false]],
    [
      'remote-agent',
      '/steps/1/provider/commitment',
      'SAGA-46',
      PROCUREMENT,
      ['steps.1.provider.commitment', 'task completed'],
    ],
    ['remote-agent', '/steps/1/provider', 'SAGA-47', PROCUREMENT, ['steps.1.provider.retained']],
    ['retry-budget', '/steps/0', 'SAGA-53', ORDER, ['steps.0.retries']],
    ['key-lifetime', '/steps/1/retries', 'SAGA-54', ACCESS, ['steps.1.retries.backoff_ms', DAY / 2]],
    ['key-recovery', '/steps/1/forward', 'SAGA-54', ACCESS, ['steps.1.forward.deadline_ms', DAY + 1]],
    [
      'key-recovery',
      '/steps/1/compensation',
      'SAGA-54',
      ACCESS,
      ['steps.1.provider.status', 'none'],
      ['steps.1.provider.one_at_a_time', true],
    ],
    ['key-recovery', '/steps/1/provider', 'SAGA-54', ORDER, ['steps.1.retries.backoff_ms', 7 * DAY]],
    [
      'key-stable',
      '/steps/1/compensation/idempotency_key',
      'SAGA-33',
      ORDER,
      ['steps.1.compensation.idempotency_key', 'refund/{a random id for each try}'],
    ],
    [
      'key-of-saga',
      '/steps/1/forward/idempotency_key',
      'SAGA-33',
      ORDER,
      ['steps.1.forward.idempotency_key', 'charge/{customer}/{sum}'],
    ],
    ['coordination', '/coordination', 'SAGA-44', ORDER, ['coordination', 'events']],
    ['coordination', '/coordination', 'SAGA-45', ORDER, ['coordination', 'events'], ['risk_tier', 'ordinary']],
    ['failed-inverse', '', 'SAGA-43', ORDER, ['after_failed_inverse']],
    ['emergency-authority', '/emergency', 'SAGA-65', ORDER, ['emergency.valid_ms']],
    ['reviewed', '', 'SAGA-77', ORDER, ['reviewed_by']],
    ['irreversible-last', '/steps/2/after', 'SAGA-21', ACCESS, ['steps.2.after', ['sign-in']]],
  ];

describe('the lint of workflows', () => {
  test.each(EXAMPLES)('%s has no findings', (example) => {
    expect(lintWorkflow(edited(example))).toEqual([]);
  });

  test.each(FAULTS.map(([rule, pointer, clause, example, ...edits]) => ({ rule, pointer, clause, example, edits })))(
    '$rule notices it at "$pointer" and cites $clause',
    ({ rule, pointer, clause, example, edits }) => {
      const found = lintWorkflow(edited(example, ...edits));
      expect(found.map((each) => [each.rule, each.pointer, each.clauses[0]])).toEqual([[rule, pointer, clause]]);
    },
  );

  test('a cycle is reported at each of its steps, because each can break it', () => {
    const found = lintWorkflow(edited(ORDER, ['steps.0.after', ['payment']]));
    expect(found.map(({ rule, pointer }) => `${rule} ${pointer}`)).toEqual([
      'dependency-graph /steps/0/after',
      'dependency-graph /steps/1/after',
    ]);
  });

  test('retries that end just before the key is forgotten have no findings', () => {
    expect(lintWorkflow(edited(ACCESS, ['steps.1.retries.backoff_ms', DAY / 2 - 1]))).toEqual([]);
  });

  test.each([
    ['charge/{saga}/{attempt}', ['key-stable']],
    ['charge/{sagaId}/{retryCount}', ['key-stable']],
    ['charge-<uuid>', ['key-stable']],
    ['charge/{saga}/{timestamp}', ['key-stable']],
    ['a new UUID for each call', ['key-stable']],
    ['charge', ['key-of-saga']],
    ['{workflow}/charge', ['key-of-saga']],
    ['charge/{order_total}', ['key-of-saga']],
    ['a hash of the body', ['key-of-saga']],
    ['retry-charge/{saga_uuid}', []],
    ['charge/{workflowId}', []],
    ['charge/{order_id}', []],
    ['the id of the saga and the step, the same for every retry', []],
    ['a random UUID that is stored with the intention', []],
  ])('the key %j gets %j', (key, rules) => {
    expect(lintWorkflow(edited(ORDER, ['steps.1.forward.idempotency_key', key])).map(({ rule }) => rule)).toEqual(
      rules,
    );
  });

  test('each rule has a fault that shows it', () => {
    const shown = new Set(FAULTS.map(([rule]) => rule));
    expect(WORKFLOW_RULES.map(({ id }) => id).filter((id) => !shown.has(id))).toEqual([]);
  });

  test('what cannot be read is refused with its place', () => {
    const read = readWorkflowDocument(
      Buffer.from('{"format":"composite-finality/workflow","version":1,"workflow":"w"}'),
    );
    expect(read).toMatchObject({
      ok: false,
      problems: [{ pointer: '/steps', reason: expect.stringContaining('missing') }],
    });
  });
});
