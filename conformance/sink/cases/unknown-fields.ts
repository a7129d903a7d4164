/** A sink must ignore fields that it does not know, and accept null in optional fields (the rules of the wire in the contract). */

import { NotReached } from '../../io/could-not-run.ts';
import type { Further } from '../../kit/contract/further-members.ts';
import { is, log, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { StepRunner } from './steps/step-runner.ts';

/** Commits one composite, aborts one, and leaves one to its timer. It describes the first that does not end correctly. */
async function wrongEnd(runner: StepRunner): Promise<string | undefined> {
  for (const value of [...log.DECISIONS, null]) {
    await runner.run([is.decided(value), value === null ? time.timer : send.tell(value), time.settle]);
    const { lastSeenState } = runner.current;
    if (lastSeenState !== (value === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED'))
      return `with ${value ?? 'nothing'} in the log it ends as ${lastSeenState}`;
  }
  return undefined;
}

async function copesWith(runner: StepRunner, further: Further): Promise<void> {
  runner.trial.incarnations.unknownFields = further;
  const wrong = await wrongEnd(runner);
  runner.check('CONTRACT-WIRE', wrong === undefined, `with ${further} in every message: ${wrong ?? 'it ends well'}`);
}

export const UNKNOWN_FIELD_CASES: readonly SinkCase[] = [
  {
    id: 'members-that-it-does-not-know',
    title:
      'every message and every answer has a field that the contract does not name, then null for each that is missing; one composite is committed, one aborted, one left to its timer',
    clauses: ['CONTRACT-WIRE'],
    hint: 'ignore fields that you do not know, and read null as a field that is missing',
    steps: async (runner) => {
      if ((await wrongEnd(runner)) !== undefined) throw new NotReached('it comes to no right end without them either');
      await copesWith(runner, 'an unknown member');
      await copesWith(runner, 'nulls');
    },
  },
];
