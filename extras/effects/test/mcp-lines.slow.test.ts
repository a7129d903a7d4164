/** An MCP server over stdio exchanges lines, which only a line feed ends. */
import { expect, test } from 'vitest';
import { fileOf, only, tester } from './tested.ts';

const { tested } = tester();

test('a text with a line separator reaches a server that uses readline, and comes back', async () => {
  const text = { name: '{order}\u2028' };
  const note = { do: { tool: 'add', with: text }, undo: { tool: 'remove', with: text }, list: { tool: 'all' } };
  const { exitCode, text: report } = await tested({ ...fileOf('notes'), effects: { note }, ...only('repeat') });
  expect(exitCode, report).toBe(0);
});
