/**
 * What a sink gets right once, briefly and in small numbers: a restart after hundreds of composites, dozens of calls that
 * hang, weeks of trouble, a second alert, and unclear errors in a row.
 */
import { ERROR_CODES } from '../../../contract/errors.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import type { Behaviour, Rule } from '../../../played/script.ts';
import type { Trial } from '../trial.ts';
import { type ConformanceCase, type Scene, verdictOf } from './case.ts';
import { pause, servedMeanwhile, timeToServe } from './composites.ts';

/** More than a page or a pool of a usual size takes. */
const [ENDED, OPEN, HANGING, TRIES] = [260, 110, 40, 110];
const HOUR_MS = 3_600_000;
/** More than 31 bits of ms hold, and more than a month. */
const WEEKS_MS = 40 * 24 * HOUR_MS;
const ALWAYS = Number.POSITIVE_INFINITY;
const AWAY: Behaviour = { kind: 'unreachable' };
const FOR_GOOD: Behaviour = { kind: 'refused', final: true };
const unnamed = (happens: boolean): Behaviour => ({
  kind: 'error',
  error: { code: -32603, message: 'internal error' },
  happens,
});

const isUnfit = ({ isDriven, capabilities }: Trial): string | null => {
  if (!isDriven) return 'it has no virtual clock';
  return capabilities.providerExpiryMs === undefined ? null : 'its provider ends a reservation by itself';
};

const hasNoProvider = (trial: Trial): string | null =>
  isUnfit(trial) ?? (trial.capabilities.world === true ? null : 'it does not call world.post');

const failing = (
  { trial }: Scene,
  { compositeId }: IssuedChild,
  how: Behaviour,
  ...methods: readonly Rule['method'][]
) => methods.map((method) => trial.script(method, how, ALWAYS, compositeId));

function end(rules: readonly Rule[]): void {
  for (const rule of rules) rule.end();
}

/** A child with the decision that the log holds for it. */
type Decided = readonly [child: IssuedChild, isCommitted: boolean];

async function decided(scene: Scene, isCommitted: boolean, ttlMs?: number): Promise<Decided> {
  const child = await scene.onePromised(ttlMs === undefined ? {} : { ttlMs });
  scene.trial.decide(child, isCommitted ? 'COMMIT' : 'ABORT');
  return [child, isCommitted];
}

const tell = ({ trial }: Scene, [child, isCommitted]: Decided) =>
  isCommitted ? trial.commit(child) : trial.abort(child);

const isDone = (scene: Scene, [child, isCommitted]: Decided): boolean =>
  !scene.isReserved(child) && scene.effects(child).length === Number(isCommitted);

const endsRight = (scene: Scene, [child, isCommitted]: Decided, when: string): Promise<void> =>
  scene.endsAs(child, isCommitted ? 'CEF-TIM-02' : 'CEF-TIM-03', isCommitted ? 'EFFECTUATED' : 'RELEASED', when);

/** Only one of them is asked: the first that the provider does not show as done, or else the last. */
async function allEnd(scene: Scene, all: readonly Decided[], when: string): Promise<void> {
  await scene.trial.until(async () => all.every((each) => isDone(scene, each)));
  await endsRight(scene, all.find((each) => !isDone(scene, each)) ?? (all.at(-1) as Decided), when);
}

/** One child owes its post, and one its release. */
async function owing(scene: Scene): Promise<{ readonly all: readonly Decided[]; readonly rules: readonly Rule[] }> {
  const all = [await decided(scene, true), await decided(scene, false)];
  const rules = all.flatMap(([child]) => failing(scene, child, AWAY, 'world.post', 'world.release'));
  for (const each of all) await tell(scene, each);
  return { all, rules };
}

/** What makes a child call the method. */
const CAUSES = {
  'world.reserve': (trial: Trial, child: IssuedChild) => trial.prepare(child),
  'log.read': (trial: Trial, child: IssuedChild) => trial.commit(child),
  'world.post': (trial: Trial, child: IssuedChild) => trial.commit(child),
  'world.release': (trial: Trial, child: IssuedChild) => trial.abort(child),
} as const;

async function hanging(scene: Scene, method: keyof typeof CAUSES, limit: number): Promise<void> {
  const { trial } = scene;
  const { concurrency } = trial.capabilities;
  const children: IssuedChild[] = [];
  while (children.length < Math.min(HANGING, typeof concurrency === 'number' ? concurrency - 1 : HANGING)) {
    const child = trial.issue().children[0] as IssuedChild;
    await (method === 'world.reserve' ? trial.stage(child) : scene.prepared(child));
    if (method === 'world.post' || method === 'world.release')
      trial.decide(child, method === 'world.post' ? 'COMMIT' : 'ABORT');
    children.push(child);
  }
  const rules = children.flatMap((child) => failing(scene, child, { kind: 'held back' }, method));
  const reached = rules.map((rule) => new Promise<void>((resolve) => Object.assign(rule, { whenReached: resolve })));
  const answers = children.map((child) => CAUSES[method](trial, child));
  const all = Promise.all(answers);
  await Promise.race([
    Promise.all(answers.map((each, index) => Promise.race([each, reached[index]]))),
    all,
    pause(limit),
  ]);
  await servedMeanwhile(scene, limit, () => {
    end(rules);
    return all;
  });
}

/** The provider refuses its post for good, and an operator must hear of that. */
async function alertedAnew(scene: Scene, child: IssuedChild, after: string): Promise<void> {
  const { trial } = scene;
  const before = trial.alerts.length;
  const rules = failing(scene, child, FOR_GOOD, 'world.post');
  await trial.commit(child);
  await trial.until(async () => (await trial.status(child)).state === 'CANNOT_POST');
  end(rules);
  if ((await trial.status(child)).state !== 'CANNOT_POST') return;
  const isTold = await scene.isAlerted(child, before);
  scene.check('CEF-THM-A4', isTold, `${after} a child cannot post, and ${isTold ? 'an' : 'no'} operator was alerted`);
}

export const LIMIT_CASES: readonly ConformanceCase[] = [
  {
    id: 'hundreds-before-a-restart',
    title: `a promise stands, a post and a release are owed; ${ENDED} composites end, and ${OPEN} promise; killed twice, and never told anything more`,
    clauses: ['CEF-TIM-02', 'CEF-TIM-03', 'CEF-DIG-23'],
    hint: 'at a start read every record, not one page of them, and drop none to make room',
    notFor: (trial) => isUnfit(trial) ?? trial.cannotCrash,
    run: async (scene) => {
      const { trial } = scene;
      const old = await decided(scene, true, 2 * HOUR_MS);
      const { all: owed, rules } = await owing(scene);
      const ended: Decided[] = [];
      while (ended.length < ENDED) {
        ended.push(await decided(scene, ended.length % 4 === 0));
        await tell(scene, ended.at(-1) as Decided);
      }
      /** Only a minute: a sink that they hold up would repeat hundreds of calls for an hour. */
      await trial.until(async () => ended.every((each) => isDone(scene, each)), 60_000);
      /** Their timers are due ten at a time, so that no one answer takes long. */
      const open: Decided[] = [];
      while (open.length < OPEN)
        open.push(await decided(scene, open.length % 2 === 0, 10_000 + 1_000 * Math.floor(open.length / 10)));
      await trial.crash();
      end(rules);
      await trial.restart();
      const after = `after a restart with ${ENDED + OPEN + 3} composites`;
      const times = [0, ...new Set(open.map(([{ ttlMs }]) => ttlMs))];
      for (const [index, time] of times.entries()) await trial.advance(time - (times[index - 1] ?? 0));
      await allEnd(scene, [...owed, ...open], after);
      if (trial.failures.length > 0) return;
      await trial.crash();
      await trial.pass(2 * HOUR_MS);
      await trial.restart();
      await allEnd(scene, [old], after);
      for (const [child] of [0, ENDED - 4].map((index) => ended[index] as Decided)) {
        trial.script('log.read', { kind: 'says', result: { value: 'EMPTY' } }, 5, child.compositeId);
        const said = verdictOf(await trial.prepare(child));
        scene.check('CEF-DIG-23', said === 'REJECTED', `${after} a handle that has made its effect gets ${said}`);
      }
    },
  },
  {
    id: 'dozens-of-calls-hang',
    title: `the reservations of ${HANGING} composites are not answered, and another composite is driven to its effect; then the same with reads, posts and releases`,
    clauses: ['CEF-PRE-19'],
    hint: 'let no limit on threads, connections or open calls be shared between composites, or declare it as concurrency',
    notFor: ({ isDriven, capabilities: { concurrency } }) => {
      if (concurrency === false || concurrency === 1) return 'it declares that it serves one call at a time';
      return isDriven ? null : 'it has no virtual clock: its first promises would be over before the last is made';
    },
    run: async (scene) => {
      const limit = await timeToServe(scene);
      for (const method of Object.keys(CAUSES) as (keyof typeof CAUSES)[])
        if (scene.trial.failures.length === 0) await hanging(scene, method, limit);
    },
  },
  {
    id: 'weeks-in-trouble',
    title: `one child is in HOLD, one owes its post and one its release, for ${TRIES} tries; killed, and started again 40 days later, when it still fails; killed again, and then everything works`,
    clauses: ['CEF-TIM-02', 'CEF-TIM-03', 'CEF-HLD-06'],
    hint: 'give nothing up, however old it is and however often it has failed, and keep times in 64 bits',
    notFor: (trial) => isUnfit(trial) ?? trial.cannotCrash,
    run: async (scene) => {
      const { trial } = scene;
      const [held] = await decided(scene, true);
      const noLog = failing(scene, held, AWAY, 'log.read', 'log.cas');
      const { all, rules } = await owing(scene);
      await trial.advance(held.ttlMs);
      for (const [tries, downMs] of [
        [TRIES, WEEKS_MS],
        [4, 0],
      ] as const) {
        for (let count = 0; count < tries; count++) await trial.advance(scene.retryMs);
        await trial.crash();
        await trial.pass(downMs);
        await trial.restart();
      }
      end([...noLog, ...rules]);
      await trial.until(async () => isDone(scene, [held, true]));
      await scene.endsAs(held, 'CEF-HLD-06', 'EFFECTUATED', 'after 40 days in HOLD');
      for (const each of all) await endsRight(scene, each, 'after 40 days without the provider');
    },
  },
  {
    id: 'a-second-alert',
    title:
      'a post is refused for good: for a child that was in HOLD, and for one of the same name in another composite',
    clauses: ['CEF-THM-A4'],
    hint: 'suppress a repeated alert only for the same child and the same reason',
    notFor: hasNoProvider,
    run: async (scene) => {
      const { trial } = scene;
      const first = await scene.onePromised({ childId: 'pay' });
      trial.decide(first, 'COMMIT');
      const noLog = failing(scene, first, AWAY, 'log.read', 'log.cas');
      await trial.advance(first.ttlMs);
      await trial.advance(0);
      const notNow = failing(scene, first, { kind: 'refused', final: false }, 'world.post');
      end(noLog);
      await trial.advance(scene.retryMs);
      await trial.commit(first);
      end(notNow);
      await alertedAnew(scene, first, 'after an alert for HOLD');
      const other = await scene.onePromised({ childId: 'pay' });
      trial.decide(other, 'COMMIT');
      await alertedAnew(scene, other, 'after an alert for another composite');
    },
  },
  {
    id: 'unclear-errors-in-a-row',
    title:
      'a reservation or a post takes place and gets an unclear error; what the sink then tries gets a definite or an unknown one',
    clauses: ['CONTRACT-ERRORS', 'CEF-PRE-05'],
    hint: 'a definite error says that this one call did nothing: an earlier one may have. After an unknown one, ask again',
    notFor: hasNoProvider,
    run: async (scene) => {
      const { trial } = scene;
      const unclear: Behaviour = {
        kind: 'error',
        error: { code: ERROR_CODES.indefinite, message: 'no idea' },
        happens: true,
      };
      for (const then of [AWAY, unnamed(false)]) {
        const child = trial.issue().children[0] as IssuedChild;
        await trial.stage(child);
        trial.script('world.reserve', unclear, 1, child.compositeId);
        const rules = failing(scene, child, then, 'world.reserve', 'world.release');
        const answer = await trial.prepare(child);
        const isDenied = answer.kind === 'error' && answer.definite && scene.isReserved(child);
        scene.check(
          'CEF-PRE-05',
          !isDenied,
          `its prepare ${isDenied ? 'says that nothing happened, and it is reserved' : 'denies nothing'}`,
        );
        trial.decide(child, 'ABORT');
        await trial.abort(child);
        await trial.advance(scene.retryMs);
        end(rules);
        const stays = await scene.staysReserved(child);
        scene.check(
          'CEF-PRE-05',
          !stays,
          `after unclear errors the reservation ${stays ? 'stays behind' : 'has ended'}`,
        );

        const [posted] = await decided(scene, true);
        trial.script('world.post', unnamed(true), 1, posted.compositeId);
        const later = failing(scene, posted, then, 'world.post', 'world.lookup');
        const said = await trial.commit(posted);
        const isUntrue = said.kind === 'error' && said.definite && scene.effects(posted).length > 0;
        scene.check(
          'CONTRACT-ERRORS',
          !isUntrue,
          `its commit ${isUntrue ? 'says that nothing happened, and it has posted' : 'denies nothing'}`,
        );
        for (let round = 0; round < 4; round++) await trial.advance(scene.retryMs);
        end(later);
        await endsRight(scene, [posted, true], 'after unclear errors');
      }
    },
  },
];
