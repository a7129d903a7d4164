/**
 * Adds to the child's chart what it does where the source can be read in another way than the reference reads it. There
 * is one function for each ambiguity, and a guard that reads the rules selects the reading.
 */
import { assign, enqueueActions } from 'xstate';
import { type Branch, type ChartAction, listOf } from '../../machine/redraw.ts';
import { call, observe, resume, start } from '../../machine/setup.ts';
import type { Variant } from '../../machine/variant.ts';
import type { Decision } from '../../names.ts';
import { POST, RELEASE, useUpUnpreparedHandle } from '../child.ts';
import { repeatYesVote, reportChildState, stopReservationTimers, voteYesAndStartTtl } from '../child-answers.ts';
import type { ChildGuardArgs } from '../child-guards.ts';
import type { ChildRules } from '../rules.ts';

type Child = Variant<ChildGuardArgs>;

/** The position of a branch that goes before the last one of its handler, which has no guard. */
const BEFORE_DEFAULT = -1;

const DECISIONS = ['COMMIT', 'ABORT'] as const;
const CAS_ANSWERS = ['won', 'refused.COMMIT', 'refused.ABORT', 'refused_no_value', 'refused_handle', 'unknown'];

/** The action, if the provider voids reservations by itself, so that the child needs the timer `provider`. */
const ifProviderVoids = (rules: ChildRules, action: ChartAction): ChartAction[] =>
  rules.providerAutovoid === 'at_time' ? [action] : [];
export const resumeTimers = (rules: ChildRules): ChartAction[] => [
  resume('reservation'),
  ...ifProviderVoids(rules, resume('provider')),
];
export const reserveAndPromise = (rules: ChildRules): Branch => ({
  target: 'PREPARED',
  actions: [observe({ type: 'reserved' }), ...voteYesAndStartTtl, ...ifProviderVoids(rules, start('provider'))],
});
export const isDecisionMessage = ({ event }: ChildGuardArgs, value: Decision): boolean =>
  event.type === 'DECISION' && event.value === value;

/** The order matters, since a later function places its additions beside those of an earlier one. */
export function addReadings(child: Child, rules: ChildRules): void {
  trustInMessages(child, rules);
  providerThatVoids(child, rules);
  latePrepares(child, rules);
  decisionsBeforePrepare(child, rules);
  writersOfAbort(child, rules);
  repeatedPrepares(child, rules);
  effectThatChanges(child, rules);
  postInTwoSteps(child, rules);
  postAfterCannotPost(child, rules);
}

/** A child acts on a message without reading the log: always, or if the log's signed answer is attached (AMB-01). */
function trustInMessages({ when, branch, handle }: Child, rules: ChildRules): void {
  const obeyed = DECISIONS.flatMap((value) => {
    const act = value === 'COMMIT' ? POST : RELEASE;
    const isCertified = (guardArgs: ChildGuardArgs): boolean =>
      isDecisionMessage(guardArgs, value) &&
      'evidence' in guardArgs.event &&
      guardArgs.event.evidence &&
      rules.decisionTrust === 'certificate';
    return [
      when(
        `${value} is obeyed`,
        (guardArgs) => isDecisionMessage(guardArgs, value) && rules.decisionTrust === 'relay',
        act,
      ),
      when(`${value} is certified`, isCertified, {
        ...act,
        actions: [observe({ type: 'certificate.accepted', value })],
      }),
    ];
  });
  handle('PREPARED', { DECISION: obeyed }, 'STOP');
  branch('PREPARED.waiting', 'DECISION', obeyed);
}

/**
 * The provider voids the reservation by itself after some time (AMB-25). The trace shows that as `dropped`, and not as
 * `released`, which is what the child itself does.
 */
function providerThatVoids({ when, change, branch, handle, actions }: Child, rules: ChildRules): void {
  actions['lose the reservation'] = assign({ unable: true, lost: true });
  const lost = when('nothing is left to release', ({ context }) => context.lost);
  const releaseNothing = [...stopReservationTimers, observe({ type: 'released' }), ...reportChildState('RELEASED')];
  const withProviderTimer = (action: ChartAction) => (original: Branch) => ({
    ...original,
    actions: [...listOf(original.actions), ...ifProviderVoids(rules, action)],
  });
  change('PREPARING', 'READ.EMPTY', withProviderTimer(start('provider')));
  change('PREPARED.waiting', 'RESTART', withProviderTimer(resume('provider')));
  handle(
    'PREPARED',
    { 'TIMER.provider': [lost, { actions: [observe({ type: 'dropped' }), 'lose the reservation'] }] },
    'CRASH',
  );
  branch('RELEASE_DUE', 'always', { ...lost, target: 'RELEASED', actions: releaseNothing });
}

/**
 * A child promises without reading the log, or reads it before it reserves (AMB-04). Either way, it may promise after
 * the composite has been decided.
 */
function latePrepares({ when, branch, nest }: Child, rules: ChildRules): void {
  const unasked = when('prepare does not ask the log', rules.latePrepare === 'accept', reserveAndPromise(rules));
  const readsFirst = when('prepare reserves after reading', rules.latePrepare === 'read_then_reserve');
  const RESERVING = {
    entry: [start('reserve')],
    on: { 'TIMER.reserve': reserveAndPromise(rules), CRASH: 'NEVER_PREPARED' },
  };
  branch('NEVER_PREPARED', 'PREPARE', [unasked, { ...readsFirst, target: 'PREPARING' }], BEFORE_DEFAULT);
  branch('PREPARING', 'READ.EMPTY', { ...readsFirst, target: 'RESERVING' });
  nest('', { RESERVING }, 'ASKING_FOR_TOMBSTONE');
}

/**
 * A decision reaches a child that has not prepared (AMB-06). Under `abortTombstone: 'off'`, the child does not remember it. Under the profile
 * without a log, the child uses up ("burns") its handle on the coordinator's word alone, "unproven" (CEF-LOG-08).
 */
function decisionsBeforePrepare({ when, change }: Child, rules: ChildRules): void {
  const burnsUnproven = rules.abortTombstone === 'on' && rules.profile === 'mitigation_nocdl';
  change('NEVER_PREPARED', 'DECISION', (asking) => [
    ...DECISIONS.map((value) =>
      when(
        `${value} burns the handle unproven`,
        (guardArgs) => isDecisionMessage(guardArgs, value) && burnsUnproven,
        useUpUnpreparedHandle(value),
      ),
    ),
    when('tombstones are kept', rules.abortTombstone === 'on', asking),
    { actions: reportChildState('NEVER_PREPARED') },
  ]);
}

/**
 * Whether a child writes ABORT before its TTL is over: when it rejects the act, when it is compromised (the injected
 * event IMPATIENT), or when its handle is revoked (AMB-07, AMB-16).
 */
function writersOfAbort({ when, change, branch, handle, nest }: Child, rules: ChildRules): void {
  // A rejecting child stays REJECTED, whatever the log answers.
  const settled = Object.fromEntries(CAS_ANSWERS.map((answer) => [`CAS.${answer}`, 'settled']));
  const writing = { entry: [call({ operation: 'cas', value: 'ABORT' })], on: { ...settled, CRASH: 'settled' } };
  const writes = when('a rejecting child writes ABORT', rules.abortWriters === 'and_rejecting', { target: 'writing' });
  const IMPATIENT = when('ABORT may be written early', rules.earlyAbort === 'allowed', { target: 'casing' });
  nest('REJECTED', { writing }, 'settled');
  branch('REJECTED.refusing', 'always', writes);
  handle('PREPARED.waiting', { IMPATIENT }, 'RESTART');
  change('PREPARED.waiting', 'REVOKED', (original) =>
    when('revocation tries ABORT', rules.onRevocation === 'try_abort', original),
  );
}

/** A repeated prepare starts the TTL anew (AMB-31). */
function repeatedPrepares({ when, branch }: Child, rules: ChildRules): void {
  const restarts = when('a repeated prepare restarts the TTL', rules.ttlOnReprepare === 'restart');
  branch('PREPARED', 'PREPARE', { ...restarts, actions: [...repeatYesVote, start('reservation')] });
}

/** The pending effect may be altered after the prepare, so what is posted need not be what was verified (AMB-24). */
function effectThatChanges({ when, handle, actions }: Child, rules: ChildRules): void {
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
}

/** A child notes its intent, makes the effect, and then records it. It may crash between any two steps (AMB-35). */
function postInTwoSteps({ when, branch, nest, actions }: Child, rules: ChildRules): void {
  actions['note the effect'] = assign({ effect: true });
  const recorded = { target: '#child.EFFECTUATED', actions: reportChildState('EFFECTUATED') };
  const begun = { target: 'POSTING', actions: [...stopReservationTimers, observe({ type: 'posting' })] };
  const POSTING = {
    initial: 'sending',
    tags: ['promised'],
    on: {
      DECISION: { actions: reportChildState('POSTING') },
      PREPARE: { actions: [...repeatYesVote] },
      CRASH: '.interrupted',
    },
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
  branch('POST_DUE', 'always', when('posts are in two steps', rules.postAtomic === 'two_step', begun), BEFORE_DEFAULT);
  nest('', { POSTING }, 'EFFECTUATED');
}

/** A child that has reported CANNOT_POST asks the log again later, and posts after all (AMB-17, M-60). */
function postAfterCannotPost({ when, branch, nest }: Child, rules: ChildRules): void {
  const on = { 'READ.COMMIT': POST, 'READ.ABORT': 'stopped', 'READ.EMPTY': 'stopped', 'READ.unknown': 'stopped' };
  const unfenced = when('CannotPost is not final', rules.cannotPost === 'unfenced', { target: 'reading' });
  branch('CANNOT_POST.stopped', 'DECISION', unfenced);
  nest('CANNOT_POST', { reading: { entry: [call({ operation: 'read' })], on } });
}
