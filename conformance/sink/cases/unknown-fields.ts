/**
 * A sink must ignore fields that it does not know, and accept null in optional fields (CONTRACT-WIRE). The case first runs three composites without
 * such fields, so that a sink which fails anyway is not blamed for them.
 */

import { NotReached } from '../../io/could-not-run.ts';
import type { ExtraFields } from '../../kit/contract/extra-fields.ts';
import { is, log, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { StepRunner } from './steps/step-runner.ts';

/** Commits one composite, aborts one, and leaves one to its timer. Returns a description of the first that ends wrongly, or undefined. */
async function describeWrongEnd(runner: StepRunner): Promise<string | undefined> {
  for (const value of [...log.DECISIONS, null]) {
    await runner.run([is.decided(value), value === null ? time.reservationTimerFires : send.tell(value), time.settle]);
    const { lastSeenState } = runner.current;
    if (lastSeenState !== (value === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED'))
      return `with ${value ?? 'nothing'} in the log it ends as ${lastSeenState}`;
  }
  return undefined;
}

/** From here on, the harness adds these fields to everything that it sends to the sink. */
async function checkWithExtraFields(runner: StepRunner, extraFields: ExtraFields): Promise<void> {
  runner.trial.incarnations.unknownFields = extraFields;
  const wrong = await describeWrongEnd(runner);
  runner.check(
    'CONTRACT-WIRE',
    wrong === undefined,
    `with ${extraFields} in every message: ${wrong ?? 'it ends well'}`,
  );
}

export const UNKNOWN_FIELD_CASES: readonly SinkCase[] = [
  {
    id: 'members-that-it-does-not-know',
    title:
      'every message and every answer has a field that the contract does not name, then null for each that is missing; one composite is committed, one aborted, one left to its timer',
    clauses: ['CONTRACT-WIRE'],
    hint: 'ignore fields that you do not know, and read null as a field that is missing',
    steps: async (runner) => {
      if ((await describeWrongEnd(runner)) !== undefined)
        throw new NotReached('it comes to no right end without them either');
      await checkWithExtraFields(runner, 'an unknown member');
      await checkWithExtraFields(runner, 'nulls');
    },
  },
];
