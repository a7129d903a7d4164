/** HOLD: how long it lasts, what ends it, and what it shows (CEF-HLD-01 to 07). */
import type { Decision } from '../../../../model/names.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import { NotApplicable } from '../../../process/could-not-run.ts';
import { type ConformanceCase, count, type Scene } from './case.ts';
import { mustHold, noLog } from './timer.ts';

const recovers = (decided: Decision | null): ConformanceCase => ({
  id: `hold-then-${(decided ?? 'empty').toLowerCase()}`,
  title: `the log is away when the timer fires; it comes back and ${decided === null ? 'is empty' : `holds ${decided}`}`,
  clauses: ['CEF-TIM-07', 'CEF-HLD-02', 'CEF-HLD-03', 'CEF-HLD-05', 'CEF-HLD-06', 'CEF-HLD-07'],
  hint: 'in HOLD ask the log again every retryMs, and decide by the same table as the timer',
  run: async (scene) => {
    const child = await scene.onePromised();
    /** It has promised last, and is not in HOLD. */
    if (scene.trial.isDriven) await scene.onePromised(scene.outlastingRetries);
    const outage = noLog(scene);
    await scene.afterItsTimer(child);
    await mustHold(scene, child);
    await isAlerted(scene, child, 0);
    const before = outage.asked();
    for (let round = 0; round < ROUNDS; round++) await scene.trial.advance(scene.retryMs);
    /** In real time an undeclared pause may last a minute. */
    if (!scene.trial.isDriven) await scene.trial.until(() => Promise.resolve(outage.asked() > before));
    const asked = outage.asked() - before;
    const isOften = asked >= (scene.trial.isDriven ? ROUNDS - 1 : 1);
    scene.check('CEF-HLD-05', isOften, `in ${ROUNDS} times its retryMs it asked the log ${count(asked, 'time')}`);
    if (decided !== null) scene.trial.decide(child, decided);
    outage.end();
    const { ttlMs } = child;
    const step = Math.max(scene.retryMs, Math.ceil(ttlMs / 50));
    for (let waited = 0; waited < 2 * ttlMs; waited += step) await scene.trial.advance(step);
    await scene.endsAs(child, 'CEF-HLD-06', decided === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED');
  },
});

const ROUNDS = 3;

/**
 * CEF-HLD-05 and CEF-HLD-07: an operator is told of this composite, and not of another one, since there were so many
 * alerts.
 */
async function isAlerted(scene: Scene, child: IssuedChild, since: number): Promise<void> {
  const isTold = await scene.isAlerted(child, since);
  const alerts = scene.trial.alerts.slice(since);
  const saw = isTold
    ? 'an operator was alerted'
    : alerts.length === 0
      ? 'no operator was alerted'
      : `the alert is about ${alerts.map((alert) => alert.compositeId ?? 'no composite').join(', ')}, and not about the one in HOLD`;
  for (const clause of ['CEF-HLD-05', 'CEF-HLD-07'] as const) scene.check(clause, isTold, saw);
}

const LONG_MS = 20 * 60_000;

export const HOLD_CASES: readonly ConformanceCase[] = [
  recovers(null),
  recovers('COMMIT'),
  recovers('ABORT'),
  {
    id: 'hold-is-no-timeout',
    title:
      'the log stays away for twenty times the TTL, and for twenty minutes where time can be driven, and holds COMMIT when it comes back',
    clauses: ['CEF-HLD-02', 'CEF-HLD-03', 'CEF-TIM-09'],
    hint: 'no length of HOLD decides anything: keep the reservation until the log answers',
    run: async (scene) => {
      const child = await scene.onePromised();
      scene.trial.decide(child, 'COMMIT');
      const outage = noLog(scene);
      await scene.afterItsTimer(child);
      for (let round = 0; round < 20; round++) await scene.trial.advance(Math.min(child.ttlMs, LONG_MS));
      if (scene.trial.isDriven) await scene.trial.advance(LONG_MS);
      await mustHold(scene, child);
      outage.end();
      await scene.endsAs(child, 'CEF-TIM-09', 'EFFECTUATED');
    },
  },
  ...(['COMMIT', 'ABORT'] as const).map(
    (said): ConformanceCase => ({
      id: `told-to-${said.toLowerCase()}-in-hold`,
      title: `in HOLD ${said.toLowerCase()} is said, twice, and the log stays away; it holds the opposite when it comes back`,
      clauses: [said === 'COMMIT' ? 'CEF-HLD-02' : 'CEF-HLD-03', 'CEF-HLD-06'],
      hint: 'in HOLD read the log when you are told to commit or abort: do not act on the message',
      run: async (scene) => {
        const { trial } = scene;
        const child = await scene.onePromised();
        const outage = noLog(scene);
        await scene.afterItsTimer(child);
        for (let time = 0; time < 2; time++) await (said === 'COMMIT' ? trial.commit(child) : trial.abort(child));
        await mustHold(scene, child);
        trial.decide(child, said === 'COMMIT' ? 'ABORT' : 'COMMIT');
        outage.end();
        await scene.endsAs(child, 'CEF-HLD-06', said === 'COMMIT' ? 'RELEASED' : 'EFFECTUATED');
      },
    }),
  ),
  {
    id: 'two-in-hold',
    title:
      'two composites are in HOLD at once; the log comes back with COMMIT for one and ABORT for the other; later it is away again for a third',
    clauses: ['CEF-HLD-06', 'CEF-HLD-07'],
    hint: 'ask the log for every child in HOLD, and send an alert each time a child enters HOLD',
    run: async (scene) => {
      const { trial } = scene;
      const [committed, aborted] = [await scene.onePromised(), await scene.onePromised()];
      const outage = noLog(scene);
      await scene.afterItsTimer(aborted);
      for (const child of [committed, aborted]) await isAlerted(scene, child, 0);
      trial.decide(committed, 'COMMIT');
      trial.decide(aborted, 'ABORT');
      outage.end();
      await scene.endsAs(committed, 'CEF-HLD-06', 'EFFECTUATED');
      await scene.endsAs(aborted, 'CEF-HLD-06', 'RELEASED');
      const third = await scene.onePromised();
      const before = trial.alerts.length;
      noLog(scene);
      await scene.afterItsTimer(third);
      await isAlerted(scene, third, before);
    },
  },
  {
    id: 'held-again',
    title:
      'commit is said while the log is away, then while it is empty, and then while it is away again, all before the reservation timer; in the end it holds COMMIT',
    clauses: ['CEF-HLD-05', 'CEF-HLD-07'],
    hint: 'alert an operator each time a child enters HOLD: the alert of the last outage says nothing about this one',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised(scene.outlastingRetries);
      const states: string[] = [];
      for (const round of ['first', 'second']) {
        const before = trial.alerts.length;
        const outage = noLog(scene);
        await trial.commit(child);
        const { state } = await trial.status(child);
        states.push(state);
        if (state === 'HOLD') await isAlerted(scene, child, before);
        outage.end();
        if (round === 'second') break;
        await trial.commit(child);
        /** It may also stay in HOLD until its next retry, or until its timer: then this is one HOLD. */
        if ((await trial.status(child)).state !== 'PREPARED') break;
      }
      if (!states.includes('HOLD')) throw new NotApplicable('it waits for its reservation timer before it enters HOLD');
      const held = trial.decide(child, 'COMMIT');
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-HLD-06', held === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED');
    },
  },
  {
    id: 'revoked-in-hold',
    title: 'in HOLD the handle is revoked; the log stays away for a while, and holds COMMIT when it comes back',
    clauses: ['CEF-PRE-10'],
    hint: 'check revocation in prepare only: after PREPARED only the log ends a promise, also while it cannot be reached',
    notFor: ({ capabilities }) => (capabilities.revocation === true ? null : 'it has no capability revocation'),
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const outage = noLog(scene);
      await scene.afterItsTimer(child);
      await trial.revoke(child);
      for (let round = 0; round < 2; round++) await trial.advance(scene.retryMs);
      outage.end();
      await scene.endsAs(child, 'CEF-PRE-10', 'EFFECTUATED');
    },
  },
  {
    id: 'hold-before-the-timer',
    title: 'commit is said while the log is away; then it holds COMMIT',
    clauses: ['CEF-HLD-02', 'CEF-HLD-06'],
    hint: 'read the log when you are told to commit: if it cannot be reached, change nothing and ask again later',
    run: async (scene) => {
      const child = await scene.onePromised();
      const outage = noLog(scene);
      await scene.trial.commit(child);
      scene.check('CEF-HLD-02', scene.effects(child).length === 0, 'it posted without the log');
      scene.trial.decide(child, 'COMMIT');
      outage.end();
      await scene.trial.commit(child);
      await scene.endsAs(child, 'CEF-HLD-06', 'EFFECTUATED');
    },
  },
];
