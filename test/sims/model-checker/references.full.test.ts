/** `finality verify` passes the references of composites and of the gate, with the faults that it allows by default. */
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { sizeOf } from '../../search.ts';

const TASK = fileURLToPath(new URL('../../../examples/a2a/report-upload.task.json', import.meta.url));
/** Three children have ten million states. */
const CHILDREN = sizeOf({ sample: 2, whole: 3 });

const { finality, remove } = folder();
afterAll(remove);

function expectPass(...options: readonly string[]): void {
  const { code, out, err } = finality(['verify', ...options]);
  expect(code, `${out}${err}`).toBe(0);
}

test(`every schedule of ${CHILDREN} children that may refuse`, () => {
  expectPass('--children', `${CHILDREN}`, '--allow', 'usual,refusal');
});

test('every schedule of a delegated task, with liveness', () => expectPass(TASK, '--liveness'));
