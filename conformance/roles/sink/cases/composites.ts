/** Several children and composites at one sink (CEF-PRE-16, CEF-PRE-19, CEF-DIG-24). */
import type { Decision } from '../../../../model/names.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import { type ConformanceCase, type Scene, verdictOf } from './case.ts';

/** Of two composites, and with one name: a name is known within its composite only. */
const two = async (scene: Scene): Promise<readonly [IssuedChild, IssuedChild]> => [
  await scene.onePromised({ childId: 'pay' }),
  await scene.onePromised({ childId: 'pay' }),
];

const TICK_MS = 5;
export const pause = (many: number) => new Promise<void>((resolve) => setTimeout(resolve, many * TICK_MS));

/** How many ticks go by until it is done. */
async function ticks(work: Promise<unknown>): Promise<number> {
  let many = 0;
  const clock = setInterval(() => many++, TICK_MS);
  try {
    await work;
    return many;
  } finally {
    clearInterval(clock);
  }
}

const READS = 'it reads the log when it is told to commit';

/**
 * What `drive` may say: a sink that posts in batches, or that finds out by asking the log now and then, posts a little
 * later.
 */
const SERVED: readonly string[] = ['PREPARED and EFFECTUATED', 'PREPARED and POSTING', 'PREPARED and PREPARED'];

/** A composite of its own from prepare to its effect. */
async function drive({ trial }: Scene): Promise<string> {
  const child = trial.issue().children[0] as IssuedChild;
  await trial.stage(child);
  const answer = await trial.prepare(child);
  trial.decide(child, 'COMMIT');
  return `${verdictOf(answer)} and ${verdictOf(await trial.commit(child))}`;
}

/** Another composite is served from prepare to its effect. */
export async function servesAnother(scene: Scene, when: string): Promise<void> {
  const said = await drive(scene);
  scene.check('CEF-PRE-19', SERVED.includes(said), `${when} another composite gets ${said}`);
}

/** How long another composite may take from prepare to its effect: slow is not locked. */
export async function timeToServe(scene: Scene): Promise<number> {
  return 20 * (await ticks(drive(scene))) + ((scene.trial.capabilities.callTimeoutMs ?? 1_000) + 1_000) / TICK_MS;
}

/** Calls about other composites are not answered: this one must be served before they are let go. */
export async function servedMeanwhile<T>(scene: Scene, limit: number, letGo: () => Promise<T>): Promise<T> {
  let isLetGo = false;
  const driven = drive(scene).then((said) => ({ said, onlyThen: isLetGo }));
  await Promise.race([driven, pause(limit)]);
  isLetGo = true;
  const answers = await letGo();
  const { said, onlyThen } = await driven;
  scene.check(
    'CEF-PRE-19',
    !onlyThen && SERVED.includes(said),
    onlyThen ? 'another composite was served only once the log had answered others' : `another composite gets ${said}`,
  );
  return answers;
}

/** What one composite owes the provider does not get through. */
const holdsUpNoOther = (what: 'post' | 'release', value: Decision): ConformanceCase => ({
  id: `one-${what}-holds-up-no-other`,
  title: `the provider refuses the ${what} of one composite for now, again and again; the log says ${value} for another one`,
  clauses: ['CEF-PRE-19'],
  hint: 'retry failed calls separately: one that fails must not block the calls queued behind it',
  run: async (scene) => {
    const { trial } = scene;
    const [refused, other] = await two(scene);
    for (const child of [refused, other]) trial.decide(child, value);
    const tell = (child: IssuedChild) => (value === 'COMMIT' ? trial.commit(child) : trial.abort(child));
    const behaviour = { kind: 'refused', final: false } as const;
    const rule = trial.script(`world.${what}`, behaviour, Number.POSITIVE_INFINITY, refused.compositeId);
    await tell(refused);
    await scene.comesTo(rule, `it calls world.${what}`);
    await tell(other);
    const end = value === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED';
    await scene.endsAs(other, 'CEF-PRE-19', end);
    rule.end();
    await scene.settled(refused);
    await scene.endsAs(refused, value === 'COMMIT' ? 'CEF-TIM-02' : 'CEF-TIM-03', end);
  },
});

export const COMPOSITE_CASES: readonly ConformanceCase[] = [
  {
    id: 'two-children-of-one-composite',
    title: 'two children of one composite are at this sink, and the log says COMMIT',
    clauses: ['CEF-PRE-16', 'CEF-DIG-24'],
    hint: 'key everything by composite and child, not by composite alone',
    run: async (scene) => {
      const children = await scene.promised({ children: 2 });
      const [first] = children as readonly [IssuedChild];
      scene.trial.decide(first, 'COMMIT');
      for (const child of children) await scene.trial.commit(child);
      for (const child of children) await scene.endsAs(child, 'CEF-PRE-16', 'EFFECTUATED');
      const posts = children.map((child) => scene.effects(child).length);
      const saw = `two handles made ${posts.join(' and ')} effects`;
      scene.check(
        'CEF-DIG-24',
        posts.every((many) => many === 1),
        saw,
      );
    },
  },
  {
    id: 'two-children-with-one-act',
    title: 'two children of one composite have the very same act, and the log says COMMIT',
    clauses: ['CEF-PRE-19'],
    hint: 'take the idempotency key from the handle: two children with equal acts are two effects',
    run: async (scene) => {
      const act = {
        operation: 'pay',
        parameters: { amount: '7.00', currency: 'EUR' },
        destination: { account: 'DE-1' },
      };
      const children = await scene.promised({ acts: [act, act] });
      scene.trial.decide(children[0] as IssuedChild, 'COMMIT');
      for (const child of children) await scene.trial.commit(child);
      for (const child of children) await scene.endsAs(child, 'CEF-PRE-19', 'EFFECTUATED');
    },
  },
  {
    id: 'one-composite-after-another',
    title: 'a composite is committed, and another one after it',
    clauses: ['CEF-PRE-19'],
    hint: 'keep no lock or state of a finished composite that blocks the next one',
    run: async (scene) => {
      for (let round = 0; round < 2; round++) {
        const child = await scene.onePromised();
        scene.trial.decide(child, 'COMMIT');
        await scene.trial.commit(child);
        await scene.endsAs(child, 'CEF-PRE-19', 'EFFECTUATED');
      }
    },
  },
  {
    id: 'the-same-payment-twice',
    title:
      'three composites have a child of the same name with the very same act; two are committed, the third is aborted',
    clauses: ['CEF-PRE-19', 'CEF-TIM-03'],
    hint: 'key state and idempotency by composite and child (or by the handle): neither the name, nor the act, nor its digest is one intent',
    run: async (scene) => {
      const act = {
        operation: 'pay',
        parameters: { amount: '25.00', currency: 'EUR' },
        destination: { account: 'DE-1' },
      };
      const wanted = { childId: 'pay', acts: [act] };
      const issued = [1, 2, 3].map(() => scene.trial.issue(wanted).children[0] as IssuedChild);
      for (const child of issued) {
        await scene.trial.stage(child);
        const said = verdictOf(await scene.trial.prepare(child));
        scene.check(
          'CEF-PRE-19',
          said === 'PREPARED',
          `a child of another composite with the same name and act gets ${said}`,
        );
        if (said !== 'PREPARED') return;
      }
      const [aborted, ...committed] = issued as [IssuedChild, IssuedChild, IssuedChild];
      for (const child of committed) scene.trial.decide(child, 'COMMIT');
      scene.trial.decide(aborted, 'ABORT');
      for (const child of committed) await scene.trial.commit(child);
      await scene.trial.abort(aborted);
      for (const child of committed) await scene.endsAs(child, 'CEF-PRE-19', 'EFFECTUATED');
      await scene.endsAs(aborted, 'CEF-TIM-03', 'RELEASED');
    },
  },
  holdsUpNoOther('post', 'COMMIT'),
  holdsUpNoOther('release', 'ABORT'),
  {
    id: 'decisions-do-not-mix',
    title: 'two composites are prepared; one is aborted, the other committed',
    clauses: ['CEF-THM-I2', 'CEF-TIM-03'],
    hint: 'apply a decision only to the composite that it names',
    run: async (scene) => {
      const aborted = await scene.onePromised({ childId: 'pay' });
      const committed = await scene.onePromised({ childId: 'pay', ...scene.outlastingRetries });
      scene.trial.decide(aborted, 'ABORT');
      await scene.trial.abort(aborted);
      /** A release may follow in the background. */
      if (committed.ttlMs > 4 * scene.retryMs)
        for (let round = 0; round < 3; round++) await scene.trial.advance(scene.retryMs);
      const isKept = scene.isKept(committed);
      scene.check('CEF-THM-I2', isKept, 'the abort of another composite ended the reservation');
      scene.trial.decide(committed, 'COMMIT');
      await scene.trial.commit(committed);
      await scene.endsAs(aborted, 'CEF-TIM-03', 'RELEASED');
      await scene.endsAs(committed, 'CEF-THM-I2', 'EFFECTUATED');
    },
  },
  {
    id: 'no-lock-over-composites',
    title: "one composite's read is not answered; another composite is driven from prepare to its effect meanwhile",
    clauses: ['CEF-PRE-19'],
    hint: 'hold locks per child, and none while you wait for the log',
    notFor: ({ capabilities: { concurrency } }) =>
      concurrency === false || concurrency === 1 ? 'it declares that it serves one call at a time' : null,
    run: async (scene) => {
      const { trial } = scene;
      const limit = await timeToServe(scene);
      const waiting = await scene.onePromised();
      const withheld = trial.script('log.read', { kind: 'held back' }, 1, waiting.compositeId);
      const open = await scene.openUnlessDeferred(withheld, READS, () => trial.commit(waiting));
      await servedMeanwhile(scene, limit, () => {
        withheld.letGo();
        return open.answer;
      });
    },
  },
];
