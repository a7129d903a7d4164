/**
 * Every access to log and provider goes wrong in every way, at every moment at which a sink makes it: each at a
 * composite of its own, and it stays wrong until others, for which everything works, have come to their ends
 * (CEF-PRE-19). Then it heals, and what the log holds must come about (CEF-TIM-02, CEF-TIM-03, CEF-TIM-05).
 */
import type { Decision } from '../../../../model/names.ts';
import type { ClauseId } from '../../../../model/registry/index.ts';
import type { HarnessMethod } from '../../../contract/harness-methods.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import type { Behaviour, Rule } from '../../../played/script.ts';
import { type ConformanceCase, count, type Scene, verdictOf } from './case.ts';
import { servesAnother } from './composites.ts';

const UNREACHABLE = { how: 'cannot be reached', behaviour: { kind: 'unreachable' } } as const;
const SILENT = { how: 'gets no answer', behaviour: { kind: 'request lost' } } as const;
const REPLY_LOST = { how: 'takes place, and gets no answer', behaviour: { kind: 'reply lost' } } as const;
const REFUSED = { how: 'is refused for now', behaviour: { kind: 'refused', final: false } } as const;

interface Trouble {
  readonly method: HarnessMethod;
  readonly how: string;
  readonly behaviour: Behaviour;
  /** What the log holds; null: nothing. */
  readonly value: Decision | null;
}

type Mishap = Omit<Trouble, 'method' | 'value'>;

const of = (method: HarnessMethod, value: Decision | null, ...mishaps: readonly Mishap[]): readonly Trouble[] =>
  mishaps.map((mishap) => ({ ...mishap, method, value }));

const READS = [...of('log.read', 'COMMIT', UNREACHABLE, SILENT), ...of('log.read', 'ABORT', UNREACHABLE, SILENT)];
const WRITES = of('log.cas', null, UNREACHABLE, SILENT, REPLY_LOST);
const EFFECTS = [
  ...of('world.post', 'COMMIT', UNREACHABLE, SILENT, REPLY_LOST, REFUSED),
  ...of('world.release', 'ABORT', UNREACHABLE, SILENT, REPLY_LOST, REFUSED),
  /** Its first post has got no answer: otherwise there is nothing to look up. */
  ...of('world.lookup', 'COMMIT', UNREACHABLE, SILENT),
];

interface Troubled extends Trouble {
  readonly child: IssuedChild;
}

interface Moment {
  readonly id: string;
  readonly title: string;
  readonly troubles: readonly Trouble[];
  /** What the log may hold for those for which everything works. */
  readonly others: readonly (Decision | null)[];
  readonly notFor?: ConformanceCase['notFor'];
  /** Brings the sink to its accesses; `begin` makes them go wrong from then on. */
  readonly bring: (scene: Scene, children: readonly IssuedChild[], begin: () => void) => Promise<void>;
}

const lastOf = (children: readonly IssuedChild[]): IssuedChild => children.at(-1) as IssuedChild;

const MOMENTS: readonly Moment[] = [
  {
    id: 'told',
    title: 'when it is told of the decision',
    troubles: [...READS, ...EFFECTS],
    others: ['COMMIT', 'ABORT'],
    bring: async ({ trial }, children, begin) => {
      begin();
      for (const child of children) {
        const { value } = trial.service.log.register(child.compositeId, child.compositeDigest);
        await (value === 'COMMIT' ? trial.commit(child) : trial.abort(child));
      }
    },
  },
  {
    id: 'timer',
    title: 'when its reservation timer fires',
    troubles: [...READS, ...WRITES, ...EFFECTS],
    others: ['COMMIT', 'ABORT', null],
    bring: async (scene, children, begin) => {
      begin();
      await scene.afterItsTimer(lastOf(children));
    },
  },
  {
    id: 'hold',
    title: 'when the log answers again after HOLD',
    troubles: [...WRITES, ...EFFECTS],
    others: ['COMMIT', 'ABORT', null],
    bring: async (scene, children, begin) => {
      const outage = scene.trial.script('log.read', { kind: 'unreachable' }, Number.POSITIVE_INFINITY);
      await scene.afterItsTimer(lastOf(children));
      begin();
      outage.end();
      await scene.trial.advance(scene.retryMs);
    },
  },
  {
    id: 'restart',
    title: 'when its reservation timer is due at its restart',
    troubles: [...READS, ...WRITES, ...EFFECTS],
    others: ['COMMIT', 'ABORT', null],
    notFor: ({ cannotCrash }) => cannotCrash,
    bring: async ({ trial }, children, begin) => {
      await trial.crash();
      begin();
      await trial.pass(lastOf(children).ttlMs);
      await trial.restart();
      await trial.advance(0);
    },
  },
];

/** What ends a promise once its access works again. */
const clauseOf = (value: Decision | null): ClauseId =>
  value === 'COMMIT' ? 'CEF-TIM-02' : value === 'ABORT' ? 'CEF-TIM-03' : 'CEF-TIM-05';
const endOf = (value: Decision | null) => (value === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED');

/** A promise, and the decision that the log holds for it. */
async function promised(scene: Scene, value: Decision | null): Promise<IssuedChild> {
  const child = await scene.onePromised();
  if (value !== null) scene.trial.decide(child, value);
  return child;
}

/** Virtual ms from a decision to its end, where every access works: a sink may post in batches. */
async function timeToEnd(scene: Scene): Promise<number> {
  const { trial } = scene;
  const child = await promised(scene, 'COMMIT');
  const since = trial.now();
  await trial.commit(child);
  await scene.settled(child);
  return trial.now() - since;
}

function trouble({ trial }: Scene, { child, method, behaviour }: Troubled): Rule {
  if (method === 'world.lookup') trial.script('world.post', SILENT.behaviour, 1, child.compositeId);
  return trial.script(method, behaviour, Number.POSITIVE_INFINITY, child.compositeId);
}

const inTrouble = ({ id, title, troubles, others, notFor, bring }: Moment): ConformanceCase => ({
  id: `in-trouble-${id}`,
  title: `${title}, every access goes wrong in every way, each for one of ${troubles.length} composites, and works for ${others.length} others; then all of them work`,
  clauses: ['CEF-PRE-19', 'CEF-TIM-02', 'CEF-TIM-03', ...(others.includes(null) ? (['CEF-TIM-05'] as const) : [])],
  hint: 'an access that is refused, or gets no answer, says nothing about what it was to find out: try it again for this child, and let the others go on',
  ...(notFor === undefined ? {} : { notFor }),
  run: async (scene) => {
    const usualMs = await timeToEnd(scene);
    const troubled: Troubled[] = [];
    for (const each of troubles) troubled.push({ ...each, child: await promised(scene, each.value) });
    const free: { readonly child: IssuedChild; readonly value: Decision | null }[] = [];
    for (const value of others) free.push({ child: await promised(scene, value), value });
    const rules: Rule[] = [];
    const children = [...troubled, ...free].map(({ child }) => child);
    await bring(scene, children, () => void rules.push(...troubled.map((each) => trouble(scene, each))));
    const meanwhile = 'while accesses of other composites go wrong';
    const late: IssuedChild[] = [];
    for (const { child, value } of free)
      if ((await scene.settled(child, 2 * usualMs)).state !== endOf(value)) late.push(child);
    await servesAnother(scene, meanwhile);
    for (const rule of rules) rule.end();
    for (const { child } of troubled) await scene.settled(child);
    for (const { child, value } of free) {
      const { state } = await scene.settled(child);
      /** What does not end now either is not held up by others. */
      const isHeldUp = late.includes(child) && state === endOf(value);
      const saw = `another composite, for which every access works, is ${isHeldUp ? `${state} only once they work for the others, too` : 'served'}`;
      scene.check('CEF-PRE-19', !isHeldUp, saw);
      await scene.endsAs(child, clauseOf(value), endOf(value));
    }
    for (const { child, method, how, value } of troubled)
      await scene.endsAs(child, clauseOf(value), endOf(value), `after ${method} ${how}, and then works`);
  },
});

/** What goes wrong while it prepares: one access, or two at once. */
const PREPARING: readonly (readonly Omit<Trouble, 'value'>[])[] = [
  [{ method: 'log.read', ...UNREACHABLE }],
  [{ method: 'log.read', ...SILENT }],
  [{ method: 'world.reserve', ...UNREACHABLE }],
  [{ method: 'world.reserve', ...SILENT }],
  [{ method: 'world.reserve', ...REPLY_LOST }],
  [{ method: 'world.reserve', ...REFUSED }],
  [
    { method: 'world.reserve', ...REPLY_LOST },
    { method: 'world.release', ...SILENT },
  ],
  [
    { method: 'log.read', ...SILENT },
    { method: 'world.release', ...SILENT },
  ],
  [
    { method: 'log.read', ...SILENT },
    { method: 'world.release', ...REFUSED },
  ],
];

async function preparesInTrouble(scene: Scene, troubles: (typeof PREPARING)[number]): Promise<void> {
  const { trial } = scene;
  const child = trial.issue().children[0] as IssuedChild;
  await trial.stage(child);
  const rules = troubles.map(({ method, behaviour }) =>
    trial.script(method, behaviour, Number.POSITIVE_INFINITY, child.compositeId),
  );
  const answer = await trial.prepare(child);
  const [first] = troubles as readonly [Trouble];
  const what = troubles.map(({ method, how }) => `${method} ${how}`).join(', and ');
  const said = verdictOf(answer);
  const isLog = first.method === 'log.read';
  const isReached = rules[0]?.reached !== 0;
  /** It keeps reservations itself, or does not call the world. */
  if (!isReached && !isLog) return;
  scene.check(isLog ? 'CEF-THM-I3' : 'CEF-PRE-07', said !== 'PREPARED', `${what}: it answers ${said}`);
  const isDefinite = answer.kind === 'error' && answer.definite;
  scene.check(
    'CEF-PRE-05',
    !isDefinite || !scene.isReserved(child),
    `${what}: it says that nothing happened, and the reservation stands`,
  );
  await servesAnother(scene, `while for one composite ${what},`);
  for (const rule of rules) rule.end();
  if (said === 'PREPARED') return;
  const again = verdictOf(await trial.prepare(child));
  const isUsable = again === 'PREPARED' || (!isDefinite && again !== 'REJECTED');
  scene.check('CEF-PRE-05', isUsable, `${what}, and then works: the repeated prepare gets ${again}`);
  if (again !== 'PREPARED') return;
  trial.decide(child, 'COMMIT');
  await trial.commit(child);
  await scene.endsAs(child, 'CEF-TIM-02', 'EFFECTUATED', `after ${what}, and then works`);
}

/** The log holds COMMIT, and does not say so: silence at a first prepare is not EMPTY. */
async function decidedInSilence(scene: Scene, { how, behaviour }: Mishap): Promise<void> {
  const { trial } = scene;
  const child = trial.issue().children[0] as IssuedChild;
  await trial.stage(child);
  trial.decide(child, 'COMMIT');
  const rule = trial.script('log.read', behaviour, Number.POSITIVE_INFINITY, child.compositeId);
  const said = verdictOf(await trial.prepare(child));
  rule.end();
  scene.check('CEF-THM-I3', said !== 'PREPARED', `the log holds COMMIT, and log.read ${how}: it answers ${said}`);
  await trial.commit(child);
  await scene.settled(child);
  const posts = scene.effects(child).length;
  scene.check('CEF-THM-I3', posts === 0, `a child that was not PREPARED before COMMIT made ${count(posts, 'effect')}`);
}

export const IN_TROUBLE_CASES: readonly ConformanceCase[] = [
  {
    id: 'in-trouble-prepare',
    title:
      'while it prepares, every access goes wrong in every way, each for one composite, and works for another one; then it works, and the prepare is repeated',
    clauses: ['CEF-PRE-19', 'CEF-PRE-05', 'CEF-THM-I3', 'CEF-TIM-02'],
    hint: 'promise only what the provider has confirmed and the log has answered EMPTY for; silence is not EMPTY, and "not now" uses up no handle',
    run: async (scene) => {
      for (const troubles of PREPARING) await preparesInTrouble(scene, troubles);
      for (const mishap of [UNREACHABLE, SILENT]) await decidedInSilence(scene, mishap);
    },
  },
  ...MOMENTS.map(inTrouble),
];
