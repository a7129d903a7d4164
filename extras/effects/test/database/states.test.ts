import { expect, test } from 'vitest';
import { statesIn } from '../../../../extras/effects/database/states.ts';

test.each([
  ["update orders set state = 'paid' where id = 'o-1' and state = 'AWAITING_PAYMENT'", "'paid', 'AWAITING_PAYMENT'"],
  ["update people set state = 'Texas', marital_status = 'divorced', age = 41", undefined],
  ["update users set password = 'open' -- was 'closed'", undefined],
])('the states of %s are %s', (text, states) => {
  expect(statesIn(text, 'postgres')).toBe(states);
});
