/** A protocol or system that is red stays red, or is warned of, if one use of a name in it is renamed to a name that it lacks. */

import { expect, test } from 'vitest';
import { simulate } from '../../runs/library/simulate.ts';
import { verify } from '../../runs/library/verify.ts';
import { NOTICES } from '../../runs/notices.ts';
import { sizeOf } from '../search.ts';
import { codeOf, exampleSource, exportOf, NAMES_IN_CODE } from './code.ts';
import { expectNoneGreen, renamedTexts } from './renaming.ts';

const protocol = exampleSource('protocols/two-phase-commit.ts').replace('participants: 3', 'participants: 2');
const system = exampleSource('systems/two-phase.ts').replace('twoPhase(3)', 'twoPhase(2)');

async function verdictOf(source: string): Promise<number> {
  const definition = exportOf(source);
  return definition === undefined ? 65 : codeOf(verify(definition));
}

/** A handler whose name is like no other cannot be told from a spare one, which is not refused. */
async function isSilentlyGreen(source: string): Promise<boolean> {
  const notices: unknown[] = [];
  const hear = (text: unknown) => notices.push(text);
  NOTICES.subscribe(hear);
  const verdict = await verdictOf(source).finally(() => NOTICES.unsubscribe(hear));
  return verdict === 0 && !/warning: .* nothing can trigger the handler/.test(notices.join('\n'));
}

test('a protocol with a spare handler is inconclusive under verify and under sim', async () => {
  const spare = protocol.replace('prepared: {},', "prepared: { on: { AUDIT: 'aborted' } },");
  expect(await verdictOf(spare)).toBe(2);
  expect(await codeOf(simulate(exportOf(spare) ?? {}, { runs: 300 }))).toBe(2);
  expect([await isSilentlyGreen(protocol), await isSilentlyGreen(spare)]).toEqual([true, false]);
});

test('a member with an unknown name is refused if it has an action, and not if it is a remark', async () => {
  const withMember = (member: string) => verdictOf(protocol.replace('prepared: {},', `prepared: { ${member} },`));
  expect([await withMember("first: send('prepared')"), await withMember("note: 'it waits'")]).toEqual([65, 0]);
});

test.each([
  ['a protocol that commits on one vote', protocol, protocol.replace("when: every('heard')", "when: some('heard')")],
  [
    'a protocol whose participant gives up on a timer',
    protocol,
    protocol
      .replace('prepared: {},', "prepared: { entry: startTimer('wait'), on: { 'TIMER.wait': 'aborted' } },")
      .replace('  events: [', '  timers: { wait: 100 },\n  events: [')
      .replace('some, tell }', 'some, startTimer, tell }'),
  ],
  ['a system that commits on one vote', system, system.replace('twoPhase(2)', 'twoPhase(2, 1)')],
])('%s never turns green unnoticed', async (_, right, wrong) => {
  expect([await verdictOf(right), await verdictOf(wrong)]).toEqual([0, 1]);
  const draws = sizeOf({ sample: 15, whole: 300 });
  await expectNoneGreen(renamedTexts(wrong, NAMES_IN_CODE), draws, ({ text }) => isSilentlyGreen(text));
});
