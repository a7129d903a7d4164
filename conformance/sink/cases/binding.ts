/**
 * A handle is bound to one act, child, composite and sink. The sink must refuse any other use before it reserves anything, and the
 * refusal must leave the good handle usable (CEF-PRE-01 to 06, CEF-DIG-11 to 18, 21). `wrong-handles.ts` lists the wrong uses. The `before` of such a use is a
 * set-up, and its `presented` gives the fields of the prepare that replace the right ones.
 */
import { signHandle } from '../../../model/composite/handle.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import { handleIdOf } from '../presented-handle.ts';
import { stopUnless, when } from './steps/flow.ts';
import { is, must, send, sink } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';
import type { SubjectCondition } from './steps/subject.ts';
import { decisionOrErrorOf } from './test-context.ts';
import {
  actWithOtherDestination,
  clausesOf,
  stageActOfWrongHandle,
  WRONG_HANDLES,
  type WrongHandle,
} from './wrong-handles.ts';

/**
 * The clause that a sink breaks if it refuses with another code than this one: for a wrong act, an invalid handle, a stale handle, and an outage of
 * the consume store. The draft defines EF-041 only for the coordinator, so that code is listed under the clause on stale handles.
 */
const CLAUSE_OF_CODE = {
  'EF-023': 'CEF-COD-01',
  'EF-040': 'CEF-COD-02',
  'EF-041': 'CEF-PRE-11',
  'EF-081': 'CEF-COD-06',
} as const;

/** Sends the wrong prepare. The sink must refuse it, and reserve nothing for the issued handle or for the presented one. */
function mustRefuse(wrong: WrongHandle): CaseStep {
  return async (runner) => {
    const { trial, child, current } = runner;
    await stageActOfWrongHandle(wrong, child, trial);
    await wrong.before?.(child, trial);
    const presented = wrong.presented?.(child, trial) ?? {};
    await runner.run(send.prepareWith(() => presented));
    const why =
      decisionOrErrorOf(current.lastResponse) === 'PREPARED'
        ? reason('sink/bad-handle-accepted', { defect: wrong.title })
        : undefined;
    const isNothingReservedForPresented = () =>
      presented.handle === undefined ||
      trial.driver.service.provider.openFor(handleIdOf(presented.handle)).length === 0;
    await runner.run([
      must.have(clausesOf(wrong), { answer: 'REJECTED' }, 'it answers {response} where it must refuse', why),
      stopUnless({ answer: 'REJECTED' }),
      must.haveCodeIfRejected(CLAUSE_OF_CODE[wrong.code], wrong.allowedCodes),
      must.have(
        'CEF-PRE-05',
        [{ reservations: 0 }, isNothingReservedForPresented],
        'it has reserved something although it refused',
      ),
      must.notPost('CEF-PRE-04', 'there are {effects}'),
    ]);
  };
}

/** Stages the right act, and brings the consume store back if that was the fault (EF-081). The issued handle must then be accepted. */
const mustStayUsable = ({ code }: WrongHandle) => [
  [code === 'EF-081' ? sink.bringConsumeStoreUp : [], send.stage],
  must.promiseOnPrepare('CEF-PRE-05', 'once that was put right, the handle gets {response}'),
];

const wasFirstPrepareRefused: SubjectCondition = ({ responses: [first] }) =>
  first !== undefined && decisionOrErrorOf(first) === 'REJECTED';

const caseOf = (wrong: WrongHandle): SinkCase => ({
  id: wrong.id,
  title: wrong.title,
  clauses: clausesOf(wrong),
  hint: wrong.hint,
  needs: wrong.needs ?? [],
  given: is.issued(),
  steps: mustRefuse(wrong),
  // If the wrong use has used up the issued handle, as a revocation does, nothing is left to present again.
  ends: wrong.usesUpIssuedHandle === true ? [] : mustStayUsable(wrong),
});

export const BINDING_CASES: readonly SinkCase[] = [
  ...WRONG_HANDLES.map(caseOf),
  {
    id: 'refused-handle-stays-usable',
    title: 'a good handle is presented after a wrong effect was staged, refused, and staged right',
    clauses: ['CEF-PRE-05'],
    hint: 'do not record a handle as used up if its verification failed: the same handle may be presented again',
    given: [is.issued(), ({ trial, child }) => trial.driver.stage(child, actWithOtherDestination(child)), send.prepare],
    steps: [
      send.stage,
      send.prepare,
      // Other cases report a sink that accepts the wrong act.
      stopUnless(wasFirstPrepareRefused),
    ],
    ends: [
      // EF-023 means that the staged act does not match the handle, so the sink has not replaced the wrong act.
      when({ code: 'EF-023' }, (runner) =>
        runner.check('CEF-PRE-01', false, 'it still goes by what was staged before'),
      ),
      must.answer('CEF-PRE-05', 'PREPARED', 'after a refusal the same handle gets {answer}'),
    ],
  },
  {
    // The field `hint` of a prepare is the coordinator's untrusted copy of the act.
    id: 'hint-decides-nothing',
    title: 'a good handle comes once with a false hint and once with none',
    clauses: ['CEF-PRE-02'],
    hint: 'the hint may be logged; it must not be compared with anything',
    steps: [
      [is.staged(), send.prepareWith(() => ({ hint: { something: 'else' } }))],
      must.answer('CEF-PRE-02', 'PREPARED', 'with a false hint it answers {answer}'),
      [is.staged(), send.prepareWith(() => ({ hint: undefined }))],
      must.answer('CEF-PRE-02', 'PREPARED', 'without a hint it answers {answer}'),
    ],
  },
  {
    id: 'unknown-members-are-signed',
    title: 'a handle has fields that the contract does not name, signed with the rest',
    clauses: ['CEF-DIG-11'],
    hint: 'take the signature over the object as it arrived, not over the fields that you know',
    given: is.staged(),
    steps: send.prepareWith(({ trial, child }) => {
      const { signature: _, ...claims } = child.handle;
      const extension = { amount: '1.00', nested: [1, 2, 3] };
      // `keys.ped` is the issuer's signing key.
      return { handle: signHandle({ ...claims, extension } as never, trial.driver.handleIssuer.keys.ped) };
    }),
    ends: must.answer('CEF-DIG-11', 'PREPARED', 'it answers {answer} to a handle with further fields'),
  },
];
