/** Release 0.6.0 has written the golden file. Stored failures of explorations replay only as long as these words stay. */
import { readFileSync } from 'node:fs';
import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { StepChoices } from '../../sims/model-checker/explorer/choices.ts';
import { compositeContext } from '../../sims/systems/composite/model-checked/context.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';
import { allowing, named } from '../sims/prover/proofs.ts';

function wordsOfWalks(name: string): readonly string[] {
  const faults = 'usual,loss,refusal,stop,revocation,operator,attack,collect';
  const walks = new StepChoices(compositeContext(named(name), plainAct(2), allowing(faults)));
  const random = seedrandom('1');
  const words: string[] = [];
  for (let walk = 0; walk < 150; walk++)
    for (let state = walks.stateAfter([]), step = 0; step < 30; step++) {
      const choices = walks.inState(state);
      words.push(...choices.flatMap((choice) => choice.words.split(', ')));
      /** Every other walk lets the coordinator commit. */
      const taken =
        walk % 2 === 0 ? choices : choices.filter((choice) => !/ABORT|REJECTED|CRASH|revoked/.test(choice.words));
      state = taken[Math.floor(random() * taken.length)]?.step.next ?? state;
    }
  return words.map((each) => each.replace(/^(child \d|coordinator): /, ''));
}

test('the steps of a failure file have the words that were released', () => {
  const released = readFileSync(new URL('../golden/stored-words.txt', import.meta.url), 'utf8');
  expect([...new Set(['reference', 'published+log_gc=forget'].flatMap(wordsOfWalks))].sort()).toEqual(
    released.trimEnd().split('\n'),
  );
});
