/** What a child does where the draft can be read in another way than the reference reads it. */
import { assign, enqueueActions } from 'xstate';
import { type Branch, type ChartAction, listOf } from '../../machine/redraw.ts';
import { call, observe, resume, start } from '../../machine/setup.ts';
import type { Variant } from '../../machine/variant.ts';
import type { Decision } from '../../names.ts';
import { burn, POST, RELEASE } from '../child.ts';
import { endTimers, promise, repeatPromise, report } from '../child-answers.ts';
import type { Situation } from '../child-guards.ts';
import type { ChildRules } from '../rules.ts';

const DECISIONS = ['COMMIT', 'ABORT'] as const;
const CAS_ANSWERS = ['won', 'refused.COMMIT', 'refused.ABORT', 'refused_no_value', 'refused_handle', 'unknown'];

const ifVoided = (rules: ChildRules, action: ChartAction): ChartAction[] =>
  rules.providerAutovoid === 'at_time' ? [action] : [];
export const resumeTimers = (rules: ChildRules): ChartAction[] => [
  resume('reservation'),
  ...ifVoided(rules, resume('provider')),
];
export const reserveAndPromise = (rules: ChildRules): Branch => ({
  target: 'PREPARED',
  actions: [observe({ type: 'reserved' }), ...promise, ...ifVoided(rules, start('provider'))],
});
export const isTold = ({ event }: Situation, value: Decision): boolean =>
  event.type === 'DECISION' && event.value === value;

export function addReadings(
  { when, change, branch, handle, nest, actions }: Variant<Situation>,
  rules: ChildRules,
): void {
  /** AMB-01: a child acts on a message without reading the log. */
  const obeyed = DECISIONS.flatMap((value) => {
    const act = value === 'COMMIT' ? POST : RELEASE;
    const isCertified = (now: Situation): boolean =>
      isTold(now, value) && 'evidence' in now.event && now.event.evidence && rules.decisionTrust === 'certificate';
    return [
      when(`${value} is obeyed`, (now) => isTold(now, value) && rules.decisionTrust === 'relay', act),
      when(`${value} is certified`, isCertified, {
        ...act,
        actions: [observe({ type: 'certificate.accepted', value })],
      }),
    ];
  });
  handle('PREPARED', { DECISION: obeyed }, 'STOP');
  branch('PREPARED.waiting', 'DECISION', obeyed);

  /** AMB-25: the provider voids the reservation by itself and does not report it, so the oracle sees no release. */
  actions['lose the reservation'] = assign({ unable: true, lost: true });
  const lost = when('nothing is left to release', ({ context }) => context.lost);
  const releaseNothing = [...endTimers, observe({ type: 'released' }), ...report('RELEASED')];
  const alsoIfVoided = (action: ChartAction) => (own: Branch) => ({
    ...own,
    actions: [...listOf(own.actions), ...ifVoided(rules, action)],
  });
  change('PREPARING', 'READ.EMPTY', alsoIfVoided(start('provider')));
  change('PREPARED.waiting', 'RESTART', alsoIfVoided(resume('provider')));
  handle(
    'PREPARED',
    { 'TIMER.provider': [lost, { actions: [observe({ type: 'dropped' }), 'lose the reservation'] }] },
    'CRASH',
  );
  branch('RELEASE_DUE', 'always', { ...lost, target: 'RELEASED', actions: releaseNothing });

  /** AMB-04: a decision can fall before the reservation, which breaks I3. */
  const unasked = when('prepare does not ask the log', rules.latePrepare === 'accept', reserveAndPromise(rules));
  const readsFirst = when('prepare reserves after reading', rules.latePrepare === 'read_then_reserve');
  const RESERVING = {
    entry: [start('reserve')],
    on: { 'TIMER.reserve': reserveAndPromise(rules), CRASH: 'NEVER_PREPARED' },
  };
  branch('NEVER_PREPARED', 'PREPARE', [unasked, { ...readsFirst, target: 'PREPARING' }], -1);
  branch('PREPARING', 'READ.EMPTY', { ...readsFirst, target: 'RESERVING' });
  nest('', { RESERVING }, 'ASKING_FOR_TOMBSTONE');

  /** AMB-06, CEF-LOG-08: no tombstones; or no log to ask, so that the coordinator's message burns the handle. */
  const burnsUnproven = rules.abortTombstone === 'on' && rules.profile === 'mitigation_nocdl';
  change('NEVER_PREPARED', 'DECISION', (asking) => [
    ...DECISIONS.map((value) =>
      when(`${value} burns the handle unproven`, (now) => isTold(now, value) && burnsUnproven, burn(value)),
    ),
    when('tombstones are kept', rules.abortTombstone === 'on', asking),
    { actions: report('NEVER_PREPARED') },
  ]);

  /** AMB-07, AMB-16: who writes ABORT, and when. A rejecting child stays REJECTED, whatever the log answers. */
  const settled = Object.fromEntries(CAS_ANSWERS.map((answer) => [`CAS.${answer}`, 'settled']));
  const writing = { entry: [call({ operation: 'cas', value: 'ABORT' })], on: { ...settled, CRASH: 'settled' } };
  const writes = when('a rejecting child writes ABORT', rules.abortWriters === 'and_rejecting', { target: 'writing' });
  const IMPATIENT = when('ABORT may be written early', rules.earlyAbort === 'allowed', { target: 'casing' });
  nest('REJECTED', { writing }, 'settled');
  branch('REJECTED.refusing', 'always', writes);
  handle('PREPARED.waiting', { IMPATIENT }, 'RESTART');
  change('PREPARED.waiting', 'REVOKED', (own) =>
    when('revocation tries ABORT', rules.onRevocation === 'try_abort', own),
  );

  const restarts = when('a repeated prepare restarts the TTL', rules.ttlOnReprepare === 'restart');
  branch('PREPARED', 'PREPARE', { ...restarts, actions: [...repeatPromise, start('reservation')] });

  /** What is posted need not be what was prepared. */
  actions['note the change'] = assign({ changed: true });
  const sayPosted = actions['say posted'] as ChartAction;
  actions['say posted'] = enqueueActions(({ context, enqueue }) => {
    enqueue(context.changed ? observe({ type: 'posted', changed: true }) : sayPosted);
  });
  const changes = when(
    'the effect is not frozen',
    ({ context }) => rules.effectFrozen === 'false' && !context.changed,
    {
      actions: ['note the change', observe({ type: 'effect.changed' })],
    },
  );
  handle('PREPARED', { 'EFFECT.changed': changes }, 'TIMER.reservation');

  /** AMB-35: intent, then effect, then record; a crash may fall between any two of them. */
  actions['note the effect'] = assign({ effect: true });
  const recorded = { target: '#child.EFFECTUATED', actions: report('EFFECTUATED') };
  const begun = { target: 'POSTING', actions: [...endTimers, observe({ type: 'posting' })] };
  const POSTING = {
    initial: 'sending',
    tags: ['promised'],
    on: { DECISION: { actions: report('POSTING') }, PREPARE: { actions: [...repeatPromise] }, CRASH: '.interrupted' },
    states: {
      sending: {
        entry: [start('post')],
        on: { 'TIMER.post': { target: 'recording', actions: ['say posted', 'note the effect'] } },
      },
      recording: { entry: [start('record')], on: { 'TIMER.record': recorded } },
      interrupted: {
        on: {
          RESTART: [when('the effect has happened', ({ context }) => context.effect, recorded), { target: 'sending' }],
        },
      },
    },
  };
  branch('POST_DUE', 'always', when('posts are in two steps', rules.postAtomic === 'two_step', begun), -1);
  nest('', { POSTING }, 'EFFECTUATED');

  /** AMB-17, M-60: the reason for the stop is gone, and the child asks again. */
  const on = { 'READ.COMMIT': POST, 'READ.ABORT': 'stopped', 'READ.EMPTY': 'stopped', 'READ.unknown': 'stopped' };
  const unfenced = when('CannotPost is not final', rules.cannotPost === 'unfenced', { target: 'reading' });
  branch('CANNOT_POST.stopped', 'DECISION', unfenced);
  nest('CANNOT_POST', { reading: { entry: [call({ operation: 'read' })], on } });
}
