/** What the cases say of themselves. */
import { expect, test } from 'vitest';
import { CASES } from '../../../conformance/roles/saga/cases/index.ts';
import { SAGA_RULES } from '../../../conformance/roles/saga/contract/rules.ts';
import { workflowSchema } from '../../../conformance/roles/saga/contract/workflow.ts';
import { Script } from '../../../conformance/roles/saga/mishaps.ts';
import { ORDER } from '../../../conformance/roles/saga/workflows.ts';
import { isClauseId } from '../../../model/registry/index.ts';
import { readWorkflowDocument } from '../../../model/saga/workflow-document.ts';

const documentOf = (each: (typeof CASES)[number]) =>
  typeof each.workflow === 'function' ? each.workflow(1) : (each.workflow ?? ORDER);

test.each(CASES)('$id: its document is a workflow document, and has what the contract promises', (each) => {
  const document = documentOf(each);
  expect(readWorkflowDocument(Buffer.from(JSON.stringify(document)))).toMatchObject({ ok: true });
  expect(workflowSchema.safeParse(document).success).toBe(true);
});

test('ids are unique, and every rule exists', () => {
  expect(new Set(CASES.map(({ id }) => id)).size).toBe(CASES.length);
  const rules = CASES.flatMap(({ clauses, otherwise, doubled = otherwise }) => [...clauses, otherwise, doubled]);
  expect(rules.filter((id) => !isClauseId(id) && !Object.hasOwn(SAGA_RULES, id))).toEqual([]);
});

test('a mishap happens at the calls of its row, and one that no call has come to is known', () => {
  const script = new Script([
    { at: 'do', step: 'a', from: 2, times: 2, what: 'not now' },
    { at: 'undo', what: 'refused' },
  ]);
  const happened = ['a', 'b', 'a', 'a', 'a'].map((step) => script.next('do', step)?.what);
  expect(happened).toEqual([undefined, undefined, 'not now', 'not now', undefined]);
  expect(script.unused?.at).toBe('undo');
  expect(script.next('undo', 'b')?.what).toBe('refused');
  expect(script.unused).toBeUndefined();
});
