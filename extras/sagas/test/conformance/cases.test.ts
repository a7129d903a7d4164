/** What the cases say of themselves. */
import { expect, test } from 'vitest';
import { CASES } from '../../../../extras/sagas/conformance/cases/index.ts';
import { SAGA_RULES } from '../../../../extras/sagas/conformance/contract/rules.ts';
import { workflowSchema } from '../../../../extras/sagas/conformance/contract/workflow.ts';

import { isClauseId } from '../../../../model/registry/index.ts';
import { readWorkflowDocument } from '../../../../model/saga/workflow-document.ts';

test.each(CASES)('$id: its document is a workflow document, and has what the contract promises', (each) => {
  const [document] = each.scenario.workflows;
  expect(readWorkflowDocument(Buffer.from(JSON.stringify(document)))).toMatchObject({ ok: true });
  expect(workflowSchema.safeParse(document).success).toBe(true);
});

test('ids are unique, and every rule exists', () => {
  expect(new Set(CASES.map(({ id }) => id)).size).toBe(CASES.length);
  const rules = CASES.flatMap(({ clauses, otherwise = '', doubled = otherwise }) => [...clauses, otherwise, doubled]);
  expect(rules.filter((id) => !isClauseId(id) && !Object.hasOwn(SAGA_RULES, id))).toEqual([]);
});
