/** Lines as a busy pipe delivers them, and lines that are none. Only for a sink that is sent lines. */

import type { Act } from '../../../played/acts.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import { CouldNotRun } from '../../../process/could-not-run.ts';
import type { Trial } from '../trial.ts';
import { type ConformanceCase, type Scene, verdictOf } from './case.ts';

const notFor = ({ incarnations: { lines } }: Trial): string | null =>
  lines === undefined ? 'it is not sent lines' : null;

/** Characters of two, three and four bytes. */
const TEXTS: Act = {
  operation: 'pay',
  parameters: { amount: '12.50', currency: 'EUR', note: 'Caf\u00e9 \u20ac \u{1f9fe}' },
  destination: { account: 'DE-1', name: 'M\u00fcller & S\u00f6hne' },
};

const NO_MESSAGES = ['this is no message', '{"jsonrpc": "2.0", "id": 1, "method": '];

/** Whether it still answers, and promises what it should. */
async function goesOn(scene: Scene, child: IssuedChild, after: string): Promise<boolean> {
  try {
    await scene.trial.stage(child);
    const said = verdictOf(await scene.trial.prepare(child));
    scene.check('CONTRACT-WIRE', said === 'PREPARED', `${after} a good handle gets ${said}`);
    return said === 'PREPARED';
  } catch (error) {
    if (!(error instanceof CouldNotRun) || error.fault === 'harness') throw error;
    scene.check('CONTRACT-WIRE', false, `${after} it does not go on: ${error.message}`);
    return false;
  }
}

export const WIRE_CASES: readonly ConformanceCase[] = [
  {
    id: 'lines-in-pieces',
    title: 'every line arrives in pieces that are cut inside characters, from staging to the effect',
    clauses: ['CONTRACT-WIRE'],
    hint: 'split the bytes into lines first, and decode whole lines: a chunk may end inside a character',
    notFor,
    run: async (scene) => {
      const { trial } = scene;
      const [child] = trial.issue({ acts: [TEXTS] }).children as readonly [IssuedChild];
      trial.incarnations.lines?.arriveInPieces();
      if (!(await goesOn(scene, child, 'where lines arrive in pieces'))) return;
      trial.decide(child, 'COMMIT');
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
  {
    id: 'lines-that-are-no-message',
    title: 'between two composites it is sent lines that are no message',
    clauses: ['CONTRACT-WIRE'],
    hint: 'answer a line that you cannot read with an error, or ignore it, and read on',
    notFor,
    run: async (scene) => {
      const { trial } = scene;
      const before = await scene.onePromised();
      for (const line of NO_MESSAGES) trial.incarnations.lines?.sayNoMessage(line);
      const [after] = trial.issue().children as readonly [IssuedChild];
      if (!(await goesOn(scene, after, 'after a line that is no message'))) return;
      trial.decide(before, 'COMMIT');
      await trial.commit(before);
      await scene.endsAs(before, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
];
