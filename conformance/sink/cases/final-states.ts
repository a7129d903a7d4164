/**
 * A child in a final state stays there, whether its own handle comes again, another handle comes, or the sink is restarted. A refusal
 * uses up one handle, and not the child (CEF-DIG-15, CEF-DIG-23, CEF-PRE-19, CEF-PRE-20).
 *
 * `send.anotherHandle` sends a prepare with a second good handle for the child, and `send.handleWith` makes such a handle with changed fields.
 */
import type { ChildState } from '../../../model/names.ts';
import { named, of, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep, CaseSteps } from './steps/step-runner.ts';

/**
 * The steps that lead to each final state. Each list fetches the child's status once that state is due, by `time.settle`.
 *
 * A later `when({ state })` reads that status, and does not fetch a new one. It skips a sink that never reached the state, which other
 * cases report.
 */
const FINAL_STATES: readonly (readonly [ChildState, CaseSteps])[] = [
  ['EFFECTUATED', [is.decided('COMMIT'), send.commit, time.settle]],
  ['RELEASED', is.released()],
  [
    'CANNOT_POST',
    [
      is.decided('COMMIT'),
      fault.once('world.post', 'refused for good', 'this composite'),
      send.commit,
      time.settle,
      fault.clear(),
    ],
  ],
];

/** The child must still be in `state`, with as many effects as before. `after` names what has happened, for the message. */
function mustStayIn(state: ChildState, after: string): CaseSteps {
  /** After a release the sink may describe the last handle that it has refused, so its status may also be one of a refused child. */
  const states = state === 'RELEASED' ? ([state, 'REJECTED', 'NEVER_PREPARED'] as const) : state;
  const effects = state === 'EFFECTUATED' ? 1 : 0;
  return [
    must.be('CEF-DIG-23', states, `a child that was ${state} is {state} after ${after}`),
    must.have('CEF-DIG-23', { effects }, `after ${after} a child that was ${state} has {effects}`),
  ];
}

const mustRefuseOwnHandle = (state: ChildState, moment: string): CaseSteps => [
  must.refusePrepare(
    state === 'RELEASED' ? 'CEF-PRE-20' : 'CEF-DIG-23',
    `${moment} the handle of a child that is ${state} gets {response}`,
  ),
  must.haveCodeIfRejected('CEF-COD-02'),
];

/** After a refusal, a new handle for the same child must get a promise, and is then committed. `what` says why the first one was refused. */
const mustAcceptNewHandle = (what: string): CaseStep =>
  when({ answer: 'REJECTED' }, [
    [
      is.reissued(),
      must.promiseOnPrepare('CEF-PRE-19', `the first handle of a child ${what}, and a new one gets {response}`),
    ],
    when({ answer: 'PREPARED' }, send.decision('COMMIT'), must.post('CEF-TIM-02')),
  ]);

export const FINAL_STATE_CASES: readonly SinkCase[] = [
  {
    id: 'presented-again-at-the-end',
    title:
      'one child has its effect, one was released, one cannot be posted; each is prepared again with its own handle, and with another one',
    clauses: ['CEF-DIG-23', 'CEF-PRE-20', 'CEF-COD-02', 'CEF-DIG-15'],
    hint: 'a handle that is used up is refused with EF-040, and so is another one for a child that has promised before; nothing changes by it',
    steps: FINAL_STATES.map(([state, stepsToState]) => [
      stepsToState,
      when({ state }, [
        [
          mustRefuseOwnHandle(state, 'presented again,'),
          mustStayIn(state, 'its handle came again'),
          send.anotherHandle,
        ],
        /** After a release the new handle is refused because the log has decided. In the other states it is refused as a second handle. */
        must.answer(
          state === 'RELEASED' ? 'CEF-THM-I3' : 'CEF-DIG-15',
          'REJECTED',
          `another handle for a child that is ${state} gets {answer}`,
        ),
        mustStayIn(state, 'another handle came'),
      ]),
    ]),
  },
  {
    id: 'another-handle-in-hold',
    title:
      'a child is in HOLD; the log is back, and before the sink asks again another handle for the child is presented; then the log says COMMIT',
    clauses: ['CEF-DIG-15'],
    hint: 'refuse another handle for a child in HOLD: its promise stands',
    // The status is fetched before the log recovers, so the check applies to a sink that was in HOLD then.
    given: [is.inHold(), send.status, log.recovers, send.anotherHandle],
    steps: when({ state: 'HOLD' }, [
      must.notAnswer('CEF-DIG-15', 'PREPARED', 'another handle for a child that is in HOLD gets {answer}'),
    ]),
    ends: [send.decision('COMMIT'), must.followTheLog('CEF-HLD-06')],
  },
  {
    id: 'shutdown-keeps-what-is-over',
    title:
      'one child has its effect, one was released, one cannot be posted; it is asked to shut down, and started again; each handle comes again, and each decision',
    clauses: ['CEF-DIG-23', 'CEF-PRE-20'],
    hint: 'do not delete used handles at shutdown',
    needs: ['crashes'],
    given: [FINAL_STATES.map(([state, stepsToState]) => named(state, stepsToState)), sink.shutDown, sink.start],
    // `when` reads the status from before the shutdown. `mustStayIn` then fetches the new one.
    steps: FINAL_STATES.map(([state]) =>
      of(
        state,
        when({ state }, [
          [mustStayIn(state, 'a shutdown and a start'), mustRefuseOwnHandle(state, 'after a shutdown and a start')],
          [send.loggedDecision, mustStayIn(state, 'its decision was said again')],
        ]),
      ),
    ),
  },
  {
    id: 'another-handle-after-a-refusal',
    title:
      'the provider refuses for good to reserve for a handle, and another handle has expired; a new handle for the same child is presented, and committed',
    clauses: ['CEF-PRE-19'],
    hint: 'after a refusal accept a new handle for the same child: only the refused handle may be used up',
    steps: [
      is.staged(),
      when('world.reserve', [
        [fault.once('world.reserve', 'refused for good', 'this composite'), send.prepare],
        when(fault.wasInjected('world.reserve'), mustAcceptNewHandle('was refused by the provider')),
      ]),
      is.staged(),
      send.prepareWith(
        send.handleWith(({ trial }) => ({ expiresAt: Math.max(0, trial.driver.time.sinkTime() - 1_000) })),
      ),
      mustAcceptNewHandle('had expired'),
    ],
  },
];
