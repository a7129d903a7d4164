import { afterAll, expect, test } from 'vitest';
import { importUserModule } from '../../../conformance/io/module.ts';
import { folder } from '../../bin/folder.ts';

const { written, remove } = folder();
afterAll(remove);

test('a module that was pasted with its code fence is refused with that cause', async () => {
  const pasted = written('hooks.ts', '```ts\nexport const createHooks = () => ({});\n```\n');
  await expect(importUserModule(pasted)).rejects.toThrow('begins with a Markdown code fence');
});

test('any other error of a module stays as it is', async () => {
  await expect(importUserModule(written('throws.ts', 'throw new Error("no database");'))).rejects.toThrow(
    'no database',
  );
});
