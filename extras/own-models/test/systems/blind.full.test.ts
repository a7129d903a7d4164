/** Systems by a model that knew only the interface, labelled before their first run. `first-run.json` has the exit codes of that run. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { verify } from '../../../../package/index.ts';
import { KNOWN } from '../../../../test/known.ts';

const pathOf = (name: string) => new URL(`../corpus/systems/${name}`, import.meta.url);
const LABELS: Record<string, { right: boolean }> = JSON.parse(readFileSync(pathOf('expected.json'), 'utf8'));
/** In these right systems, a party ends in a state that is neither final nor among its `ends`. */
const WITH_UNLISTED_END = ['19-abandoned-promise', '21-transfer-macrostep'];
const verified = async (name: string) =>
  verify((await import(pathOf(`${name}.mjs`).pathname)).default, {
    acceptWarnings: WITH_UNLISTED_END.includes(name) ? ['deadlock'] : [],
  });
const [REFUSED, BLAMED] = ['04-hold-timer-id', '26-one-clock-two-timers'];

test.each(Object.keys(LABELS).filter((name) => name !== REFUSED && name !== BLAMED))(
  'systems/%s',
  KNOWN,
  async (name) => {
    expect((await verified(name)).exitCode).toBe(LABELS[name]?.right ? 0 : 1);
  },
);

test(`systems/${REFUSED} is refused for its very fault`, KNOWN, async () => {
  await expect(verified(REFUSED)).rejects.toThrow('cancel() stops only the last');
});

test('one that is right only if the timers of a party drift alike fails, since each drifts by itself', async () => {
  expect((await verified(BLAMED)).exitCode).toBe(1);
});
