/** The order in which the parts are added is behaviour. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { allCommands } from '../../bin/options/command-list.ts';
import { modelKinds } from '../../runs/kinds/index.ts';
import { allTesters } from '../../runs/library/testers.ts';
import { addParts } from '../../runs/parts.ts';
import { EXTRAS } from '../../test/arrows.ts';

test('a composite comes last of the kinds, since it accepts every input', () => {
  const kinds = modelKinds().map(({ recordedAs }) => recordedAs[0]);
  expect(kinds).toEqual(['protocol', 'saga', 'delegated task', 'composite']);
});

test('the help lists the roles and the commands of the extras in a fixed order', () => {
  expect(
    allTesters()
      .map(({ name }) => name)
      .join(' '),
  ).toBe('sink log saga delegator agent coordinator system hooks effects party');
  expect(Object.keys(allCommands()).slice(-6).join(' ')).toBe('learn sidecar check saga export campaign');
});

test('a part that comes after its list was read is refused, since that reader has missed it', () => {
  modelKinds();
  expect(() => addParts([{ name: 'late', kinds: () => [] }])).toThrow(
    'the list of kinds was read before the part late',
  );
});

test('the rules of imports know each folder of the extras', () => {
  expect(readdirSync(new URL('../../extras', import.meta.url))).toEqual(['README.md', ...EXTRAS]);
});
