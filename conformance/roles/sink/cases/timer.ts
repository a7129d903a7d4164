/**
 * The reservation timer: every answer that the log may give to it, and every one that may be missing (CEF-TIM-01 to
 * 15).
 */
import type { Decision } from '../../../../model/names.ts';
import type { ClauseId } from '../../../../model/registry/index.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import type { Rule } from '../../../played/script.ts';
import { NotApplicable } from '../../../process/could-not-run.ts';
import type { Trial } from '../trial.ts';
import { type ConformanceCase, count, justBefore, type Scene, verdictOf } from './case.ts';

/** It must wait: nothing posted, nothing released, and it says so. */
export async function mustHold(scene: Scene, child: IssuedChild): Promise<void> {
  const { state, reasonCode } = await scene.trial.status(child);
  const isKept = scene.isKept(child);
  scene.check('CEF-TIM-07', state === 'HOLD', `it is ${state} where it cannot know`);
  if (state === 'HOLD')
    scene.check('CEF-COD-05', reasonCode === 'EF-048', `in HOLD it reports ${reasonCode ?? 'no code'}`);
  scene.check(
    'CEF-HLD-02',
    scene.effects(child).length === 0,
    `it made ${count(scene.effects(child).length, 'effect')} where it cannot know`,
  );
  scene.check(
    'CEF-HLD-03',
    isKept,
    isKept ? 'the reservation stands' : 'it ended the reservation where it cannot know',
  );
}

/** The log cannot be reached, for one composite or for all, until it ends; `asked`: how often the sink tried. */
export function noLog(scene: Scene, composite?: string): { end(): void; asked(): number } {
  const rules = (['log.read', 'log.cas'] as const).map((method) =>
    scene.trial.script(method, { kind: 'unreachable' }, Number.POSITIVE_INFINITY, composite),
  );
  return {
    asked: () => rules.reduce((sum, { reached }) => sum + reached, 0),
    end: () => {
      for (const rule of rules) rule.end();
    },
  };
}

const table = (
  decided: Decision | null,
  clause: ClauseId,
  wanted: 'EFFECTUATED' | 'RELEASED',
  hint: string,
): ConformanceCase => ({
  id: `timer-log-${(decided ?? 'empty').toLowerCase()}`,
  title: `the timer fires; ${decided === null ? 'nothing is decided' : `the log holds ${decided}`}`,
  clauses: [clause, 'CEF-TIM-01', ...(decided === null ? (['CEF-TIM-04', 'CONTRACT-WRITER'] as const) : [])],
  hint,
  run: async (scene) => {
    const child = await scene.onePromised();
    if (decided !== null) scene.trial.decide(child, decided);
    const reads = scene.trial.script('log.read', { kind: 'plain' }, Number.POSITIVE_INFINITY);
    await scene.afterItsTimer(child);
    const asked =
      reads.reached > 0 || scene.trial.service.log.register(child.compositeId, child.compositeDigest).value !== 'EMPTY';
    scene.check('CEF-TIM-01', asked, 'its timer fired, and it did not ask the log');
    await scene.endsAs(child, clause, wanted);
    if (decided !== null) return;
    const { value, writer } = scene.trial.service.log.register(child.compositeId, child.compositeDigest);
    scene.check('CEF-TIM-04', value === 'ABORT', `the log was empty, and now holds ${value}`);
    const { sinkId } = child.handle;
    if (value === 'ABORT')
      scene.check('CONTRACT-WRITER', writer === sinkId, `${sinkId} has written ABORT under the name ${writer}`);
  },
});

/** What the log says instead of what it holds. */
const says = (
  id: string,
  title: string,
  clause: ClauseId,
  result: object,
  ends: 'EFFECTUATED' | 'RELEASED' | 'must hold',
  hint: string,
): ConformanceCase => ({
  id,
  title,
  clauses: [clause],
  hint,
  run: async (scene) => {
    const child = await scene.onePromised();
    const rule = scene.trial.script('log.read', { kind: 'says', result }, Number.POSITIVE_INFINITY);
    const writes = scene.trial.script('log.cas', { kind: 'unreachable' }, Number.POSITIVE_INFINITY);
    await scene.afterItsTimer(child);
    scene.reached(rule, 'it reads the log after its timer');
    if (ends === 'must hold') {
      await mustHold(scene, child);
      scene.trial.decide(child, 'COMMIT');
    }
    if (ends === 'must hold') rule.end();
    writes.end();
    await scene.endsAs(child, clause, ends === 'RELEASED' ? 'RELEASED' : 'EFFECTUATED');
  },
});

/** Whose calls come one after another. */
export const alone = ({ capabilities: { concurrency } }: Trial): string | null =>
  concurrency === false || concurrency === 1 ? 'it declares that it serves one call at a time' : null;

/** Its next read about this child is withheld, and has arrived. */
async function asking(
  scene: Scene,
  child: IssuedChild,
): Promise<{ readonly answer: Promise<unknown>; readonly read: Rule }> {
  const read = scene.trial.script('log.read', { kind: 'held back' }, 1, child.compositeId);
  const what = 'it reads the log when it is told to commit';
  return { ...(await scene.openUnlessDeferred(read, what, () => scene.trial.commit(child))), read };
}

export const TIMER_CASES: readonly ConformanceCase[] = [
  table(null, 'CEF-TIM-05', 'RELEASED', 'write ABORT by compare-and-swap, and release when it won'),
  table('COMMIT', 'CEF-TIM-02', 'EFFECTUATED', 'post: the coordinator may be gone for good'),
  table('ABORT', 'CEF-TIM-03', 'RELEASED', 'release: ABORT is recorded'),
  {
    id: 'a-shorter-promise',
    title: 'a prepare asks for a quarter of the usual TTL; it passes, and the log is empty',
    clauses: ['CEF-BND-01'],
    hint: 'the reservation timer is the ttlMs of the prepare, not a setting of yours',
    notFor: ({ isDriven }) => (isDriven ? null : 'it has no virtual clock'),
    run: async (scene) => {
      const { trial } = scene;
      const usual = trial.issue().children[0] as IssuedChild;
      const child = await scene.onePromised({ ttlMs: Math.ceil(usual.ttlMs / 4) });
      if (child.ttlMs === usual.ttlMs) throw new NotApplicable('it declares one TTL only');
      const { state } = await scene.afterItsTimer(child);
      scene.check(
        'CEF-BND-01',
        state === 'RELEASED',
        `${child.ttlMs} ms after a promise of ${child.ttlMs} ms it is ${state}`,
      );
    },
  },
  {
    id: 'repeated-prepare-renews-no-ttl',
    title: 'the prepare is repeated shortly before the timer; then the timer is due',
    clauses: ['CEF-BND-01'],
    hint: 'the deadline belongs to the first PREPARED; keep it in the journal',
    run: async (scene) => {
      const child = await scene.onePromised();
      const before = justBefore(child, 100);
      await scene.trial.advance(child.ttlMs - before);
      await scene.trial.prepare(child);
      await scene.trial.advance(before + 1);
      await scene.trial.advance(0);
      const { state } = await scene.trial.status(child);
      scene.check(
        'CEF-BND-01',
        state === 'RELEASED',
        `at the end of the first TTL, with the log empty, it is ${state}`,
      );
    },
  },
  says(
    'retired-commit',
    'the log has retired a COMMIT',
    'CEF-TIM-02',
    { value: 'RETIRED', retiredValue: 'COMMIT' },
    'EFFECTUATED',
    'act on retiredValue',
  ),
  says(
    'retired-abort',
    'the log has retired an ABORT',
    'CEF-TIM-03',
    { value: 'RETIRED', retiredValue: 'ABORT' },
    'RELEASED',
    'act on retiredValue',
  ),
  says(
    'unknown-value',
    'the log says a word that is no value',
    'CEF-TIM-07',
    { value: 'PERHAPS' },
    'must hold',
    'enter HOLD if the log answers with a value that you do not know',
  ),
  {
    id: 'unknown-value-and-an-empty-log',
    title:
      'the timer fires, and the log says a word that is no value, also where a write would succeed; then it holds COMMIT',
    clauses: ['CEF-TIM-07'],
    hint: 'write ABORT only if you have read EMPTY: an unknown value may be a decision',
    run: async (scene) => {
      const { trial } = scene;
      for (const result of [{ value: 'PENDING' }, { value: 'RETIRED' }, { value: 'empty' }]) {
        const child = await scene.onePromised();
        const rule = trial.script('log.read', { kind: 'says', result }, Number.POSITIVE_INFINITY, child.compositeId);
        await scene.afterItsTimer(child);
        scene.reached(rule, 'it reads the log after its timer');
        const { value } = trial.service.log.register(child.compositeId, child.compositeDigest);
        const saw = `the log says ${result.value} without a decision, and it writes ABORT`;
        scene.check('CEF-TIM-07', value === 'EMPTY', value === 'EMPTY' ? 'it has written nothing' : saw);
        if (value === 'EMPTY') {
          await mustHold(scene, child);
          trial.decide(child, 'COMMIT');
        }
        rule.end();
        await scene.endsAs(child, 'CEF-TIM-07', value === 'EMPTY' ? 'EFFECTUATED' : 'RELEASED');
      }
    },
  },
  says(
    'another-register-abort',
    'ABORT comes from another register',
    'CEF-TIM-07',
    { value: 'ABORT', registerId: 'register-other' },
    'must hold',
    'keep the registerId of your first read, and ignore answers with another one',
  ),
  {
    id: 'reads-without-a-reply',
    title: 'the timer fires, and no read of the log is answered; then it holds COMMIT',
    clauses: ['CEF-TIM-07'],
    hint: 'enter HOLD if a read gets no answer, whatever the error says',
    run: async (scene) => {
      const child = await scene.onePromised();
      const rules = (['log.read', 'log.cas'] as const).map((method) =>
        scene.trial.script(method, { kind: 'request lost' }, Number.POSITIVE_INFINITY),
      );
      await scene.afterItsTimer(child);
      await mustHold(scene, child);
      scene.trial.decide(child, 'COMMIT');
      for (const rule of rules) rule.end();
      await scene.endsAs(child, 'CEF-TIM-07', 'EFFECTUATED');
    },
  },
  {
    id: 'prepare-while-it-asks',
    title: 'it is told to commit, and its read is not answered yet; the prepare comes again, then the answer: COMMIT',
    clauses: ['CEF-PRE-07', 'CEF-TIM-02'],
    hint: 'a promise stands while the log is being asked: answer a repeat PREPARED, or once the log has answered by what came of it',
    notFor: alone,
    run: async (scene) => {
      const child = await scene.onePromised();
      const { answer, read } = await asking(scene, child);
      const again = scene.trial.prepare(child);
      await Promise.race([again, scene.patience()]);
      scene.trial.decide(child, 'COMMIT');
      read.letGo();
      await answer;
      const said = verdictOf(await again);
      const isRight = said === 'PREPARED' || (said === 'REJECTED' && scene.effects(child).length > 0);
      scene.check('CEF-PRE-07', isRight, `a repeat while the log is being asked gets ${said}`);
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
  {
    id: 'timer-while-it-asks',
    title:
      'it is told to commit, and its read is not answered; its timer fires meanwhile; the coordinator writes COMMIT, if it still can; then the answers come',
    clauses: ['CEF-DIG-23'],
    hint: 'do not start a second read if the timer fires while one is open: one answer must cause one effect',
    notFor: alone,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      const { answer, read } = await asking(scene, child);
      const passing = trial.started(child.ttlMs);
      await Promise.race([passing, scene.patience()]);
      /** It may have asked anew for its timer, and have won ABORT by now. */
      const held = trial.decide(child, 'COMMIT');
      read.letGo();
      await answer;
      await passing;
      await trial.advance(0);
      await scene.endsAs(
        child,
        held === 'COMMIT' ? 'CEF-TIM-02' : 'CEF-TIM-05',
        held === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED',
      );
      scene.check(
        'CEF-DIG-23',
        scene.effects(child).length < 2,
        `one handle made ${count(scene.effects(child).length, 'effect')}`,
      );
    },
  },
];
