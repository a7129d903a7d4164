/** Systems that Spin has too, each written in Promela state for state. */
import { paxosCommit } from '../../../../examples/systems/paxos-commit.ts';
import { twoPhase } from '../../../../examples/systems/two-phase.ts';
import { type SpinCount, spinOnFile } from '../../model-checker/models/spin.ts';

export interface Twin {
  readonly definition: object;
  readonly spin: (isReduced?: boolean) => SpinCount;
}

export const twoPhaseTwin = (managers: number): Twin => ({
  definition: twoPhase(managers),
  spin: (isReduced) => spinOnFile(new URL('two-phase.pml', import.meta.url), managers, isReduced),
});

/** A quorum of two among three acceptors, or of four among four: three among four has too many states for a benchmark. */
export const paxosTwin = (acceptors: number): Twin => ({
  definition: { ...paxosCommit(2 * acceptors - 4, acceptors), faults: {} },
  spin: (isReduced) => spinOnFile(new URL('paxos-commit.pml', import.meta.url), acceptors, isReduced),
});
