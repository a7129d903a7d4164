/** `finality saga`: its exit codes can alert somebody, and what it is given may be anything. */
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { recoverySchema } from '../../../../properties/results/recovery.ts';
import { folder } from '../../../../test/bin/folder.ts';
import { ENDED, EXAMPLE, journalOf, lines } from '../recovery/journal-words.ts';

const { finality, written, remove } = folder();
afterAll(remove);

const example = fileURLToPath(EXAMPLE);
const AT = ['--at', '2026-12-21T03:00:00Z'];

test('a saga that hangs gives exit code 1, and everything about it as JSON that fits its schema', () => {
  const { code, out } = finality(['saga', example, ...AT, '--json']);
  expect(code).toBe(1);
  expect(recoverySchema.strict().parse(JSON.parse(out)).sagas).toHaveLength(1);
});

test('a settled one gives 0, also from standard input, and 2 if the journal is damaged elsewhere', () => {
  const whole = journalOf([...lines(), ...ENDED]);
  expect(finality(['saga', '-', ...AT], whole)).toMatchObject({ code: 0, err: '' });
  const { code, out } = finality(['saga', '-', ...AT], `${whole}{"seq":20`);
  expect(code).toBe(2);
  expect(out).toContain('standard input, line 22: it is torn off');
});

test('names, reasons and keys of a hostile journal stay on their line', () => {
  const hostile = journalOf(lines())
    .replaceAll('no stock', '\\u001b[2Jno\\nstock\\u202e')
    .replaceAll('order-4711', '\\u001b[1m');
  const { out } = finality(['saga', written('hostile.ndjson', hostile), ...AT]);
  expect(out).toContain('\\u{1b}[2Jno\\u{a}stock\\u{202e}');
  // biome-ignore lint/suspicious/noControlCharactersInRegex: that is what must not be there
  expect(out).not.toMatch(/[\u001b\u202e]/);
});

test.each([
  [['saga', 'gone.ndjson'], 65, 'there is no such file'],
  [['saga', example, '--at', 'yesterday'], 64, 'say a time with its zone'],
  [['saga', example, '--saga', 'order-1'], 64, 'no entry names it'],
  [['saga', example, '--html', example], 64, 'it may not be a journal'],
])('%j is refused with what to do', (args, code, says) => {
  const refused = finality(args);
  expect(refused.code).toBe(code);
  expect(refused.err).toContain(says);
});

test('a file without any saga is no answer that all is well', () => {
  const { code, err } = finality(['saga', written('empty.ndjson', '{"a":1}\n')]);
  expect(code).toBe(65);
  expect(err).toContain('line 1');
});
