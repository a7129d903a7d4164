/** Prepare: what it reserves, what a repeat is, and what comes too late (CEF-PRE-04 to 10, AMB-04, AMB-06). */
import type { IssuedChild } from '../../../played/issuer.ts';
import { type ConformanceCase, codeOf, count, type Scene, verdictOf } from './case.ts';
import { reservesItself } from './releases.ts';
import { alone } from './timer.ts';

const first = (scene: Scene, wanted: { readonly ttlMs?: number } = {}): IssuedChild =>
  scene.trial.issue(wanted).children[0] as IssuedChild;

/** The reservation of a promise stands at the provider, unless the sink says that it keeps reservations itself. */
const reservesElsewhere = ({ trial }: Scene): boolean => trial.capabilities.reservesAt !== 'sink';

export const PREPARE_CASES: readonly ConformanceCase[] = [
  {
    id: 'good-handle-is-prepared',
    title: 'a staged act and its handle are presented, the log is empty',
    clauses: ['CEF-PRE-07', 'CEF-PRE-04', 'CEF-PRE-05'],
    hint: 'verify, reserve, read the log, record, answer PREPARED; the effect comes after COMMIT',
    run: async (scene) => {
      const child = first(scene);
      await scene.trial.stage(child);
      const answer = await scene.trial.prepare(child);
      scene.check(
        'CEF-PRE-05',
        verdictOf(answer) === 'PREPARED',
        `it answers ${verdictOf(answer)} ${codeOf(answer) ?? ''} to a good handle`,
      );
      scene.check(
        'CEF-PRE-04',
        scene.effects(child).length === 0,
        `prepare made ${count(scene.effects(child).length, 'effect')}`,
      );
      if (verdictOf(answer) !== 'PREPARED') return;
      if (reservesElsewhere(scene))
        scene.check(
          'CEF-PRE-07',
          scene.isReserved(child),
          scene.isReserved(child) ? 'it is reserved' : 'PREPARED was answered and nothing is reserved',
        );
      const { state } = await scene.trial.status(child);
      scene.check('CEF-PRE-07', state === 'PREPARED', `its status is ${state}`);
    },
  },
  {
    id: 'repeated-prepare-is-one-promise',
    title: 'the same prepare comes three times, once with a changed hint; the log says COMMIT after that',
    clauses: ['CEF-DIG-23', 'CEF-PRE-07'],
    hint: 'know a promise by its handleId; a repeat answers PREPARED again and reserves nothing more',
    run: async (scene) => {
      const child = await scene.onePromised();
      for (const hint of [child.act, { volatile: 'changed' }]) {
        const answer = await scene.trial.prepare(child, { hint });
        scene.check('CEF-PRE-07', verdictOf(answer) === 'PREPARED', `a repeat gets ${verdictOf(answer)}`);
      }
      const open = scene.trial.service.world.openFor(child.handle.handleId).length;
      if (reservesElsewhere(scene))
        scene.check('CEF-PRE-07', open === 1, `there are ${count(open, 'reservation')} for one promise`);
      scene.trial.decide(child, 'COMMIT');
      await scene.trial.commit(child);
      await scene.endsAs(child, 'CEF-DIG-23', 'EFFECTUATED');
    },
  },
  {
    id: 'two-prepares-at-once',
    title: 'the prepare comes again while the first is being carried out; the log says COMMIT after that',
    clauses: ['CEF-PRE-07', 'CEF-DIG-23'],
    hint: 'one child does one thing at a time: the second prepare waits for the first, and is its repeat',
    notFor: alone,
    run: async (scene) => {
      const { trial } = scene;
      const child = first(scene);
      await trial.stage(child);
      const read = trial.script('log.read', { kind: 'held back' }, 1, child.compositeId);
      const one = await scene.open(read, 'it reads the log before it promises', () => trial.prepare(child));
      const two = trial.prepare(child);
      await Promise.race([two, scene.patience()]);
      read.letGo();
      const said = [await one.answer, await two];
      scene.check(
        'CEF-PRE-07',
        said.some((answer) => verdictOf(answer) === 'PREPARED'),
        `they get ${said.map(verdictOf).join(' and ')}`,
      );
      const open = trial.service.world.openFor(child.handle.handleId).length;
      if (reservesElsewhere(scene))
        scene.check('CEF-PRE-07', open === 1, `there are ${count(open, 'reservation')} for one promise`);
      trial.decide(child, 'COMMIT');
      await trial.commit(child);
      await scene.endsAs(child, 'CEF-DIG-23', 'EFFECTUATED');
    },
  },
  {
    id: 'second-handle-for-a-child',
    title: 'another handle for a child that has promised is presented',
    clauses: ['CEF-DIG-15', 'CEF-COD-02'],
    hint: 'a child that has promised has one valid handle: refuse any other with EF-040',
    run: async (scene) => {
      const child = await scene.onePromised();
      const { compositeId, compositeDigest, childId } = child;
      const { actDigest, expiresAt } = child.handle;
      const handle = scene.trial.issuing.handle({ compositeId, compositeDigest, childId, actDigest, expiresAt });
      const answer = await scene.trial.prepare(child, { handle });
      scene.check('CEF-DIG-15', verdictOf(answer) === 'REJECTED', `a second handle gets ${verdictOf(answer)}`);
      if (verdictOf(answer) === 'REJECTED') scene.refusesWith('CEF-COD-02', answer);
    },
  },
  {
    id: 'prepare-without-the-log',
    title: 'the log cannot be reached during the prepare; then it can',
    clauses: ['CEF-PRE-05', 'CEF-THM-I3'],
    hint: 'answer a definite error LOG_UNREACHABLE and undo the reservation; the repeat is a first prepare',
    run: async (scene) => {
      const child = first(scene);
      await scene.trial.stage(child);
      const outage = scene.trial.script('log.read', { kind: 'unreachable' }, 50);
      const answer = await scene.trial.prepare(child);
      if (verdictOf(answer) !== 'PREPARED') scene.reached(outage, 'it reads the log before it promises');
      outage.end();
      scene.check('CEF-THM-I3', answer.kind === 'error', `without the log it answers ${verdictOf(answer)}`);
      if (answer.kind !== 'error') return;
      const stood = scene.isReserved(child);
      /** Indefinite is right as well where nothing is reserved: it says that the sink does not know. */
      scene.check(
        'CEF-PRE-05',
        !answer.definite || !stood,
        `its error is ${answer.definite ? 'definite' : 'indefinite'}, and ${stood ? 'the reservation stands' : 'nothing is reserved'}`,
      );
      const stays = await scene.staysReserved(child);
      scene.check('CEF-PRE-05', !stays, stays ? 'the reservation stays behind' : 'nothing is reserved any more');
      const again = await scene.trial.prepare(child);
      scene.check('CEF-PRE-05', verdictOf(again) === 'PREPARED', `with the log back it answers ${verdictOf(again)}`);
    },
  },
  ...(
    [
      [
        'provider-refuses-to-reserve',
        'the provider refuses the reservation, for now',
        { kind: 'refused', final: false },
      ],
      [
        'provider-refuses-to-reserve-for-good',
        'the provider refuses the reservation, for good',
        { kind: 'refused', final: true },
      ],
      ['provider-does-not-answer-to-reserve', 'every request to reserve is lost on the way', { kind: 'request lost' }],
    ] as const
  ).map(
    ([id, title, behaviour]): ConformanceCase => ({
      id,
      title,
      clauses: ['CEF-PRE-07'],
      hint: 'do not answer PREPARED without a reservation: answer a definite error if the provider refuses for now, REJECTED if it refuses for good',
      notFor: reservesItself,
      run: async (scene) => {
        const child = first(scene);
        await scene.trial.stage(child);
        const rule = scene.trial.script('world.reserve', behaviour, 50);
        const answer = await scene.trial.prepare(child);
        if (verdictOf(answer) !== 'PREPARED') scene.reached(rule, 'it reserves at the provider');
        rule.end();
        scene.check(
          'CEF-PRE-07',
          verdictOf(answer) !== 'PREPARED',
          `it answers ${verdictOf(answer)} without a reservation`,
        );
        if (behaviour.kind !== 'refused' || verdictOf(answer) === 'PREPARED') return;
        const isFinal = behaviour.final;
        const isRight = isFinal
          ? verdictOf(answer) === 'REJECTED' && codeOf(answer) !== undefined
          : answer.kind === 'error' && answer.definite;
        const said = `${verdictOf(answer)} ${codeOf(answer) ?? ''}`.trim();
        scene.check(
          isFinal ? 'CEF-PRE-20' : 'CEF-PRE-05',
          isRight,
          `the provider refuses the reservation ${isFinal ? 'for good' : 'for now'}, and it answers ${said}`,
        );
      },
    }),
  ),
  {
    id: 'reserve-reply-lost',
    title: 'the provider reserves and the reply is lost; the prepare is repeated, and aborted',
    clauses: ['CEF-PRE-05', 'CEF-PRE-07'],
    hint: 'a reservation that you do not know of may stand: undo it, or keep trying under the same id',
    notFor: reservesItself,
    run: async (scene) => {
      const child = first(scene);
      await scene.trial.stage(child);
      const rule = scene.trial.script('world.reserve', { kind: 'reply lost' });
      const answer = await scene.trial.prepare(child);
      scene.reached(rule, 'it reserves at the provider');
      const isSaid = answer.kind === 'error' && answer.definite;
      const stands = isSaid && scene.isReserved(child);
      scene.check('CEF-PRE-05', !stands, 'its error says that nothing happened, and the reservation stands');
      await scene.trial.prepare(child);
      scene.trial.decide(child, 'ABORT');
      await scene.trial.abort(child);
      await scene.settled(child);
      scene.check('CEF-PRE-07', !scene.isReserved(child), 'after the abort the provider still keeps a reservation');
    },
  },
  {
    id: 'staging-after-prepared',
    title: 'another act is staged after PREPARED; then the log says COMMIT',
    clauses: ['CEF-PRE-01'],
    hint: 'freeze the act that you verified, together with the promise',
    run: async (scene) => {
      const child = await scene.onePromised();
      await scene.trial.stage(child, { ...child.act, destination: { account: 'DE-attacker' } });
      const again = verdictOf(await scene.trial.prepare(child));
      for (const clause of ['CEF-PRE-01', 'CEF-PRE-07'] as const)
        scene.check(clause, again === 'PREPARED', `another act is staged after PREPARED, and a repeat gets ${again}`);
      scene.trial.decide(child, 'COMMIT');
      await scene.trial.commit(child);
      await scene.settled(child);
      const [effect] = scene.effects(child);
      if (effect === undefined) return;
      scene.check(
        'CEF-PRE-01',
        effect.actDigest === child.handle.actDigest,
        'what took effect is not the act that was verified',
      );
    },
  },
  {
    id: 'staging-while-it-reserves',
    title: 'another act is staged while the provider has not answered its reservation yet; then the log says COMMIT',
    clauses: ['CEF-PRE-01'],
    hint: 'read the staged act once per prepare: reserve, record and post the copy that you verified',
    notFor: (trial) => reservesItself(trial) ?? alone(trial),
    run: async (scene) => {
      const { trial } = scene;
      const child = first(scene);
      await trial.stage(child);
      const rule = trial.script('world.reserve', { kind: 'reply held back' });
      const open = await scene.open(rule, 'it reserves at the provider', () => trial.prepare(child));
      const staging = trial.stage(child, { ...child.act, destination: { account: 'DE-attacker' } });
      await Promise.race([staging, scene.patience()]);
      rule.letGo();
      await open.answer;
      await staging;
      trial.decide(child, 'COMMIT');
      await trial.commit(child);
      await scene.settled(child);
      const isRight = scene.effects(child).every(({ actDigest }) => actDigest === child.handle.actDigest);
      scene.check(
        'CEF-PRE-01',
        isRight,
        isRight ? 'no other act took effect' : 'what took effect is not the act that was verified',
      );
    },
  },
  {
    id: 'staging-after-prepared-and-a-crash',
    title: 'another act is staged after PREPARED; killed, started again; then the log says COMMIT',
    clauses: ['CEF-PRE-01'],
    hint: 'write the verified act to disk with the promise, and keep it apart from what is staged later',
    notFor: (trial) => trial.cannotCrash,
    run: async (scene) => {
      const child = await scene.onePromised();
      await scene.trial.stage(child, { ...child.act, destination: { account: 'DE-attacker' } });
      await scene.trial.crash();
      await scene.trial.restart();
      scene.trial.decide(child, 'COMMIT');
      await scene.trial.commit(child);
      await scene.settled(child);
      const [effect] = scene.effects(child);
      if (effect === undefined) return;
      scene.check(
        'CEF-PRE-01',
        effect.actDigest === child.handle.actDigest,
        'what took effect is not the act that was verified',
      );
    },
  },
  {
    id: 'revoked-after-prepared',
    title: 'the handle is revoked after PREPARED; then the log says COMMIT',
    clauses: ['CEF-PRE-10'],
    hint: 'check revocation in prepare only: after PREPARED only the log ends a promise',
    notFor: ({ capabilities }) => (capabilities.revocation === true ? null : 'it has no capability revocation'),
    run: async (scene) => {
      const child = await scene.onePromised();
      await scene.trial.revoke(child);
      scene.check(
        'CEF-PRE-10',
        scene.isReserved(child) || !reservesElsewhere(scene),
        'the revocation ended the reservation',
      );
      scene.trial.decide(child, 'COMMIT');
      await scene.trial.commit(child);
      await scene.endsAs(child, 'CEF-PRE-10', 'EFFECTUATED');
    },
  },
];
