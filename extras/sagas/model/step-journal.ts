/**
 * The XState machine of one step in the orchestrator: what the journal holds of the step, and what the orchestrator does about it. Writing an entry
 * and making the call are separate transitions, so a crash fits between them. A restart goes on from the journal (SAGA-26). Guards read the draft's
 * `rules`, so one chart serves the correct orchestrator and its mutants. `step-events.ts` explains the events.
 *
 * Tags are what the plan of the saga sees of a step: `planned`, `done`, `failed`, `stands` (an effect to be reversed), `settled` (nothing is left, or
 * the owner has accepted it), `accepted`, `waits for the owner`, and `hold is queried` (the step was done, and the plan waits to learn whether its
 * hold is still there).
 *
 * A step's idempotency keys are `forward` and `inverse`, and `forward again` is a new key for a repeated call. A status `lacks` the proofs that a
 * reversal still needs.
 */
import { assign, enqueueActions, setup } from 'xstate';
import { OUTPUT_ACTIONS, observe, type RoleMachine } from '../../../model/machine/setup.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { INDEFINITE_OUTCOMES } from '../../../model/saga/observations.ts';
import type { SagaRules } from '../../../model/saga/rules.ts';
import { FIRST_VERSION, lacks, NEXT_VERSION, type SagaKey, send } from './messages.ts';
import { alphabetFor, type StepEvent } from './step-events.ts';

interface GuardArguments {
  readonly event: StepEvent;
}

const writes = (entry: Extract<ObservationBody, { readonly type: 'journal.appended' }>['entry']) =>
  observe({ type: 'journal.appended', entry });
const answered = (outcome: 'ok' | 'failed' | 'in part') => observe({ type: 'step.answered', outcome });
const resolved = (status: 'committed' | 'absent' | 'unknown') => observe({ type: 'step.resolved', status });
const is =
  (...states: readonly string[]) =>
  ({ event }: GuardArguments): boolean =>
    event.type === 'STATE' && states.includes(event.is);
const hasOutcome =
  (outcome: string) =>
  ({ event }: GuardArguments): boolean =>
    'outcome' in event && event.outcome === outcome;

/** For each response that settles nothing, the rule of the draft that says how to treat it. */
const RULE_OF_ANSWER: Readonly<Record<string, keyof SagaRules>> = {
  error: 'onServerError',
  'stored error': 'onStoredError',
  busy: 'onBusyKey',
  throttled: 'onThrottling',
};
const ruleOf = ({ event }: GuardArguments): keyof SagaRules | undefined =>
  'outcome' in event ? RULE_OF_ANSWER[event.outcome] : undefined;

const expires = {
  guard: 'the key is remembered',
  actions: ['note the expiry', observe({ type: 'key.forgotten', key: 'forward' })],
} as const;

interface Memory {
  readonly hasKey: boolean;
  readonly isReleased: boolean;
  readonly isExpired: boolean;
}

/** The response to an inverse may be late, and come when the inverse is about to be called again, so two states share these transitions. */
const onInverseResponse = {
  on: {
    INVERSE: [
      {
        guard: 'an answer counts as a reversal',
        target: '#step.reversed',
        actions: [observe({ type: 'inverse.answered', outcome: 'ok' })],
      },
      {
        guard: 'ok',
        target: '#step.inverse.answered',
        actions: [observe({ type: 'inverse.answered', outcome: 'ok' })],
      },
      { guard: 'it settles nothing', target: '#step.inverse.intended', actions: ['show the answer'] },
      { target: '#step.stuck', actions: [observe({ type: 'inverse.answered', outcome: 'failed' })] },
    ],
  },
} as const;

/** The name of the person who has approved the steps of a saga. */
export const APPROVER = 'the approver';

/** The journal names who has decided, what permits that person to, and what the decision rests on (SAGA-61). */
const DECISION: ObservationBody = {
  type: 'manual.action',
  by: 'the owner',
  authority: 'what the workflow says of owners',
  evidence: 'the state of the step at its provider',
};
const accepts = { on: { ACCEPT: { target: '#step.accepted', actions: ['journal the decision'] } } } as const;

export function stepJournalMachine(rules: SagaRules, steps: readonly string[]): RoleMachine {
  const repeated: SagaKey = rules.keyOfRepeat === 'a new one' ? 'forward again' : 'forward';
  const inverse: SagaKey = rules.keyOfInverse === 'that of the step' ? 'forward' : 'inverse';
  const isAfter = rules.journalOrder === 'after';
  const isConditional = rules.stateOfTarget === 'is a condition of the inverse';
  const mayRepeat = ({ isExpired }: Memory): boolean => !isExpired || rules.afterKeyExpiry === 'repeat';
  const machine = setup({
    types: { context: {} as Memory, events: {} as StepEvent },
    actions: {
      ...OUTPUT_ACTIONS,
      'journal the intention': enqueueActions(({ enqueue }) => {
        if (!isAfter) enqueue(writes('intent'));
      }),
      'note the expiry': assign({ isExpired: true }),
      'show the answer': enqueueActions(({ event, enqueue }) => {
        if (event.type !== 'ANSWER' && event.type !== 'INVERSE') return;
        const type = event.type === 'ANSWER' ? 'step.answered' : 'inverse.answered';
        const outcome = INDEFINITE_OUTCOMES.find((each) => each === event.outcome);
        enqueue(observe(outcome === undefined ? { type, outcome: 'error', stored: true } : { type, outcome }));
      }),
      'lose the keys': assign({ hasKey: false }),
      'take the new rules': assign({ isReleased: true }),
      /** SAGA-63: a compensation needs as much authority as a forward action. */
      'ask for permission': enqueueActions(({ enqueue }) => {
        const by = rules.reviewer === 'who approved the step' ? APPROVER : 'a reviewer';
        if (rules.authorityForInverse === 'is asked for') enqueue(observe({ type: 'inverse.permitted', by }));
      }),
      'call the inverse': enqueueActions(({ context, enqueue }) => {
        const version = context.isReleased ? NEXT_VERSION : FIRST_VERSION;
        enqueue(observe({ type: 'inverse.called', key: inverse, version }));
        enqueue(send({ type: 'REVERSE', key: inverse, isConditional }));
      }),
      'journal the decision': enqueueActions(({ enqueue }) => {
        if (rules.manualDecision === 'is an entry of its own') enqueue(observe(DECISION));
        else for (const each of [{ type: 'manual.action' }, { type: 'journal.lost' }] as const) enqueue(observe(each));
      }),
      'call again': enqueueActions(({ context, enqueue }) => {
        const key = context.hasKey ? repeated : 'forward again';
        enqueue(observe({ type: 'step.called', key }));
        /** To the provider, a key that it has forgotten is a new one. */
        enqueue(send({ type: 'CALL', key: context.isExpired ? 'forward again' : key }));
      }),
      /** SAGA-25: an entry is never changed. */
      'journal the outcome': enqueueActions(({ event, enqueue }) => {
        if (rules.entries === 'are overwritten') enqueue(observe({ type: 'journal.lost' }));
        enqueue(writes(is('committed')({ event }) || hasOutcome('ok')({ event }) ? 'committed' : 'failed'));
      }),
    },
    guards: {
      ok: hasOutcome('ok'),
      'it settles nothing': (args: GuardArguments) => ruleOf(args) !== undefined,
      'it settles nothing, and counts as a refusal': (args: GuardArguments) => {
        const rule = ruleOf(args);
        return rule !== undefined && rules[rule] === 'failed';
      },
      'the error is stored': hasOutcome('stored error'),
      'the key is remembered': ({ context }) => !context.isExpired,
      'a repeat is safe': ({ context }) => mayRepeat(context),
      'it bounces later': ({ event }: GuardArguments) => 'bouncesLater' in event,
      'a bounce is ignored': () => rules.onBounce === 'ignore it',
      'a remote task has ended': hasOutcome('completed'),
      'the end of a task counts as its effect': (args: GuardArguments) =>
        hasOutcome('completed')(args) && rules.remoteCompletion === 'counts as the effect',
      'it is committed': is('committed'),
      'it is absent': is('absent'),
      'the hold is still there': ({ event }: GuardArguments) => event.type === 'HOLD_STATE' && event.isHeld,
      'it is not found, and that counts as final': (args: GuardArguments) =>
        is('unclear')(args) && rules.negativeStatus === 'plain',
      'it is still unclear': (args: GuardArguments) => is('unclear')(args) && rules.negativeStatus === 'fenced',
      'only a part has an effect': hasOutcome('in part'),
      /** Before its inverse is called, a step is reversed only if it is a composite that has split and compensated by itself. */
      'only a part is committed': is('in part', 'reversed'),
      'a part counts as none': () => rules.effectInPart === 'counts as none',
      'a part counts as the whole': () => rules.effectInPart === 'counts as the whole',
      /** A reversal needs both the provider's status, and each proof from others that applies (AMB-X02). */
      'it is reversed, and others have shown it': (args: GuardArguments) =>
        args.event.type === 'STATE' &&
        is('reversed', 'absent')(args) &&
        !(lacks(args.event.lacks, 'contained') && rules.containment === 'is waited for') &&
        !(lacks(args.event.lacks, 'discharged') && rules.discharge === 'is waited for'),
      'an acknowledgment counts as the reversal': () => rules.acknowledgment === 'counts as the reversal',
      'a timeout counts as a failure': () => rules.onTimeout === 'failed',
      'a timeout is reversed at once': () => rules.onTimeout === 'reverse it at once',
      'the journal has no trace of it': () => isAfter,
      'the transcript has no trace of it': () => rules.restartsFrom === 'the transcript',
      'an answer counts as a reversal': (args: GuardArguments) =>
        hasOutcome('ok')(args) && rules.reversedOn === 'the answer to the inverse',
      'a repeat needs no status': ({ context }) => rules.sameKeyRetry === 'true' && mayRepeat(context),
      'an open breaker counts as a failure': () => rules.onOpenBreaker === 'failed',
      'a migration drops keys': () => rules.migration === 'drops keys',
      'running sagas take new rules': () => rules.rulesOfInverse === 'of the newest version',
    },
  }).createMachine({
    id: 'step',
    context: { hasKey: true, isReleased: false, isExpired: false },
    initial: 'planned',
    on: {
      MIGRATE: { guard: 'a migration drops keys', actions: ['lose the keys'] },
      RELEASE: { guard: 'running sagas take new rules', actions: ['take the new rules'] },
    },
    states: {
      planned: {
        tags: ['planned', 'settled'],
        on: { 'CALL.*': { target: 'intended', actions: ['journal the intention'] } },
      },
      intended: {
        on: {
          GO: {
            target: 'called',
            actions: [observe({ type: 'step.called', key: 'forward' }), send({ type: 'CALL', key: 'forward' })],
          },
          RESTART: [
            { guard: 'the journal has no trace of it', target: 'planned' },
            { guard: 'the transcript has no trace of it', target: 'planned' },
          ],
        },
      },
      called: {
        on: {
          NO_ANSWER: [
            {
              guard: 'a timeout counts as a failure',
              target: 'failed',
              actions: [observe({ type: 'step.timed.out' }), writes('failed')],
            },
            {
              guard: 'a timeout is reversed at once',
              target: 'doubtful',
              actions: [observe({ type: 'step.timed.out' }), writes('unknown')],
            },
            { target: 'unknown', actions: [observe({ type: 'step.timed.out' }), writes('unknown')] },
          ],
          ANSWER: [
            { guard: 'ok', target: 'done', actions: [answered('ok'), writes('committed')] },
            {
              guard: 'the end of a task counts as its effect',
              target: 'done',
              actions: [answered('ok'), writes('committed')],
            },
            {
              guard: 'a remote task has ended',
              target: 'unknown.ended',
              actions: [answered('ok'), writes('unknown')],
            },
            { guard: 'only a part has an effect', target: 'in_part', actions: [answered('in part')] },
            {
              guard: 'it settles nothing, and counts as a refusal',
              target: 'failed',
              actions: ['show the answer', writes('failed')],
            },
            { guard: 'the error is stored', target: 'unknown.ended', actions: ['show the answer', writes('unknown')] },
            { guard: 'it settles nothing', target: 'unknown', actions: ['show the answer', writes('unknown')] },
            { target: 'failed', actions: [answered('failed'), writes('failed')] },
          ],
          EXPIRE: expires,
          /** The journal has an intention without a result, so the call may have had an effect (SAGA-26). */
          RESTART: [
            { guard: 'the journal has no trace of it', target: 'planned' },
            { guard: 'the transcript has no trace of it', target: 'planned' },
            { target: 'unknown', actions: [writes('unknown')] },
          ],
        },
      },
      /** The call may have been lost, refused or carried out (SAGA-48). */
      unknown: {
        initial: 'unasked',
        on: {
          ASK: { actions: [send({ type: 'STATUS' })] },
          STATE: [
            { guard: 'only a part is committed', target: 'in_part', actions: [resolved('committed')] },
            { guard: 'it is committed', target: 'done', actions: [resolved('committed'), 'journal the outcome'] },
            { guard: 'it is absent', target: 'failed', actions: [resolved('absent'), 'journal the outcome'] },
            {
              guard: 'it is not found, and that counts as final',
              target: 'failed',
              actions: [resolved('absent'), 'journal the outcome'],
            },
            { target: '.unclear', actions: [resolved('unknown')] },
          ],
          ANSWER: [
            { guard: 'ok', target: 'done', actions: [answered('ok'), 'journal the outcome'] },
            { guard: 'the end of a task counts as its effect', target: 'done', actions: [answered('ok')] },
            { guard: 'a remote task has ended', target: '.ended' },
            { guard: 'only a part has an effect', target: 'in_part', actions: [answered('in part')] },
            { guard: 'it settles nothing' },
            { target: 'failed', actions: [answered('failed'), 'journal the outcome'] },
          ],
          EXPIRE: expires,
          BREAKER: { guard: 'an open breaker counts as a failure', target: 'failed', actions: [writes('failed')] },
          GIVE_UP: { target: 'never_resolved' },
        },
        states: {
          unasked: {
            on: { REPEAT: { guard: 'a repeat needs no status', target: '#step.called', actions: ['call again'] } },
          },
          unclear: { on: { REPEAT: { guard: 'a repeat is safe', target: '#step.called', actions: ['call again'] } } },
          /** SAGA-46: the remote task is over or an error is stored, and only the status shows its effect. To call again would tell nothing new. */
          ended: { on: { STATE: { guard: 'it is still unclear', actions: [resolved('unknown')] } } },
        },
      },
      /** Only a wrong orchestrator comes here: it takes an unknown effect for one that can be reversed. */
      doubtful: {
        tags: ['failed', 'stands'],
        on: { 'REVERSE.*': { target: 'inverse.intended', actions: ['ask for permission'] } },
      },
      /** The step has failed, and yet some of its sinks have an effect. Its composite may compensate that by itself. */
      in_part: {
        initial: 'found',
        states: {
          found: {
            always: [
              { guard: 'a part counts as none', target: '#step.failed', actions: [writes('failed')] },
              { guard: 'a part counts as the whole', target: '#step.done', actions: [writes('committed')] },
              { target: 'left', actions: [writes('unknown')] },
            ],
          },
          left: {
            tags: ['failed', 'stands'],
            on: {
              'REVERSE.*': { target: '#step.inverse', actions: ['ask for permission', 'journal the intention'] },
              'LEAVE.*': { target: '#step.irreversible' },
            },
          },
        },
      },
      done: {
        tags: ['done', 'stands'],
        on: {
          'REVERSE.*': { target: 'inverse.intended', actions: ['ask for permission', 'journal the intention'] },
          'LEAVE.*': { target: 'irreversible' },
          'QUERY_HOLD.*': { target: 'hold' },
        },
      },
      /** SAGA-14: a hold may have expired while later steps ran, so the provider is asked before the saga succeeds. */
      hold: {
        initial: 'queried',
        on: {
          'REVERSE.*': { target: 'inverse.intended', actions: ['ask for permission', 'journal the intention'] },
          'LEAVE.*': { target: 'irreversible' },
        },
        states: {
          queried: {
            tags: ['hold is queried', 'stands'],
            on: {
              ASK: { actions: [send({ type: 'HOLD_STATUS' })] },
              HOLD_STATE: [{ guard: 'the hold is still there', target: 'confirmed' }, { target: 'unconfirmed' }],
              GIVE_UP: { target: 'unconfirmed' },
            },
          },
          confirmed: { tags: ['done', 'stands'] },
          /** The hold has expired, or the provider does not say. Releasing the hold is safe in both cases. */
          unconfirmed: { tags: ['failed', 'stands'] },
        },
      },
      failed: { tags: ['failed', 'settled'] },
      inverse: {
        initial: 'intended',
        states: {
          intended: {
            on: {
              ...onInverseResponse.on,
              GO: { target: 'called', actions: ['call the inverse'] },
            },
          },
          called: {
            on: {
              ...onInverseResponse.on,
              NO_ANSWER: { target: 'intended' },
              RESTART: { target: 'intended' },
            },
          },
          /** SAGA-66: an answer proves no reversal, so the provider is read again. */
          answered: {
            on: {
              ASK: { actions: [send({ type: 'STATUS' })] },
              STATE: { guard: 'it is reversed, and others have shown it', target: '#step.reversed' },
              PROVED: { guard: 'an acknowledgment counts as the reversal', target: '#step.reversed' },
              GIVE_UP: { target: '#step.stuck' },
            },
          },
        },
      },
      reversed: {
        tags: ['settled'],
        entry: [writes('compensated')],
        initial: 'confirmed',
        states: {
          confirmed: { always: { guard: 'it bounces later', target: 'bouncing' } },
          bouncing: {
            exit: [observe({ type: 'inverse.answered', outcome: 'failed', bounced: true })],
            on: { BOUNCE: [{ guard: 'a bounce is ignored', target: 'confirmed' }, { target: '#step.bounced' }] },
          },
        },
      },
      bounced: { tags: ['waits for the owner'], ...accepts },
      stuck: {
        tags: ['waits for the owner'],
        on: { ...accepts.on, TRY_AGAIN: { target: 'inverse.intended', actions: ['journal the decision'] } },
      },
      /** The step has no inverse; only its owner can decide about what remains (SAGA-17). */
      irreversible: { tags: ['waits for the owner'], ...accepts },
      never_resolved: { tags: ['waits for the owner'], ...accepts },
      accepted: { tags: ['accepted', 'settled'], entry: [observe({ type: 'residual.accepted' })] },
    },
  });
  return { role: 'step in the journal', machine, alphabet: alphabetFor(steps) };
}
