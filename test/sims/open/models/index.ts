/** Systems that Spin has too, each written in Promela state for state. */
import { paxosCommit } from '../../../../examples/systems/paxos-commit.ts';
import { twoPhase } from '../../../../examples/systems/two-phase.ts';
import { type SpinCount, spinOnFile } from '../../explorer/models/spin.ts';

export interface Twin {
  readonly definition: object;
  readonly spin: () => SpinCount;
}

export const twoPhaseTwin = (managers: number): Twin => ({
  definition: twoPhase(managers),
  spin: () => spinOnFile(new URL('two-phase.pml', import.meta.url), managers),
});

/** Three or four acceptors. */
export const paxosTwin = (acceptors: number): Twin => ({
  definition: { ...paxosCommit((acceptors >> 1) + 1, acceptors), faults: {} },
  spin: () => spinOnFile(new URL('paxos-commit.pml', import.meta.url), acceptors),
});
