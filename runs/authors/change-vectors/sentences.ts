/** Turns the steps and outcomes of a vector into the sentences that the report of `finality compare --vectors` prints. */

import type { ChildOutcome, VectorStep } from '../../../properties/results/result.ts';
import type { Position } from './child-machine.ts';
import type { VectorFault } from './situation.ts';

const FAULTS: Readonly<Record<VectorFault, string>> = {
  'COMMIT before the write': "COMMIT will be written just before the child's next write",
  'ABORT before the write': "ABORT will be written just before the child's next write",
  'write lost': "the child's next write will be lost",
  'reply to the write lost': "the reply to the child's next write will be lost",
  'ABORT before the reservation': "ABORT will be written just before the child's next reservation",
  'reservation refused': 'the provider will refuse the next reservation for good',
  'post refused': 'the provider will refuse the next post for good',
};

const CHILD_OUTCOMES: Readonly<Record<ChildOutcome['child'], string>> = {
  'never reserved': 'never reserved',
  withdrawn: 'reserved and released without a promise',
  leaked: 'reserved without a promise',
  reserved: 'still reserved',
  released: 'promised and released',
  posted: 'posted',
  'posted twice': 'posted more than once',
  'posted another act': 'posted another act than it prepared',
};

export const secondsText = (ms: number): string => `${ms / 1000} s`;

function stepText(step: VectorStep): string {
  switch (step.do) {
    case 'prepare':
      return 'prepare';
    case 'tell':
      return `tell the child to ${step.value === 'COMMIT' ? 'commit' : 'abort'}`;
    case 'decide':
      return `another party tries to write ${step.value}`;
    case 'advance':
      return `${secondsText(step.ms)} pass`;
    case 'crash':
      return 'the child crashes and restarts';
    case 'log away':
      return 'the log becomes unreachable';
    case 'log back':
      return 'the log is back';
    case 'revoke':
      return 'revoke the handle';
    case 'stage another act':
      return 'stage another act';
    case 'fault':
      return FAULTS[step.fault];
  }
}

export const scriptTexts = (steps: readonly VectorStep[], position: Position): readonly string[] => [
  ...(position === 'any' ? [] : [`take the ${position} of three children`]),
  ...steps.map(stepText),
];

export const outcomeText = ({ child, log }: ChildOutcome): string =>
  `${CHILD_OUTCOMES[child]}, ${log === 'EMPTY' ? 'log empty' : `log ${log}`}`;

export const outcomesText = (outcomes: readonly ChildOutcome[]): string => outcomes.map(outcomeText).join('; or ');
