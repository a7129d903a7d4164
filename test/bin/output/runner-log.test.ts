import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withGitHubCommandsEscaped } from '../../../bin/output/runner-log.ts';
import { seedOr } from '../../search.ts';

const PIECES = [
  '::',
  'warning',
  ' file=a',
  'add-mask',
  '##',
  '[',
  ']',
  '#',
  ':',
  ' ',
  '\t',
  '\u0085',
  '\n',
  '\r',
  '<',
  '{',
];
const texts = fc.array(fc.constantFrom(...PIECES), { maxLength: 12, size: 'max' }).map((pieces) => pieces.join(''));
const isCommand = (line: string) => /^[\s\u0085]*::(warning|add-mask)( .*)?::|##\[/.test(line);

test('no line of a defused text is a command', async () => {
  const law = fc.property(
    texts,
    (text) =>
      !withGitHubCommandsEscaped(text)
        .split(/[\r\n]/)
        .some(isCommand),
  );
  await fc.assert(law, { seed: seedOr(1), numRuns: 2_000, examples: [['a\n  ::warning::b'], ['<a>###[warning]']] });
});

test('JSON keeps its value', () => {
  const value = { said: '##[warning]a\n::warning::b' };
  const text = withGitHubCommandsEscaped(JSON.stringify(value, null, 2));
  expect([JSON.parse(text), text.includes('##[')]).toEqual([value, false]);
});

test('other text stays as it is', () => {
  const text = 'Foo::Bar::baz\n::1 is loopback\n::selection { color: red }\n## [0.5.0]';
  expect(withGitHubCommandsEscaped(text)).toBe(text);
});
