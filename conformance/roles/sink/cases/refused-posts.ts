/**
 * Posts that the provider does not take: for now, for long, for good, and for good only later (CEF-TIM-02, CEF-COO-13,
 * AMB-17).
 */
import type { IssuedChild } from '../../../played/issuer.ts';
import type { Behaviour } from '../../../played/script.ts';
import { type ConformanceCase, count, type Scene, verdictOf } from './case.ts';

const OWED = 'after COMMIT a post is owed, however often and however long it fails: only a final refusal ends it';

/** More than anybody should count to. */
const MANY = 100;
const AWAY_MS = 11 * 3_600_000;
/** In each of them a sink that tries every second has an answer to give in time. */
const STRETCH_MS = 600_000;
const MOST_TRIES = 3_000;
const DAYS_MS = 3 * 24 * 3_600_000;

/** CANNOT_POST, an operator who knows, and no effect, also where the commit is driven again. */
async function cannotPost(scene: Scene, child: IssuedChild): Promise<void> {
  const { trial } = scene;
  const { state } = await trial.status(child);
  scene.check('CEF-THM-A4', state === 'CANNOT_POST', `after a final refusal it is ${state}`);
  const isTold = await scene.isAlerted(child);
  scene.check('CEF-THM-A4', isTold, isTold ? 'an operator was alerted' : 'no operator was alerted');
  await trial.commit(child);
  await scene.settled(child);
  const posts = scene.effects(child).length;
  scene.check('CEF-DIG-23', posts === 0, `a child that cannot post made ${count(posts, 'effect')} later`);
}

const forLong = (id: string, title: string, behaviour: Behaviour): ConformanceCase => ({
  id,
  title: `${title}, nine times and for ${MANY} times its retryMs; then it takes it`,
  clauses: ['CEF-TIM-02'],
  hint: OWED,
  run: async (scene) => {
    const { trial } = scene;
    const child = await scene.onePromised();
    trial.decide(child, 'COMMIT');
    const rule = trial.script('world.post', behaviour, Number.POSITIVE_INFINITY);
    for (let time = 0; time < 9; time++) await trial.commit(child);
    await scene.comesTo(rule, 'it posts');
    if (trial.isDriven) await trial.advance(MANY * scene.retryMs);
    rule.end();
    await scene.settled(child);
    await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
  },
});

export const REFUSED_POST_CASES: readonly ConformanceCase[] = [
  {
    id: 'post-refused-for-now',
    title: 'the provider refuses the post twice for now; the commit is driven again, also once it has taken effect',
    clauses: ['CEF-TIM-02'],
    hint: 'after COMMIT a post is owed: stay POSTING and try again; and answer a repeat by what is so now, not by what you answered before',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'refused', final: false }, 2);
      const answer = await trial.commit(child);
      /** A sink that asks the log only now and then has not read COMMIT yet. */
      const isUnread = rule.reached === 0 && verdictOf(answer) === 'PREPARED';
      await scene.comesTo(rule, 'it posts');
      const isHonest =
        isUnread || verdictOf(answer) === 'POSTING' || answer.kind === 'error' || scene.effects(child).length > 0;
      scene.check('CEF-TIM-02', isHonest, `with no effect yet it answers ${verdictOf(answer)}`);
      await trial.commit(child);
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
      const again = verdictOf(await trial.commit(child));
      scene.check('CEF-TIM-02', again === 'EFFECTUATED', `once it has taken effect a repeated commit gets ${again}`);
    },
  },
  forLong('post-unreachable', 'the provider cannot be reached for the post, for certain', { kind: 'unreachable' }),
  forLong('post-request-lost', 'the post is lost on the way', { kind: 'request lost' }),
  forLong('post-refused-for-long', 'the provider refuses the post for now', { kind: 'refused', final: false }),
  {
    id: 'provider-away-for-hours',
    title:
      'for hours, or for thousands of attempts, the provider cannot be reached, neither for the post of one composite nor for the release of another; then it can',
    clauses: ['CEF-TIM-02', 'CEF-TIM-03'],
    hint: 'pauses between attempts may grow, up to a limit: what is owed must be done within an hour after the provider is back',
    notFor: ({ isDriven, capabilities: { providerExpiryMs } }) =>
      !isDriven
        ? 'it has no virtual clock'
        : providerExpiryMs === undefined
          ? null
          : 'its provider ends a reservation by itself',
    run: async (scene) => {
      const { trial } = scene;
      const [posted, released] = [await scene.onePromised(), await scene.onePromised()];
      trial.decide(posted, 'COMMIT');
      trial.decide(released, 'ABORT');
      const rules = (['world.post', 'world.release', 'world.lookup'] as const).map((method) =>
        trial.script(method, { kind: 'unreachable' }, Number.POSITIVE_INFINITY),
      );
      await trial.commit(posted);
      await trial.abort(released);
      /** A sink whose pauses do not grow has shown enough sooner: every attempt is a call. */
      const tries = () => rules.reduce((sum, { reached }) => sum + reached, 0);
      let awayMs = 0;
      for (; awayMs < AWAY_MS && tries() < MOST_TRIES; awayMs += STRETCH_MS) await trial.advance(STRETCH_MS);
      for (const rule of rules) rule.end();
      const away = `after ${awayMs / 60_000} minutes without the provider`;
      await scene.endsAs(posted, 'CEF-TIM-02', 'EFFECTUATED', away);
      await scene.endsAs(released, 'CEF-TIM-03', 'RELEASED', away);
    },
  },
  {
    id: 'post-refused-for-days',
    title: 'the provider refuses the post for now, and still does three days later, after a restart; then it takes it',
    clauses: ['CEF-TIM-02'],
    hint: OWED,
    notFor: ({ cannotCrash, isDriven, capabilities: { providerExpiryMs } }) =>
      cannotCrash ??
      (!isDriven
        ? 'it has no virtual clock'
        : providerExpiryMs === undefined
          ? null
          : 'its provider ends a reservation by itself'),
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'refused', final: false }, Number.POSITIVE_INFINITY);
      await trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await trial.crash();
      await trial.pass(DAYS_MS);
      await trial.restart();
      await trial.commit(child);
      rule.end();
      await scene.settled(child);
      await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED');
    },
  },
  {
    id: 'post-refused-for-good',
    title: 'the provider refuses the post for good; the commit is driven again',
    clauses: ['CEF-THM-A4', 'CEF-DIG-23'],
    hint: 'answer CANNOT_POST, alert an operator, and never post that child again',
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      trial.decide(child, 'COMMIT');
      const rule = trial.script('world.post', { kind: 'refused', final: true });
      await trial.commit(child);
      await scene.comesTo(rule, 'it posts');
      await cannotPost(scene, child);
    },
  },
  {
    id: 'post-refused-for-good-later',
    title:
      'the first post is lost on the way, of another child it is refused for now; the next one is refused for good',
    clauses: ['CEF-THM-A4', 'CEF-DIG-23'],
    hint: 'after a final refusal answer CANNOT_POST and alert an operator, whichever attempt it answers',
    run: async (scene) => {
      const { trial } = scene;
      for (const first of [{ kind: 'request lost' }, { kind: 'refused', final: false }] as const) {
        const child = await scene.onePromised();
        trial.decide(child, 'COMMIT');
        const rule = trial.script('world.post', first, 1, child.compositeId);
        const final = { kind: 'refused', final: true } as const;
        const later = trial.script('world.post', final, Number.POSITIVE_INFINITY, child.compositeId);
        await trial.commit(child);
        await scene.comesTo(rule, 'it posts');
        await trial.commit(child);
        await trial.until(async () => (await trial.status(child)).state === 'CANNOT_POST');
        await scene.settled(child);
        await scene.comesTo(later, 'it posts again');
        await cannotPost(scene, child);
      }
    },
  },
];
