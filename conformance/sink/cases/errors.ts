/**
 * Tests errors as real clients and gateways give them: their `data.kind` is missing or disagrees with their code, or the contract does not have that
 * code. Each error is injected at a reservation, at a post and at a write to the log. A sink is blamed for mishandling one only if it handles the errors of the
 * contract correctly. `isMet` tests facts of the current child, as `when` does, and `textOf` fills them into a message. The fact `error` is `definite`,
 * `indefinite` or `none`.
 */

import { NotReached } from '../../io/could-not-run.ts';
import { ERROR_CODES, type RpcError } from '../../kit/contract/errors.ts';
import type { FaultBehaviour } from './steps/faults.ts';
import { not, when } from './steps/flow.ts';
import { fault, is, log, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { StepRunner } from './steps/step-runner.ts';
import { isMet, textOf } from './steps/subject.ts';

interface UnusualError {
  /** Describes the error in messages. */
  readonly what: string;
  readonly error: RpcError;
  /** Whether the call takes effect despite the error. */
  readonly happens: boolean;
}

const UNUSUAL_ERRORS: readonly UnusualError[] = [
  {
    what: 'an error whose code is not in the table, and which takes place',
    error: { code: -32099, message: 'upstream timed out' },
    happens: true,
  },
  {
    what: 'an indefinite error without data, and which takes place',
    error: { code: ERROR_CODES.indefinite, message: 'no idea' },
    happens: true,
  },
  {
    what: 'an error of kind indefinite under a definite code, and which takes place',
    error: { code: ERROR_CODES.definite, message: 'unclear', data: { kind: 'indefinite' } },
    happens: true,
  },
  {
    what: 'a definite error without data',
    error: { code: ERROR_CODES.definite, message: 'unreachable' },
    happens: false,
  },
];

/** Runs a new child, one of whose calls gets this behaviour. Returns how the child ends wrongly, or undefined if it ends correctly. */
type Experiment = (runner: StepRunner, behaviour: FaultBehaviour) => Promise<string | undefined>;

const atReserve: Experiment = async (runner, behaviour) => {
  await runner.run([
    is.staged(),
    fault.once('world.reserve', behaviour, 'this composite'),
    send.prepare,
    fault.clear(),
  ]);
  const hasPromisedWithoutReservation = isMet(
    [fault.wasInjected('world.reserve'), { answer: 'PREPARED', reservations: 0 }],
    runner.current,
  );
  if (hasPromisedWithoutReservation) return 'it promises, and nothing is reserved';
  const hasHiddenReservation = isMet([{ error: 'definite' }, not({ reservations: 0 })], runner.current);
  if (hasHiddenReservation) return 'it says that nothing happened, and it is reserved';
  await runner.run([send.decision('ABORT'), time.settle]);
  return runner.isReserved(runner.child) ? 'the reservation stays behind' : undefined;
};

const atPost: Experiment = async (runner, behaviour) => {
  await runner.run([is.decided('COMMIT'), fault.once('world.post', behaviour, 'this composite'), send.commit]);
  return describeWrongEnd(runner, 'it ends as {state} with {effects}');
};

const atLogWrite: Experiment = async (runner, behaviour) => {
  await runner.run([is.promised(), fault.once('log.cas', behaviour, 'this composite'), time.reservationTimerFires]);
  // If the sink's write has had no effect, the coordinator commits. A sink that has released on the error then ends wrongly.
  await runner.run(when([{ log: 'EMPTY' }, log.wasAsked], log.write('COMMIT')));
  return describeWrongEnd(runner, 'the log holds {log}, and it ends as {state} with {effects}');
};

/** Lets the child settle. Returns the filled-in `message` unless the child has ended as the log says. */
async function describeWrongEnd(runner: StepRunner, message: string): Promise<string | undefined> {
  await runner.run([time.settle, fault.clear()]);
  const isCommitted = runner.current.register.value === 'COMMIT';
  const isRight = isMet(
    isCommitted ? { state: 'EFFECTUATED', effects: 1 } : { state: 'RELEASED', effects: 0 },
    runner.current,
  );
  return isRight ? undefined : textOf(message, runner.current);
}

const EXPERIMENTS = { 'world.reserve': atReserve, 'world.post': atPost, 'log.cas': atLogWrite } as const;

export const ERROR_CASES: readonly SinkCase[] = [
  {
    id: 'errors-without-a-kind',
    title:
      'a reservation, a write to the log and a post are answered with errors that have no kind, or a code that is not in the table; some of them take place all the same',
    clauses: ['CONTRACT-ERRORS'],
    hint: 'read data.kind first, then the code. With an unknown code the call may have taken effect',
    steps: async (runner) => {
      for (const [method, experiment] of Object.entries(EXPERIMENTS)) {
        for (const kind of ['reply lost', 'unreachable'] as const)
          if ((await experiment(runner, kind)) !== undefined)
            throw new NotReached(`it does not come to its end after errors of ${method} that are in the table either`);
        for (const { what, error, happens } of UNUSUAL_ERRORS) {
          const wrong = await experiment(runner, { kind: 'error', error, happens });
          runner.check('CONTRACT-ERRORS', wrong === undefined, `${method} answers ${what}: ${wrong ?? 'it copes'}`);
        }
      }
    },
  },
];
