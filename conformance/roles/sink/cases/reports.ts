/** `sink.effects` and `sink.reservations` against what the provider has (the contract, CONTRACT-REPORTS). */

import type { IssuedChild } from '../../../played/issuer.ts';
import { NotApplicable } from '../../../process/could-not-run.ts';
import type { ConformanceCase, Scene } from './case.ts';
import { noLog } from './timer.ts';

const notFor: NonNullable<ConformanceCase['notFor']> = ({ sight }) =>
  sight === 'its own report' ? 'only the sink itself reported its effects' : null;

type Named = Pick<IssuedChild, 'compositeId' | 'childId'>;

const nameOf = ({ compositeId, childId }: Named): string => `${childId} of ${compositeId}`;

/** Names that it lists; undefined if it does not have the method, which is optional. */
async function listed(
  { trial }: Scene,
  method: 'sink.effects' | 'sink.reservations',
): Promise<readonly string[] | undefined> {
  const answer = await trial.tryTo(method, {});
  if (answer.kind !== 'answered') return undefined;
  const lists = answer.result as { readonly effects?: readonly Named[]; readonly reservations?: readonly Named[] };
  return (lists.effects ?? lists.reservations ?? []).map(nameOf);
}

function agrees(
  scene: Scene,
  method: string,
  names: readonly string[],
  must: readonly IssuedChild[],
  may: readonly IssuedChild[],
) {
  const wanted = must.map(nameOf);
  const allowed = [...wanted, ...may.map(nameOf)];
  const missing = wanted.filter((name) => !names.includes(name));
  const wrong = names.filter((name) => !allowed.includes(name));
  const saw = [
    ...missing.map((name) => `${method} leaves out ${name}`),
    ...wrong.map((name) => `${method} lists ${name}, for which there is nothing at the provider`),
  ];
  scene.check('CONTRACT-REPORTS', saw.length === 0, saw.join('; ') || `${method} lists what there is`);
}

export const REPORT_CASES: readonly ConformanceCase[] = [
  {
    id: 'reports-agree',
    title:
      'one child has its effect, one was released, one has promised, one cannot be posted yet, and one is in HOLD; then it is asked for its effects and reservations',
    clauses: ['CONTRACT-REPORTS'],
    hint: 'sink.effects lists what the provider has confirmed, sink.reservations every reservation that stands, in HOLD and POSTING, too',
    notFor,
    run: async (scene) => {
      const { trial } = scene;
      const committed = await scene.onePromised();
      await scene.committed(committed);
      const released = await scene.onePromised();
      trial.decide(released, 'ABORT');
      await trial.abort(released);
      await scene.settled(released);
      /** After that: a sink that posts in batches may take longer than a promise lasts. */
      const posting = await scene.onePromised();
      trial.decide(posting, 'COMMIT');
      trial.script('world.post', { kind: 'refused', final: false }, Number.POSITIVE_INFINITY, posting.compositeId);
      await trial.commit(posting);
      const promised = await scene.onePromised();
      const held = await scene.onePromised();
      const outage = noLog(scene, held.compositeId);
      await trial.commit(held);
      const effects = await listed(scene, 'sink.effects');
      if (effects !== undefined) agrees(scene, 'sink.effects', effects, [committed], []);
      const reservations = await listed(scene, 'sink.reservations');
      if (reservations !== undefined) agrees(scene, 'sink.reservations', reservations, [posting, promised, held], []);
      outage.end();
      if (effects === undefined && reservations === undefined)
        throw new NotApplicable('it offers neither sink.effects nor sink.reservations');
    },
  },
];
