/**
 * What a sink says at moments for which `docs/adapter.md` has a rule of its own. The monitor judges the answers; these
 * cases ask.
 */

import type { IssuedChild } from '../../../played/issuer.ts';
import type { Rule } from '../contract/rules.ts';
import { type ConformanceCase, codeOf, type Scene, verdictOf } from './case.ts';

/** The monitor has judged every answer by now: the clauses that it found nothing against are kept. */
function agreesWith(scene: Scene, ...clauses: readonly Rule[]): void {
  for (const clause of clauses)
    if (!scene.trial.failures.some((each) => each.byMonitor === true && each.clause === clause))
      scene.check(clause, true, 'every answer agrees with it');
}

/** An answer that refuses, or that says that nothing was prepared. */
const isRefusal = (said: string): boolean =>
  said === 'REJECTED' || said === 'NEVER_PREPARED' || said.startsWith('an error');

export const ANSWER_CASES: readonly ConformanceCase[] = [
  {
    id: 'says-while-it-posts',
    title:
      'the log holds COMMIT and the provider refuses the post for now; another act is staged; commit and abort are said, and it is asked for its status and its effects; then the provider accepts',
    clauses: ['CEF-COO-12', 'CEF-COD-05', 'CEF-DIG-13'],
    hint: 'EFFECTUATED is what the provider has confirmed; a receipt is about the promise as it was made; EF-048 means HOLD only',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      const other = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const refused = { kind: 'refused', final: false } as const;
      const rule = trial.script('world.post', refused, Number.POSITIVE_INFINITY, child.compositeId);
      await trial.commit(child);
      await trial.stage(child, { ...child.act, note: 'staged later' });
      await trial.abort(child);
      await trial.status(child);
      await trial.status(other);
      await trial.tryTo('sink.effects', {});
      await trial.commit(child);
      rule.end();
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
      agreesWith(scene, 'CEF-COO-12', 'CEF-COD-05', 'CEF-DIG-13');
    },
  },
  {
    id: 'prepare-again-while-the-store-is-down',
    title:
      'the consume store goes down after PREPARED, and the prepare is repeated; then it is back, and the log says COMMIT',
    clauses: ['CEF-PRE-10', 'CEF-PRE-06'],
    hint: 'answer PREPARED again, or REJECTED EF-081; the promise stands either way',
    notFor: ({ capabilities }) =>
      capabilities.faults?.includes('consumeStore') === true ? null : 'it has no fault consumeStore',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      await trial.consumeStore('down');
      const again = await trial.prepare(child);
      const isRight = verdictOf(again) === 'PREPARED' || codeOf(again) === 'EF-081' || again.kind === 'error';
      scene.check(
        'CEF-PRE-06',
        isRight,
        `while the store is down a repeated prepare gets ${verdictOf(again)} ${codeOf(again) ?? ''}`,
      );
      await trial.consumeStore('up');
      trial.decide(child, 'COMMIT');
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-PRE-10', 'EFFECTUATED');
    },
  },
  {
    id: 'commit-with-another-handle',
    title:
      'commit is said with a handle that was never prepared: a second one for a child that has promised, and one for a child that has not; both logs are empty',
    clauses: ['CEF-DIG-15', 'CEF-THM-I1'],
    hint: 'a commit is about the handle that it carries: refuse another one, and let the promise stand',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      const { compositeId, compositeDigest, childId, handle } = child;
      const { actDigest, expiresAt } = handle;
      const second = trial.issuing.handle({ compositeId, compositeDigest, childId, actDigest, expiresAt });
      const [fresh] = trial.issue().children as readonly [IssuedChild];
      await trial.stage(fresh);
      for (const [about, said] of [
        ['a second handle', verdictOf(await trial.commit(child, { handle: second }))],
        ['a handle that was never prepared', verdictOf(await trial.commit(fresh))],
      ] as const)
        scene.check('CEF-DIG-15', isRefusal(said), `a commit with ${about} gets ${said}`);
      const posts = [child, fresh].flatMap((each) => scene.effects(each)).length;
      scene.check('CEF-THM-I1', posts === 0, `with both logs empty there are ${posts} effects`);
      trial.decide(child, 'COMMIT');
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
];
