import { expect, test } from 'vitest';
import { createSecretHider, LoggedValues } from '../../runs/secrets.ts';

const values = new LoggedValues();
values.add({
  state: { token: { count: 0 }, fencingToken: 7, password: 'let me in', apiKey: 90210777, note: 'secret=opensesame' },
});
const conceal = createSecretHider([], {}, [], [], values);

test.each(['token: not reported', 'token = {count: 0, black: false}', 'fencingToken = 7'])(
  '"%s" quotes no secret of the log, and stays',
  (text) => expect(conceal(text)).toBe(text),
);

test.each([
  ['password = "let me in"', 'password = ***'],
  ['apiKey: 90210777', 'apiKey: ***'],
  ['note = secret=opens…', 'note = secret=***'],
  ['token = "of the model"', 'token = ***'],
])('the value in %s is hidden', (text, hidden) => expect(conceal(text)).toBe(hidden));
