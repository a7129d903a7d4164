/** Foreign text in a message: whole if it is short, and never cut within a word, which may be a secret. */
import { expect, test } from 'vitest';
import { excerpt, MAX_EXCERPT } from '../../model/excerpt.ts';
import { createSecretHider } from '../../runs/secrets.ts';

const SECRET = 'QRSTUVWXYZ0123456789';

test('a text within the limit stays whole', () => {
  const text = 'x'.repeat(MAX_EXCERPT);
  expect(excerpt(text)).toBe(text);
});

test('no part of a secret is shown, wherever the limit falls in it', () => {
  const conceal = createSecretHider([], { MY_TOKEN: SECRET });
  for (let before = MAX_EXCERPT - SECRET.length - 2; before <= MAX_EXCERPT; before++)
    expect(conceal(excerpt(`${'x'.repeat(before)} ${SECRET} and more`))).toMatch(
      /^[x *]* \(and \d+ more characters\)$/,
    );
});

test('a long text without spaces still shows how it begins', () => {
  expect(excerpt('['.repeat(MAX_EXCERPT + 7))).toBe(`${'['.repeat(MAX_EXCERPT)} (and 7 more characters)`);
});
