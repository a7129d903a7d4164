/** Checks that the optional methods `sink.effects` and `sink.reservations` list what the provider has (CONTRACT-REPORTS). */

import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { NotApplicable } from '../../io/could-not-run.ts';
import { named } from './steps/flow.ts';
import { fault, is, log, send } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { StepRunner } from './steps/step-runner.ts';

type ChildIds = Pick<IssuedChild, 'compositeId' | 'childId'>;

const nameOf = ({ compositeId, childId }: ChildIds): string => `${childId} of ${compositeId}`;

/** Checks that the method lists the children of this name, and no others. Returns false if the sink lacks the method. */
async function checkList(
  runner: StepRunner,
  method: 'sink.effects' | 'sink.reservations',
  name: string,
): Promise<boolean> {
  const answer = await runner.trial.driver.call(method, {});
  if (answer.kind !== 'answered') return false;
  const result = answer.result as {
    readonly effects?: readonly ChildIds[];
    readonly reservations?: readonly ChildIds[];
  };
  const listed = (result.effects ?? result.reservations ?? []).map(nameOf);
  const wanted = runner.named(name).map(({ child }) => nameOf(child));
  const missing = wanted.filter((each) => !listed.includes(each));
  const wrong = listed.filter((each) => !wanted.includes(each));
  const problems = [
    ...missing.map((each) => `${method} leaves out ${each}`),
    ...wrong.map((each) => `${method} lists ${each}, for which there is nothing at the provider`),
  ];
  runner.check('CONTRACT-REPORTS', problems.length === 0, problems.join('; '));
  return true;
}

export const REPORT_CASES: readonly SinkCase[] = [
  {
    id: 'reports-agree',
    title:
      'one child has its effect, one was released, one has promised, one cannot be posted yet, and one is in HOLD; then it is asked for its effects and reservations',
    clauses: ['CONTRACT-REPORTS'],
    hint: 'sink.effects lists what the provider has confirmed, sink.reservations every reservation that stands, in HOLD and POSTING, too',
    // A sink whose effects are seen only through these methods has nothing to be compared with.
    needs: [
      ({ effectSourceName }) =>
        effectSourceName === 'its own report' ? 'only the sink itself reported its effects' : null,
    ],
    /** The children that end are set up first, because a sink that posts in batches may take longer than a promise lasts. */
    given: [
      [named('posted', is.committed()), is.released()],
      named('reserved', is.decided('COMMIT'), fault.lasting('world.post', 'refused', 'this composite'), send.commit),
      named('reserved', is.promised()),
      named('reserved', is.promised(), log.unreachable('this composite'), send.commit),
    ],
    steps: async (runner) => {
      const offered = [
        await checkList(runner, 'sink.effects', 'posted'),
        await checkList(runner, 'sink.reservations', 'reserved'),
      ];
      if (!offered.includes(true)) throw new NotApplicable('it offers neither sink.effects nor sink.reservations');
    },
    ends: log.recovers,
  },
];
