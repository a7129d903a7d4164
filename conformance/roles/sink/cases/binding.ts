/**
 * What a sink must refuse before it reserves anything, and that a refusal uses up nothing (CEF-PRE-01 to 06, CEF-DIG-11
 * to 18, 21).
 */

import { signHandle } from '../../../../model/composite/handle.ts';
import type { ClauseId } from '../../../../model/registry/index.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import { type ConformanceCase, codeOf, type Scene, verdictOf } from './case.ts';
import { elsewhere, WRONG, type Wrong } from './wrong-handles.ts';

/** EF-041 at a sink is ours (ADR 3), so what it goes with is the clause about being current. */
const CLAUSE_OF_CODE = {
  'EF-023': 'CEF-COD-01',
  'EF-040': 'CEF-COD-02',
  'EF-041': 'CEF-PRE-11',
  'EF-081': 'CEF-COD-06',
} as const;

const clausesOf = ({ clause, also = [] }: Wrong): readonly ClauseId[] => [clause, ...also];

async function refuses(scene: Scene, wrong: Wrong): Promise<void> {
  const { trial } = scene;
  const { children } = trial.issue();
  const child = children[0] as IssuedChild;
  const act = wrong.staged === undefined ? child.act : wrong.staged(child);
  if (act !== null) await trial.stage(child, act);
  await wrong.before?.(child, trial);
  const presented = wrong.presented?.(child, trial) ?? {};
  const answer = await trial.prepare(child, presented);
  const said = `${verdictOf(answer)}${codeOf(answer) === undefined ? '' : ` ${codeOf(answer)}`}`;
  const isRefused = verdictOf(answer) === 'REJECTED';
  const why =
    verdictOf(answer) === 'PREPARED' ? reason('sink/bad-handle-accepted', { defect: wrong.title }) : undefined;
  for (const clause of clausesOf(wrong)) scene.check(clause, isRefused, `it answers ${said} where it must refuse`, why);
  if (!isRefused) return;
  scene.refusesWith(CLAUSE_OF_CODE[wrong.code], answer, wrong.fixed);
  const handleIds = [child.handle.handleId, String(Object(presented.handle).handleId)];
  const kept = handleIds.some((handleId) => trial.service.world.openFor(handleId).length > 0);
  scene.check('CEF-PRE-05', !kept, kept ? 'it has reserved something although it refused' : 'nothing is reserved');
  scene.check('CEF-PRE-04', scene.effects(child).length === 0, `there are ${scene.effects(child).length} effects`);
  if (wrong.spoils !== true) await staysUsable(scene, child, wrong);
}

/**
 * What was wrong is put right: a failed verification has used up nothing, and the handle that was issued is still good.
 */
async function staysUsable(scene: Scene, child: IssuedChild, { code }: Wrong): Promise<void> {
  const { trial } = scene;
  if (code === 'EF-081') await trial.consumeStore('up');
  await trial.stage(child);
  const answer = await trial.prepare(child);
  const said = `${verdictOf(answer)} ${codeOf(answer) ?? ''}`.trim();
  scene.check('CEF-PRE-05', verdictOf(answer) === 'PREPARED', `once that was put right, the handle gets ${said}`);
}

export const BINDING_CASES: readonly ConformanceCase[] = [
  ...WRONG.map(
    (wrong): ConformanceCase => ({
      id: wrong.id,
      title: wrong.title,
      clauses: clausesOf(wrong),
      hint: wrong.hint,
      ...(wrong.notFor === undefined ? {} : { notFor: wrong.notFor }),
      run: (scene) => refuses(scene, wrong),
    }),
  ),
  {
    id: 'refused-handle-stays-usable',
    title: 'a good handle is presented after a wrong effect was staged, refused, and staged right',
    clauses: ['CEF-PRE-05'],
    hint: 'do not record a handle as used up if its verification failed: the same handle may be presented again',
    run: async (scene) => {
      const { trial } = scene;
      const child = trial.issue().children[0] as IssuedChild;
      await trial.stage(child, elsewhere(child));
      const refused = await trial.prepare(child);
      await trial.stage(child);
      const answer = await trial.prepare(child);
      if (verdictOf(refused) !== 'REJECTED') return;
      if (codeOf(answer) === 'EF-023') scene.check('CEF-PRE-01', false, 'it still goes by what was staged before');
      scene.check(
        'CEF-PRE-05',
        verdictOf(answer) === 'PREPARED',
        `after a refusal the same handle gets ${verdictOf(answer)}`,
      );
    },
  },
  {
    id: 'hint-decides-nothing',
    title: 'a good handle comes once with a false hint and once with none',
    clauses: ['CEF-PRE-02'],
    hint: 'the hint may be logged; it must not be compared with anything',
    run: async (scene) => {
      for (const hint of [{ something: 'else' }, undefined]) {
        const child = scene.trial.issue().children[0] as IssuedChild;
        await scene.trial.stage(child);
        const answer = await scene.trial.prepare(child, { hint });
        const which = hint === undefined ? 'without a hint' : 'with a false hint';
        scene.check('CEF-PRE-02', verdictOf(answer) === 'PREPARED', `${which} it answers ${verdictOf(answer)}`);
      }
    },
  },
  {
    id: 'unknown-members-are-signed',
    title: 'a handle has members that the contract does not name, signed with the rest',
    clauses: ['CEF-DIG-11'],
    hint: 'take the signature over the object as it arrived, not over the members that you know',
    run: async (scene) => {
      const child = scene.trial.issue().children[0] as IssuedChild;
      await scene.trial.stage(child);
      const { signature: _, ...claims } = child.handle;
      const handle = signHandle(
        { ...claims, extension: { amount: '1.00', nested: [1, 2, 3] } } as never,
        scene.trial.issuing.keys.ped,
      );
      const answer = await scene.trial.prepare(child, { handle });
      scene.check(
        'CEF-DIG-11',
        verdictOf(answer) === 'PREPARED',
        `it answers ${verdictOf(answer)} to a handle with further members`,
      );
    },
  },
];
