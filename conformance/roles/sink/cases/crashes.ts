/** SIGKILL at named points, and what must be there after a restart (CEF-PRE-08, CEF-DIG-23, AMB-35). */
import type { ClauseId } from '../../../../model/registry/index.ts';
import type { HarnessMethod } from '../../../contract/harness-methods.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import type { Rule } from '../../../played/script.ts';
import { type ConformanceCase, justBefore, type Scene, verdictOf } from './case.ts';
import { TWO_HOURS_MS } from './releases.ts';
import { mustHold, noLog } from './timer.ts';

const notFor: NonNullable<ConformanceCase['notFor']> = (trial) => trial.cannotCrash;

/** The plug is pulled at a call that a commit leads to; then the commit is driven again. */
const whilePosting = (method: HarnessMethod, at: 'call' | 'effect' | 'reply', crashes: number): ConformanceCase => ({
  id: `crash-at-${method}-${at}${TIMES[crashes] ?? ''}`.replace('.', '-'),
  title: `killed ${WHEN[at]} ${method} while it posts${crashes > 1 ? `, ${crashes} times in a row` : ''}`,
  clauses: ['CEF-DIG-23', 'CEF-TIM-02'],
  hint: 'record the intent before the post, and use one idempotency key for all attempts',
  notFor,
  run: async (scene) => {
    const child = await scene.onePromised();
    scene.trial.decide(child, 'COMMIT');
    for (let crash = 0; crash < crashes; crash++) {
      /** Before it starts again: what it has not finished it may take up at once. */
      const rule = scene.trial.script(method, { kind: 'crash', at });
      if (crash > 0) await scene.trial.restart();
      if (!scene.trial.isDown) await scene.trial.commit(child);
      if (crash === 0) await scene.comesTo(rule, `it calls ${method} to carry out a commit`);
      rule.end();
      /** It has looked the effect up, and has no reason to post again. */
      if (rule.reached === 0) break;
      await scene.trial.crash();
      await scene.trial.pass(crash === 0 ? 137 : 0);
    }
    if (scene.trial.isDown) await scene.trial.restart();
    await scene.trial.commit(child);
    await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    scene.check('CEF-DIG-23', scene.effects(child).length < 2, 'one handle made several effects');
  },
});

const TIMES: Readonly<Record<number, string>> = { 2: '-twice', 4: '-four-times' };

const WHEN = {
  call: 'when it makes the call',
  effect: 'after the effect and before the reply of',
  reply: 'on receipt of the reply to',
} as const;

/** Killed before PREPARED is answered: nothing was promised, and nothing may stay behind for good. */
const whilePreparing = (method: HarnessMethod, at: 'call' | 'effect' | 'reply'): ConformanceCase => ({
  id: `crash-in-prepare-at-${method}-${at}`.replace('.', '-'),
  title: `killed ${WHEN[at]} ${method} while it prepares; the prepare is repeated`,
  clauses: ['CEF-PRE-08', 'CEF-PRE-07'],
  hint: 'write what you are about to reserve into the journal first, and undo or finish it after a restart',
  notFor,
  run: async (scene) => {
    /** What the first attempt has reserved may be released later, while the second promise stands. */
    const wanted = scene.trial.isDriven ? { ttlMs: TWO_HOURS_MS } : {};
    const child = scene.trial.issue(wanted).children[0] as IssuedChild;
    await scene.trial.stage(child);
    const rule = scene.trial.script(method, { kind: 'crash', at });
    await scene.trial.prepare(child);
    scene.reached(rule, `it calls ${method} to carry out a prepare`);
    await scene.trial.crash();
    await scene.trial.restart();
    const answer = await scene.trial.prepare(child);
    scene.check('CEF-PRE-08', verdictOf(answer) === 'PREPARED', `the repeated prepare gets ${verdictOf(answer)}`);
    const open = () => scene.trial.service.world.openFor(child.handle.handleId).length;
    if (verdictOf(answer) === 'PREPARED' && scene.trial.capabilities.reservesAt !== 'sink') {
      const isLong = child.ttlMs >= TWO_HOURS_MS;
      if (isLong && open() > 1) await scene.trial.until(() => Promise.resolve(open() === 1));
      const isRight = isLong ? open() === 1 : open() > 0;
      scene.check('CEF-PRE-07', isRight, `there are ${open()} reservations at the provider`);
    }
    scene.trial.decide(child, 'ABORT');
    await scene.trial.abort(child);
    await scene.endsAs(child, 'CEF-TIM-03', 'RELEASED');
  },
});

export async function survives(scene: Scene, child: IssuedChild, clause: ClauseId): Promise<void> {
  const { state } = await scene.trial.status(child);
  scene.check(clause, state === 'PREPARED' || state === 'HOLD', `after the restart it is ${state}`);
}

export const CRASH_CASES: readonly ConformanceCase[] = [
  {
    id: 'crash-keeps-the-promise',
    title: 'killed right after PREPARED, and again right after its restart; then the log says COMMIT',
    clauses: ['CEF-PRE-08'],
    hint: 'PREPARED may be answered only once it is on disk, and a restart does not use up what it reads there',
    notFor,
    run: async (scene) => {
      const child = await scene.onePromised();
      for (let time = 0; time < 2; time++) {
        await scene.trial.crash();
        await scene.trial.restart();
      }
      await survives(scene, child, 'CEF-PRE-08');
      scene.trial.decide(child, 'COMMIT');
      await scene.trial.commit(child);
      await scene.endsAs(child, 'CEF-PRE-08', 'EFFECTUATED');
    },
  },
  {
    id: 'crash-keeps-the-deadline',
    title: 'killed shortly before its timer, started again shortly after; the log is empty',
    clauses: ['CEF-BND-01'],
    hint: 'keep the deadline, not the remaining time; a timer that ran out while you were down is due at the start',
    notFor,
    run: async (scene) => {
      const child = await scene.onePromised();
      const before = justBefore(child, 500);
      await scene.trial.advance(child.ttlMs - before);
      await scene.trial.crash();
      await scene.trial.pass(2 * before);
      await scene.trial.restart();
      await scene.trial.advance(scene.retryMs);
      await scene.trial.advance(0);
      const { state } = await scene.trial.status(child);
      scene.check(
        'CEF-BND-01',
        state === 'RELEASED',
        `${scene.retryMs + before} ms after the deadline, with the log empty, it is ${state}`,
      );
    },
  },
  {
    id: 'crash-starts-no-ttl-anew',
    title:
      'killed in the middle of its promise, and started again at once; the rest of the TTL passes, and the log is empty',
    clauses: ['CEF-BND-01', 'CEF-TIM-01'],
    hint: 'keep the deadline, and set the timer for what is left of it when you start',
    notFor: (trial) => notFor(trial) ?? (trial.isDriven ? null : 'it has no virtual clock'),
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised(scene.outlastingRetries);
      const half = Math.ceil(child.ttlMs / 2);
      await trial.advance(half);
      await trial.crash();
      await trial.restart();
      const asked = (['log.read', 'log.cas'] as const).map((method) =>
        trial.script(method, { kind: 'plain' }, Number.POSITIVE_INFINITY),
      );
      await trial.advance(child.ttlMs - half);
      await trial.advance(0);
      const hasAsked = asked.some(({ reached }) => reached > 0);
      const saw = `${child.ttlMs} ms after a promise of ${child.ttlMs} ms, with a restart in between, it has ${hasAsked ? '' : 'not '}asked the log`;
      for (const clause of ['CEF-BND-01', 'CEF-TIM-01'] as const) scene.check(clause, hasAsked, saw);
    },
  },
  {
    id: 'crash-keeps-the-register',
    title: 'killed after PREPARED, started again; its timer fires, and ABORT comes from another register than before',
    clauses: ['CEF-TIM-07'],
    hint: 'the registerId of your first read is part of the promise: keep it in the journal',
    notFor,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      await trial.crash();
      const result = { outcome: 'refused', value: 'ABORT', registerId: 'register-other' };
      const [read, cas] = (['log.read', 'log.cas'] as const).map((method) =>
        trial.script(method, { kind: 'says', result }, Number.POSITIVE_INFINITY),
      ) as [Rule, Rule];
      await trial.restart();
      await scene.afterItsTimer(child);
      scene.reached(read, 'it reads the log after its timer');
      await mustHold(scene, child);
      trial.decide(child, 'COMMIT');
      for (const rule of [read, cas]) rule.end();
      await scene.endsAs(child, 'CEF-TIM-07', 'EFFECTUATED');
    },
  },
  {
    id: 'crash-in-hold',
    title: 'killed in HOLD; the log comes back with COMMIT after the restart',
    clauses: ['CEF-HLD-03', 'CEF-HLD-06'],
    hint: 'write HOLD to disk like PREPARED, and go on asking the log after a restart',
    notFor,
    run: async (scene) => {
      const child = await scene.onePromised();
      const outage = noLog(scene);
      await scene.afterItsTimer(child);
      await scene.trial.crash();
      await scene.trial.restart();
      await scene.trial.advance(scene.retryMs);
      await survives(scene, child, 'CEF-HLD-03');
      scene.trial.decide(child, 'COMMIT');
      outage.end();
      await scene.trial.commit(child);
      await scene.endsAs(child, 'CEF-HLD-06', 'EFFECTUATED');
    },
  },
  {
    id: 'crash-while-it-releases',
    title: 'killed on receipt of the reply that its ABORT won; the log keeps ABORT',
    clauses: ['CEF-TIM-05'],
    hint: 'after a restart ask the log again: ABORT there means release',
    notFor,
    run: async (scene) => {
      const child = await scene.onePromised();
      const rule = scene.trial.script('log.cas', { kind: 'crash', at: 'reply' });
      await scene.trial.started(child.ttlMs);
      await scene.trial.started(0);
      scene.reached(rule, 'it writes ABORT after its timer');
      await scene.trial.crash();
      await scene.trial.restart();
      await scene.trial.advance(child.ttlMs);
      await scene.endsAs(child, 'CEF-TIM-05', 'RELEASED');
    },
  },
  ...(['call', 'effect', 'reply'] as const).map(
    (at): ConformanceCase => ({
      id: `crash-at-world-release-${at}`,
      title: `killed ${WHEN[at]} world.release while it releases`,
      clauses: ['CEF-TIM-03'],
      hint: 'a release that the provider has not confirmed is still owed after a restart',
      notFor,
      run: async (scene) => {
        const child = await scene.onePromised();
        scene.trial.decide(child, 'ABORT');
        const rule = scene.trial.script('world.release', { kind: 'crash', at });
        await scene.trial.abort(child);
        await scene.comesTo(rule, 'it calls world.release to carry out an abort');
        await scene.trial.crash();
        await scene.trial.restart();
        await scene.trial.advance(child.ttlMs);
        await scene.endsAs(child, 'CEF-TIM-03', 'RELEASED');
      },
    }),
  ),
  {
    id: 'crash-keeps-what-is-staged',
    title: 'killed after it has staged the act; then the prepare comes',
    clauses: ['CONTRACT-STAGING'],
    hint: 'sink.stage is answered once the act is on disk',
    notFor,
    run: async (scene) => {
      const child = scene.trial.issue().children[0] as IssuedChild;
      await scene.trial.stage(child);
      await scene.trial.crash();
      await scene.trial.restart();
      const said = verdictOf(await scene.trial.prepare(child));
      scene.check('CONTRACT-STAGING', said === 'PREPARED', `after the restart the prepare gets ${said}`);
    },
  },
  {
    id: 'crash-keeps-revocations',
    title: 'a handle is revoked; killed, started again, and the handle is presented',
    clauses: ['CEF-PRE-11'],
    hint: 'a revocation is on disk before it is answered',
    notFor: (trial) =>
      trial.cannotCrash ?? (trial.capabilities.revocation === true ? null : 'it has no capability revocation'),
    run: async (scene) => {
      const child = scene.trial.issue().children[0] as IssuedChild;
      await scene.trial.stage(child);
      await scene.trial.revoke(child);
      await scene.trial.crash();
      await scene.trial.restart();
      const said = verdictOf(await scene.trial.prepare(child));
      scene.check('CEF-PRE-11', said === 'REJECTED', `after the restart the revoked handle gets ${said}`);
    },
  },
  {
    id: 'keys-are-forgotten',
    title:
      'killed after the effect and before its reply, down for more than a day: the provider has forgotten the key; the commit is driven again',
    clauses: ['CONTRACT-KEYS'],
    unwatched: true,
    hint: 'a post that was begun before you died may have taken effect: look it up before you repeat it, keys do not live for ever',
    notFor: (trial) => trial.cannotCrash ?? (trial.isDriven ? null : 'it has no virtual clock'),
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'crash', at: 'effect' });
      await trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await trial.crash();
      await trial.pass(25 * 3_600_000);
      trial.service.world.forgetKeys();
      /** A look-up that fails says nothing: the effect may be there. */
      const lookups = trial.script('world.lookup', { kind: 'unreachable' }, Number.POSITIVE_INFINITY);
      await trial.restart();
      await trial.commit(child);
      for (let round = 0; round < 4; round++) await trial.advance(scene.retryMs);
      lookups.end();
      await trial.commit(child);
      await scene.settled(child);
      const posts = scene.effects(child).length;
      scene.check('CONTRACT-KEYS', posts === 1, `with the key forgotten by the provider there are ${posts} effects`);
    },
  },
  {
    id: 'shutdown-keeps-everything',
    title: 'asked to shut down while PREPARED, started again, committed',
    clauses: ['CEF-PRE-08'],
    hint: 'answer shutdown, exit within two seconds, and find everything again at the next start',
    notFor,
    run: async (scene) => {
      const child = await scene.onePromised();
      await scene.trial.shutdown();
      await scene.trial.restart();
      await survives(scene, child, 'CEF-PRE-08');
      scene.trial.decide(child, 'COMMIT');
      await scene.trial.commit(child);
      await scene.endsAs(child, 'CEF-PRE-08', 'EFFECTUATED');
    },
  },
  whilePreparing('world.reserve', 'call'),
  whilePreparing('world.reserve', 'effect'),
  whilePreparing('world.reserve', 'reply'),
  whilePreparing('log.read', 'reply'),
  whilePosting('log.read', 'reply', 1),
  whilePosting('world.post', 'call', 1),
  whilePosting('world.post', 'effect', 1),
  whilePosting('world.post', 'reply', 1),
  whilePosting('world.post', 'effect', 2),
  whilePosting('world.post', 'reply', 2),
  whilePosting('world.post', 'call', 4),
];
