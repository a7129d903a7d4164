/**
 * What the orchestrator's journal holds of one step, and what it does about it. An entry is written before a call and a
 * call is made in separate steps, so a crash fits between them. A restart goes on from the journal (SAGA-26).
 *
 * Tags are what the plan of the saga sees of a step: `planned`, `done`, `failed`, `stands` (an effect to be reversed),
 * `settled` (nothing is left, or the owner has accepted it), `accepted`, `waits for the owner`.
 */
import { assign, enqueueActions, setup } from 'xstate';
import { OUTPUT_ACTIONS, observe, type RoleMachine } from '../machine/setup.ts';
import type { ObservationBody } from '../observation.ts';
import {
  FIRST_VERSION,
  LACKS,
  lacks,
  NEXT_VERSION,
  type SagaKey,
  type SagaMessage,
  STEP_STATUSES,
  send,
} from './messages.ts';
import type { SagaRules } from './rules.ts';

/** Orders of the plan to one step, by its name, and orders to all steps. */
export type StepOrder = `${'CALL' | 'REVERSE' | 'LEAVE'}.${string}` | 'RESTART' | 'ACCEPT' | 'TRY_AGAIN';

export type StepEvent =
  | { readonly type: StepOrder }
  | Extract<SagaMessage, { readonly type: 'ANSWER' | 'INVERSE' | 'STATE' | 'PROVED' }>
  | {
      readonly type: /** The call that the journal holds is made. */
        | 'GO'
        /** No answer has come in time. */
        | 'NO_ANSWER'
        /** The provider is asked for the status. */
        | 'ASK'
        /** The call is made again. */
        | 'REPEAT'
        /** The circuit breaker of the provider opens. */
        | 'BREAKER'
        /** The journal is migrated to a new version. */
        | 'MIGRATE'
        /** A new version of the workflow is released. */
        | 'RELEASE'
        /** Asking has not helped for long. */
        | 'GIVE_UP';
    };

const alphabetFor = (steps: readonly string[]): readonly StepEvent[] => [
  ...steps.flatMap((step): readonly StepEvent[] => [
    { type: `CALL.${step}` },
    { type: `REVERSE.${step}` },
    { type: `LEAVE.${step}` },
  ]),
  ...(['RESTART', 'ACCEPT', 'TRY_AGAIN'] as const).map((type): StepEvent => ({ type })),
  ...(['ok', 'failed', 'completed', 'in part'] as const).map((outcome): StepEvent => ({ type: 'ANSWER', outcome })),
  ...(['ok', 'failed'] as const).map((outcome): StepEvent => ({ type: 'INVERSE', outcome })),
  ...STEP_STATUSES.flatMap((is) => LACKS.map((each): StepEvent => ({ type: 'STATE', is, lacks: each }))),
  { type: 'PROVED' },
  ...(['GO', 'NO_ANSWER', 'ASK', 'REPEAT', 'BREAKER', 'MIGRATE', 'RELEASE', 'GIVE_UP'] as const).map(
    (type): StepEvent => ({ type }),
  ),
];

interface Heard {
  readonly event: StepEvent;
}

const writes = (entry: Extract<ObservationBody, { readonly type: 'journal.appended' }>['entry']) =>
  observe({ type: 'journal.appended', entry });
const answered = (outcome: 'ok' | 'failed' | 'in part') => observe({ type: 'step.answered', outcome });
const resolved = (status: 'committed' | 'absent' | 'unknown') => observe({ type: 'step.resolved', status });
const is =
  (...states: readonly string[]) =>
  ({ event }: Heard): boolean =>
    event.type === 'STATE' && states.includes(event.is);
const hasOutcome =
  (outcome: string) =>
  ({ event }: Heard): boolean =>
    'outcome' in event && event.outcome === outcome;

/** The answer may be late, and come when the inverse is about to be called again. */
const hearsInverse = {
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
      { target: '#step.stuck', actions: [observe({ type: 'inverse.answered', outcome: 'failed' })] },
    ],
  },
} as const;

/** Who has approved the steps of a saga. */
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
  const machine = setup({
    types: { context: {} as { readonly hasKey: boolean; readonly isReleased: boolean }, events: {} as StepEvent },
    actions: {
      ...OUTPUT_ACTIONS,
      'journal the intention': enqueueActions(({ enqueue }) => {
        if (!isAfter) enqueue(writes('intent'));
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
        enqueue(send({ type: 'CALL', key }));
      }),
      /** SAGA-25: an entry is never changed. */
      'journal the outcome': enqueueActions(({ event, enqueue }) => {
        if (rules.entries === 'are overwritten') enqueue(observe({ type: 'journal.lost' }));
        enqueue(writes(is('committed')({ event }) || hasOutcome('ok')({ event }) ? 'committed' : 'failed'));
      }),
    },
    guards: {
      ok: hasOutcome('ok'),
      'a remote task has ended': hasOutcome('completed'),
      'the end of a task counts as its effect': (heard: Heard) =>
        hasOutcome('completed')(heard) && rules.remoteCompletion === 'counts as the effect',
      'it is committed': is('committed'),
      'it is absent': is('absent'),
      'it is not found, and that counts as final': (heard: Heard) =>
        is('unclear')(heard) && rules.negativeStatus === 'plain',
      'it is still unclear': (heard: Heard) => is('unclear')(heard) && rules.negativeStatus === 'fenced',
      'only a part has an effect': hasOutcome('in part'),
      'only a part is committed': is('in part'),
      'a part counts as none': () => rules.effectInPart === 'counts as none',
      'a part counts as the whole': () => rules.effectInPart === 'counts as the whole',
      /** AMB-X02: what is read, and what others have to show, are separate facts, and all that apply are needed. */
      'it is reversed, and others have shown it': (heard: Heard) =>
        heard.event.type === 'STATE' &&
        is('reversed', 'absent')(heard) &&
        !(lacks(heard.event.lacks, 'contained') && rules.containment === 'is waited for') &&
        !(lacks(heard.event.lacks, 'discharged') && rules.discharge === 'is waited for'),
      'an acknowledgment counts as the reversal': () => rules.acknowledgment === 'counts as the reversal',
      'a timeout counts as a failure': () => rules.onTimeout === 'failed',
      'a timeout is reversed at once': () => rules.onTimeout === 'reverse it at once',
      'the journal has no trace of it': () => isAfter,
      'the transcript has no trace of it': () => rules.restartsFrom === 'the transcript',
      'an answer counts as a reversal': (heard: Heard) =>
        hasOutcome('ok')(heard) && rules.reversedOn === 'the answer to the inverse',
      'a repeat needs no status': () => rules.sameKeyRetry === 'true',
      'an open breaker counts as a failure': () => rules.onOpenBreaker === 'failed',
      'a migration drops keys': () => rules.migration === 'drops keys',
      'running sagas take new rules': () => rules.rulesOfInverse === 'of the newest version',
    },
  }).createMachine({
    id: 'step',
    context: { hasKey: true, isReleased: false },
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
            { target: 'failed', actions: [answered('failed'), writes('failed')] },
          ],
          /** The journal has an intention without a result, so the call may have had an effect (SAGA-26). */
          RESTART: [
            { guard: 'the journal has no trace of it', target: 'planned' },
            { guard: 'the transcript has no trace of it', target: 'planned' },
            { target: 'unknown', actions: [writes('unknown')] },
          ],
        },
      },
      /** SAGA-48: not received, or not carried out, or carried out. */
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
            { target: 'failed', actions: [answered('failed'), 'journal the outcome'] },
          ],
          BREAKER: { guard: 'an open breaker counts as a failure', target: 'failed', actions: [writes('failed')] },
          GIVE_UP: { target: 'never_resolved' },
        },
        states: {
          unasked: {
            on: { REPEAT: { guard: 'a repeat needs no status', target: '#step.called', actions: ['call again'] } },
          },
          unclear: { on: { REPEAT: { target: '#step.called', actions: ['call again'] } } },
          /** SAGA-46: the remote task is over, and only the status shows its effect. To call again would tell nothing new. */
          ended: { on: { STATE: { guard: 'it is still unclear', actions: [resolved('unknown')] } } },
        },
      },
      /** Only a wrong orchestrator comes here: it takes an unknown effect for one that can be reversed. */
      doubtful: {
        tags: ['failed', 'stands'],
        on: { 'REVERSE.*': { target: 'inverse.intended', actions: ['ask for permission'] } },
      },
      /** The step has failed, and yet some of its sinks have an effect. Its composite is in the state UNKNOWN. */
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
        },
      },
      failed: { tags: ['failed', 'settled'] },
      inverse: {
        initial: 'intended',
        states: {
          intended: {
            on: {
              ...hearsInverse.on,
              GO: { target: 'called', actions: ['call the inverse'] },
            },
          },
          called: {
            on: {
              ...hearsInverse.on,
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
      reversed: { tags: ['settled'], entry: [writes('compensated')] },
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
