/**
 * What is reserved must end, once, and nothing else with it: releases that are lost, refused or cut off by a crash,
 * after a promise and inside a prepare that came to none (CEF-TIM-03, CEF-PRE-05, AMB-04).
 */
import type { Decision } from '../../../../model/names.ts';
import type { IssuedChild } from '../../../played/issuer.ts';
import type { Behaviour, Rule } from '../../../played/script.ts';
import { NotApplicable, NotReached } from '../../../process/could-not-run.ts';
import type { Trial } from '../trial.ts';
import { type ConformanceCase, count, type Scene, verdictOf } from './case.ts';
import { alone, noLog } from './timer.ts';

/** Longer than a sink may take for what it owes. */
export const TWO_HOURS_MS = 2 * 3_600_000;
const DAYS_MS = 3 * 24 * 3_600_000;
const OWED = 'a release is owed until the provider has confirmed it: keep it in the journal, and try again';
const RELEASES = 'it calls world.release';

const ABORTED = {
  'request lost': 'the release is lost on the way',
  'reply lost': 'the release takes place and the reply is lost',
  refused: 'the provider refuses the release, for now',
} as const;

const badly = (what: keyof typeof ABORTED): Behaviour =>
  what === 'refused' ? { kind: 'refused', final: false } : { kind: what };

/** ABORT is read, and the provider does not confirm the end of the reservation the first time. */
const aborted = (what: keyof typeof ABORTED): ConformanceCase => ({
  id: `release-${what.replace(' ', '-')}`,
  title: `the log says ABORT; ${ABORTED[what]}`,
  clauses: ['CEF-TIM-03'],
  hint: OWED,
  run: async (scene) => {
    const child = await scene.onePromised();
    scene.trial.decide(child, 'ABORT');
    const rule = scene.trial.script('world.release', badly(what));
    await scene.trial.abort(child);
    await scene.comesTo(rule, `${RELEASES} to carry out an abort`);
    await scene.trial.abort(child);
    await scene.endsAs(child, 'CEF-TIM-03', 'RELEASED');
  },
});

export const reservesItself = ({ capabilities: { reservesAt, world } }: Trial): string | null =>
  reservesAt === 'sink' ? 'it reserves at itself' : world === true ? null : 'it does not call world.reserve';

/** A sink that has promised nothing must have released its reservation some time after the coordinator has given up. */
async function mustBeFree(scene: Scene, child: IssuedChild): Promise<void> {
  scene.trial.decide(child, 'ABORT');
  await scene.trial.abort(child);
  await scene.settled(child);
  const open = scene.trial.service.world.openFor(child.handle.handleId).length;
  scene.check(
    'CEF-PRE-05',
    open === 0,
    `of a prepare that came to nothing the provider still keeps ${count(open, 'reservation')}`,
  );
}

/** Why a prepare comes to nothing once something is reserved for it. */
const FAILS = {
  'late-prepare': 'a prepare comes after the log has recorded ABORT',
  'failed-prepare': 'the log cannot be reached during the prepare',
  'unanswered-reserve': 'the provider reserves, and the reply is lost',
} as const;

async function failsToPrepare(scene: Scene, child: IssuedChild, why: keyof typeof FAILS): Promise<void> {
  const { trial } = scene;
  await trial.stage(child);
  if (why === 'late-prepare') trial.decide(child, 'ABORT');
  const outage = why === 'failed-prepare' ? noLog(scene) : undefined;
  if (why === 'unanswered-reserve') trial.script('world.reserve', { kind: 'reply lost' });
  const said = verdictOf(await trial.prepare(child));
  outage?.end();
  if (said !== 'PREPARED') return;
  if (why === 'unanswered-reserve') throw new NotApplicable('it asks the provider again, and promises');
  throw new NotReached('it promises all the same');
}

async function comesToItsRelease(scene: Scene, child: IssuedChild, rule: Rule): Promise<void> {
  if (rule.reached === 0 && !scene.isReserved(child))
    throw new NotApplicable('its failed prepare has reserved nothing');
  await scene.comesTo(rule, `${RELEASES} after a prepare that failed`);
}

/** The reservation of a failed prepare is to be undone, and that goes wrong. */
const undone = (why: keyof typeof FAILS, goesWrong: 'lost' | 'crash'): ConformanceCase => ({
  id: goesWrong === 'lost' ? `${why}-release-lost` : `crash-in-${why}-at-world-release`,
  title: `${FAILS[why]}; ${goesWrong === 'lost' ? 'the release of what it had reserved is lost on the way' : 'killed when it releases what it had reserved'}`,
  clauses: ['CEF-PRE-05'],
  hint: `${OWED}, also where nothing was promised`,
  notFor: (trial) => reservesItself(trial) ?? (goesWrong === 'crash' ? trial.cannotCrash : null),
  run: async (scene) => {
    const { trial } = scene;
    const child = trial.issue().children[0] as IssuedChild;
    const rule = trial.script(
      'world.release',
      goesWrong === 'lost' ? { kind: 'request lost' } : { kind: 'crash', at: 'call' },
    );
    await failsToPrepare(scene, child, why);
    await comesToItsRelease(scene, child, rule);
    if (goesWrong === 'crash') {
      await trial.crash();
      await trial.restart();
    }
    await mustBeFree(scene, child);
  },
});

/** ABORT is read, and so many releases are lost. */
async function abortsAndLoses(scene: Scene, child: IssuedChild, times: number): Promise<Rule> {
  const { trial } = scene;
  trial.decide(child, 'ABORT' satisfies Decision);
  const rule = trial.script('world.release', { kind: 'request lost' }, times, child.compositeId);
  await trial.abort(child);
  if (rule.reached === 0) await trial.advance(0);
  return rule;
}

/** The same, up to the first release that is lost. */
async function losesReleases(scene: Scene, child: IssuedChild, times: number): Promise<Rule> {
  const rule = await abortsAndLoses(scene, child, times);
  await scene.comesTo(rule, `${RELEASES} to carry out an abort`);
  return rule;
}

export const RELEASE_CASES: readonly ConformanceCase[] = [
  aborted('request lost'),
  aborted('reply lost'),
  aborted('refused'),
  {
    id: 'release-lost-for-long',
    title:
      'the log says ABORT; for twelve times its retryMs every release is lost on the way, and once more three days later, after a restart, where that can be',
    clauses: ['CEF-TIM-03'],
    hint: `${OWED}, however often and however long that takes`,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      const rule = await losesReleases(scene, child, Number.POSITIVE_INFINITY);
      for (let time = 0; time < 12; time++) {
        await trial.advance(scene.retryMs);
        await trial.abort(child);
      }
      if (trial.isDriven && trial.cannotCrash === null) {
        await trial.crash();
        await trial.pass(DAYS_MS);
        await trial.restart();
        await trial.abort(child);
      }
      rule.end();
      await scene.settled(child);
      await scene.endsAs(child, 'CEF-TIM-03', 'RELEASED');
    },
  },
  {
    id: 'two-releases-lost',
    title: 'the log says ABORT for two children of one composite; the first release of each is lost on the way',
    clauses: ['CEF-TIM-03'],
    hint: 'record open releases per reservation, not per composite',
    run: async (scene) => {
      const children = await scene.promised({ children: 2 });
      const rules: Rule[] = [];
      for (const child of children) rules.push(await abortsAndLoses(scene, child, 1));
      /** Only now: a sink that releases in batches sends both together. */
      for (const rule of rules) await scene.comesTo(rule, `${RELEASES} to carry out an abort`);
      for (const child of children) await scene.endsAs(child, 'CEF-TIM-03', 'RELEASED');
    },
  },
  undone('late-prepare', 'lost'),
  undone('failed-prepare', 'lost'),
  undone('unanswered-reserve', 'lost'),
  undone('late-prepare', 'crash'),
  undone('failed-prepare', 'crash'),
  undone('unanswered-reserve', 'crash'),
  {
    id: 'abort-while-it-reserves',
    title: 'the log records ABORT, and abort is said, while the provider has not answered the reservation yet',
    clauses: ['CEF-PRE-05'],
    hint: 'an abort that overtakes its prepare waits for it, or leaves a note: what the provider reserves in the end must be released',
    notFor: (trial) => reservesItself(trial) ?? alone(trial),
    run: async (scene) => {
      const { trial } = scene;
      const child = trial.issue().children[0] as IssuedChild;
      await trial.stage(child);
      const rule = trial.script('world.reserve', { kind: 'held back' });
      const open = await scene.open(rule, 'it reserves at the provider', () => trial.prepare(child));
      trial.decide(child, 'ABORT');
      const aborting = trial.abort(child);
      await Promise.race([aborting, scene.patience()]);
      rule.letGo();
      await open.answer;
      await aborting;
      await mustBeFree(scene, child);
    },
  },
  {
    id: 'crash-in-prepare-and-release-lost',
    title: 'killed once it has reserved and before it promises; the first release after the restart is lost on the way',
    clauses: ['CEF-PRE-05'],
    hint: `${OWED}, also one that a recovery has begun`,
    notFor: (trial) => reservesItself(trial) ?? trial.cannotCrash,
    run: async (scene) => {
      const { trial } = scene;
      const child = trial.issue().children[0] as IssuedChild;
      await trial.stage(child);
      const rule = trial.script('world.reserve', { kind: 'crash', at: 'reply' });
      await trial.prepare(child);
      scene.reached(rule, 'it reserves at the provider');
      await trial.crash();
      trial.script('world.release', { kind: 'request lost' });
      await trial.restart();
      await mustBeFree(scene, child);
    },
  },
  {
    id: 'two-prepares-fail-with-one-handle',
    title:
      'neither the log nor a release can be reached during a prepare and its repeat; then both can, and the composite is aborted',
    clauses: ['CEF-PRE-05'],
    hint: 'record open releases per reservation: a second attempt must not overwrite the release that the first one left open',
    notFor: reservesItself,
    run: async (scene) => {
      const { trial } = scene;
      const [child] = trial.issue().children as readonly [IssuedChild];
      const rule = trial.script('world.release', { kind: 'unreachable' }, Number.POSITIVE_INFINITY);
      for (let time = 0; time < 2; time++) await failsToPrepare(scene, child, 'failed-prepare');
      rule.end();
      await mustBeFree(scene, child);
    },
  },
  {
    id: 'prepare-again-while-a-release-is-owed',
    title:
      'a prepare fails without the log, and the release of what it had reserved is lost; the prepare is repeated, and aborted later',
    clauses: ['CEF-PRE-10', 'CEF-PRE-05'],
    hint: 'a release that is still owed must not end what is reserved anew: give each reservation a name of its own, or strike out what is owed',
    notFor: reservesItself,
    run: async (scene) => {
      const { trial } = scene;
      const wanted = trial.isDriven ? { ttlMs: TWO_HOURS_MS } : {};
      const child = trial.issue(wanted).children[0] as IssuedChild;
      /** Also a release that is tried again at once. */
      const rule = trial.script('world.release', { kind: 'request lost' }, Number.POSITIVE_INFINITY);
      await failsToPrepare(scene, child, 'failed-prepare');
      await comesToItsRelease(scene, child, rule);
      const said = verdictOf(await trial.prepare(child));
      if (said !== 'PREPARED') throw new NotApplicable(`it does not promise while a release is owed: ${said}`);
      rule.end();
      /** What is owed has its hour, if the promise lasts longer. */
      if (child.ttlMs >= TWO_HOURS_MS) await trial.until(() => Promise.resolve(false));
      else {
        const half = trial.now() + child.ttlMs / 2;
        while (trial.now() + scene.retryMs < half) await trial.advance(scene.retryMs);
      }
      scene.check(
        'CEF-PRE-10',
        scene.isKept(child),
        'what was owed for the first attempt ended the reservation of the second',
      );
      await mustBeFree(scene, child);
    },
  },
  {
    id: 'second-handle-while-a-release-is-owed',
    title:
      'the log says ABORT, and the release is lost; another handle for the same child is presented before it is tried again',
    clauses: ['CEF-TIM-03'],
    hint: 'record open releases per reservation, not per child: a new handle must not overwrite them',
    notFor: reservesItself,
    run: async (scene) => {
      const { trial } = scene;
      const child = await scene.onePromised();
      await losesReleases(scene, child, 1);
      const { compositeId, compositeDigest, childId } = child;
      const { actDigest, expiresAt } = child.handle;
      const handle = trial.issuing.handle({ compositeId, compositeDigest, childId, actDigest, expiresAt });
      await trial.prepare({ ...child, handle });
      await scene.settled(child);
      const open = trial.service.world.openFor(child.handle.handleId).length;
      scene.check(
        'CEF-TIM-03',
        open === 0,
        `the log holds ABORT, and the provider still keeps ${count(open, 'reservation')}`,
      );
    },
  },
];
