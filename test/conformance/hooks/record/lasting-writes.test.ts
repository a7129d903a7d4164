import { expect, test } from 'vitest';
import { Script } from './script.ts';

const WRONG_BALANCE = { hook: 'post', code: 'hooks/wrong-balance' } as const;
const WRITE = 'INSERT INTO journal VALUES ($1)';

/** A post sends these statements in one transaction, and then `atTheEnd` runs. Returns what the report says of each write. */
function remarksOnWrites(texts: readonly string[], atTheEnd = (_: Script): unknown => undefined) {
  const script = new Script();
  const order = script.order();
  const end = script.call('post', order);
  for (const text of ['BEGIN', ...texts]) script.sql('a', text, { parameters: [order.key] });
  atTheEnd(script);
  end('done');
  const steps = script.stepList(WRONG_BALANCE, order);
  return script
    .linesOf(steps)
    .flatMap((line) => /INSERT.* → 1 row(?:, ([a-z ]+))?/.exec(line)?.map((remark) => remark ?? 'lasts')[1] ?? []);
}

test.each(['ROLLBACK TO SAVEPOINT outer1', 'rollback to "outer1"'])(
  '%s undoes the writes since that savepoint',
  (rollback) => {
    const texts = [WRITE, 'SAVEPOINT outer1', WRITE, 'SAVEPOINT inner2', WRITE, rollback, WRITE, 'COMMIT'];
    expect(remarksOnWrites(texts)).toEqual(['lasts', 'undone later', 'undone later', 'lasts']);
  },
);

test('a write lasts if MySQL commits it at the next BEGIN', () => {
  expect(remarksOnWrites([WRITE, 'commit by BEGIN'])).toEqual(['lasts']);
});

test('a write whose COMMIT is still paused is not committed', () => {
  expect(remarksOnWrites([WRITE], (script) => script.hold('a', 'COMMIT'))).toEqual(['not committed']);
});

test('a write that is committed only after the violation is not called undone', () => {
  const script = new Script();
  const order = script.order();
  const end = script.call('post', order);
  for (const text of ['BEGIN', WRITE]) script.sql('a', text, { parameters: [order.key] });
  end('done');
  const steps = script.stepList(WRONG_BALANCE, order);
  script.sql('a', 'COMMIT');
  expect(script.linesOf(steps)).toContainEqual(expect.stringMatching(/INSERT.*, not committed$/));
});
