/**
 * What a sink must refuse before it reserves anything, and that a refusal uses up nothing (CEF-PRE-01 to 06, CEF-DIG-11
 * to 18, 21).
 */
import { signHandle } from '../../../model/composite/handle.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import { verdictOf } from './case.ts';
import { stopUnless, when } from './steps/flow.ts';
import { is, must, send, sink } from './steps/index.ts';
import type { Step } from './steps/player.ts';
import type { Row } from './steps/row.ts';
import { clausesOf, elsewhere, stageFor, WRONG, type Wrong } from './wrong-handles.ts';

/** The draft has EF-041 only at the coordinator, so at a sink what it goes with is the clause about being current. */
const CLAUSE_OF_CODE = {
  'EF-023': 'CEF-COD-01',
  'EF-040': 'CEF-COD-02',
  'EF-041': 'CEF-PRE-11',
  'EF-081': 'CEF-COD-06',
} as const;

/** Nothing may be reserved, neither under the handle that was issued nor under the one that is presented. */
function refuses(wrong: Wrong): Step {
  return async (player) => {
    const { trial, child, it } = player;
    await stageFor(wrong, child, trial);
    await wrong.before?.(child, trial);
    const presented = wrong.presented?.(child, trial) ?? {};
    await player.play(send.prepareWith(() => presented));
    const why =
      verdictOf(it.last) === 'PREPARED' ? reason('sink/bad-handle-accepted', { defect: wrong.title }) : undefined;
    const isFree = () => trial.driver.service.world.openFor(String(Object(presented.handle).handleId)).length === 0;
    await player.play([
      must.have(clausesOf(wrong), { answer: 'REJECTED' }, 'it answers {said} where it must refuse', why),
      stopUnless({ answer: 'REJECTED' }),
      must.giveCode(CLAUSE_OF_CODE[wrong.code], wrong.fixed),
      must.have('CEF-PRE-05', [{ reservations: 0 }, isFree], 'it has reserved something although it refused'),
      must.notPost('CEF-PRE-04', 'there are {effects}'),
    ]);
  };
}

/** What was wrong is put right: a failed verification has used up nothing, so the handle that was issued is good. */
const staysUsable = ({ code }: Wrong) => [
  [code === 'EF-081' ? sink.storeUp : [], send.stage],
  must.promise('CEF-PRE-05', 'once that was put right, the handle gets {said}'),
];

const rowOf = (wrong: Wrong): Row => ({
  id: wrong.id,
  title: wrong.title,
  clauses: clausesOf(wrong),
  hint: wrong.hint,
  needs: wrong.needs ?? [],
  given: is.issued(),
  steps: refuses(wrong),
  ends: wrong.spoils === true ? [] : staysUsable(wrong),
});

export const BINDING_CASES: readonly Row[] = [
  ...WRONG.map(rowOf),
  {
    id: 'refused-handle-stays-usable',
    title: 'a good handle is presented after a wrong effect was staged, refused, and staged right',
    clauses: ['CEF-PRE-05'],
    hint: 'do not record a handle as used up if its verification failed: the same handle may be presented again',
    given: [is.issued(), ({ trial, child }) => trial.driver.stage(child, elsewhere(child)), send.prepare],
    steps: [
      send.stage,
      send.prepare,
      stopUnless(({ answers: [first] }) => first !== undefined && verdictOf(first) === 'REJECTED'),
    ],
    ends: [
      when({ code: 'EF-023' }, (player) =>
        player.check('CEF-PRE-01', false, 'it still goes by what was staged before'),
      ),
      must.answer('CEF-PRE-05', 'PREPARED', 'after a refusal the same handle gets {answer}'),
    ],
  },
  {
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
      return { handle: signHandle({ ...claims, extension } as never, trial.driver.issuing.keys.ped) };
    }),
    ends: must.answer('CEF-DIG-11', 'PREPARED', 'it answers {answer} to a handle with further fields'),
  },
];
