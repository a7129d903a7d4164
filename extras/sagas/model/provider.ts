/**
 * The XState machine of one step's provider, which holds what has really happened. It remembers the key of a call, so a repeated call gets the
 * response of the first. What becomes of a request is its *fate*, which the engine chooses and adds to the event; to *land* is to take effect.
 * `lacks` names the proofs from others that a reversal still needs (see `messages.ts`).
 */
import { assign, enqueueActions, setup } from 'xstate';
import { OUTPUT_ACTIONS, observe, type RoleMachine } from '../../../model/machine/setup.ts';
import { REVERSAL_PROOFS, type ReversalProof } from '../../../model/saga/observations.ts';
import type { SagaRules } from '../../../model/saga/rules.ts';
import {
  lacks,
  MISSING_PROOF_SETS,
  type MissingProofs,
  SAGA_KEYS,
  type SagaKey,
  type StepStatus,
  send,
  without,
} from './messages.ts';

export const CALL_OUTCOMES = [
  'lands',
  'is refused',
  'ends a task',
  'ends a task without effect',
  'lands in part',
] as const;
/** A composite splits, and its coordinator compensates the part that has posted without being asked (CEF-CMP-05). */
export const SELF_COMPENSATION = 'lands in part and compensates';
export const INVERSE_OUTCOMES = ['lands', 'lands later', 'is refused'] as const;
/** The further fates of a call at a provider that has faults. An error is 500, 502 or 504. */
export const FAULTY_CALL_OUTCOMES = [
  'fails after the effect',
  'lands slowly',
  'stores an error before the effect',
  'stores an error after the effect',
] as const;
export const FAULTY_INVERSE_OUTCOME = 'fails after the effect';
/** The responses to a request that has changed nothing. */
export const REJECTIONS = ['error', 'throttled'] as const;

const ALL_CALL_FATES = [...CALL_OUTCOMES, ...FAULTY_CALL_OUTCOMES] as const;
const ALL_INVERSE_FATES = [...INVERSE_OUTCOMES, FAULTY_INVERSE_OUTCOME] as const;

export type ProviderEvent =
  | { readonly type: 'CALL'; readonly key: SagaKey; readonly fate: (typeof ALL_CALL_FATES)[number] }
  | {
      readonly type: 'CALL';
      readonly key: SagaKey;
      readonly fate: typeof SELF_COMPENSATION;
      readonly lacks: MissingProofs;
    }
  | { readonly type: 'CALL_REJECTED' | 'REVERSE_REJECTED'; readonly outcome: (typeof REJECTIONS)[number] }
  | {
      readonly type: 'REVERSE';
      readonly key: SagaKey;
      readonly isConditional: boolean;
      readonly fate: (typeof ALL_INVERSE_FATES)[number];
      /** The proofs that this reversal will need. */
      readonly lacks: MissingProofs;
    }
  /** With `isFinal`, a provider that has not seen the call refuses it from now on. */
  | { readonly type: 'STATUS'; readonly isFinal: boolean }
  | { readonly type: 'HOLD_STATUS' }
  /** The hold of a tentative step ends by itself, which counts as a reversal. */
  | { readonly type: 'HOLD_EXPIRES'; readonly lacks: MissingProofs }
  /** A coordinator has the receipts of all compensation acts, or another organization acknowledges the compensation. */
  | { readonly type: 'PROVES'; readonly closure: ReversalProof }
  | {
      readonly type: /** An inverse that was only accepted takes effect. */
        | 'REVERSAL.lands'
        /** A slow call takes effect. */
        | 'FINISHES'
        /** The target leaves the state in which the inverse applies: a charge is settled, a parcel is on its way. */
        | 'MOVES_ON';
    };

const PROVIDER_ALPHABET: readonly ProviderEvent[] = [
  ...SAGA_KEYS.flatMap((key) => ALL_CALL_FATES.map((fate): ProviderEvent => ({ type: 'CALL', key, fate }))),
  ...SAGA_KEYS.flatMap((key) =>
    ALL_INVERSE_FATES.flatMap((fate) =>
      [true, false].flatMap((isConditional) =>
        MISSING_PROOF_SETS.map((each): ProviderEvent => ({ type: 'REVERSE', key, isConditional, fate, lacks: each })),
      ),
    ),
  ),
  ...REVERSAL_PROOFS.map((closure): ProviderEvent => ({ type: 'PROVES', closure })),
  { type: 'STATUS', isFinal: true },
  { type: 'STATUS', isFinal: false },
  { type: 'REVERSAL.lands' },
  { type: 'MOVES_ON' },
  { type: 'FINISHES' },
  ...(['CALL_REJECTED', 'REVERSE_REJECTED'] as const).flatMap((type) =>
    REJECTIONS.map((outcome): ProviderEvent => ({ type, outcome })),
  ),
  ...SAGA_KEYS.flatMap((key) =>
    MISSING_PROOF_SETS.filter((each) => lacks(each, 'contained')).map(
      (each): ProviderEvent => ({ type: 'CALL', key, fate: SELF_COMPENSATION, lacks: each }),
    ),
  ),
  { type: 'HOLD_STATUS' },
  ...MISSING_PROOF_SETS.map((each): ProviderEvent => ({ type: 'HOLD_EXPIRES', lacks: each })),
];

interface Memory {
  /** The response to the first call, which a repeated call gets again. */
  readonly answer: 'ok' | 'completed' | 'in part' | 'stored error';
  /** The proofs that the reversal still needs. */
  readonly lacks: MissingProofs;
}

interface GuardArguments {
  readonly context: Memory;
  readonly event: ProviderEvent;
}

const hasFate =
  (...fates: readonly string[]) =>
  ({ event }: Pick<GuardArguments, 'event'>): boolean =>
    'fate' in event && fates.includes(event.fate);

const commits = ['note the answer', 'commit', 'answer the call'] as const;
const reverses = [
  observe({ type: 'inverse.committed' }),
  'note what is lacking',
  send({ type: 'INVERSE', outcome: 'ok' }),
] as const;
const ends = send({ type: 'ANSWER', outcome: 'completed' });
const accepts = send({ type: 'INVERSE', outcome: 'ok' });
const state = (is: StepStatus, { lacks: lack }: Memory) => send({ type: 'STATE', is, lacks: lack });
const reportsStatus = <const Is extends 'committed' | 'absent' | 'reversed'>(is: Is) => ({
  actions: [`say that it is ${is}` as const],
});
const isUnclear = { actions: [send({ type: 'STATE', is: 'unclear', lacks: 'nothing' })] };
const reportsHold = (isHeld: boolean) => ({ actions: [send({ type: 'HOLD_STATE', isHeld })] });
/** A refund is an operation of its own, so a provider may carry it out although there was nothing to reverse. */
const reversesNothing = { guard: 'it lands', target: 'reversed_nothing', actions: [...reverses] } as const;

export function providerMachine(rules: SagaRules): RoleMachine {
  const machine = setup({
    types: {
      context: {} as Memory,
      events: {} as ProviderEvent,
    },
    actions: {
      ...OUTPUT_ACTIONS,
      'note the answer': assign({
        answer: ({ event }) =>
          hasFate('ends a task')({ event })
            ? 'completed'
            : hasFate('lands in part', SELF_COMPENSATION)({ event })
              ? 'in part'
              : 'ok',
      }),
      'store an error': assign({ answer: 'stored error' }),
      reject: enqueueActions(({ event, enqueue }) => {
        if (event.type === 'CALL_REJECTED') enqueue(send({ type: 'ANSWER', outcome: event.outcome }));
        if (event.type === 'REVERSE_REJECTED') enqueue(send({ type: 'INVERSE', outcome: event.outcome }));
      }),
      commit: enqueueActions(({ context, enqueue }) => {
        enqueue(observe({ type: 'step.committed', ...(context.answer === 'in part' && { isPart: true }) }));
      }),
      'note what is lacking': assign({
        lacks: ({ context, event }) => ('lacks' in event ? event.lacks : context.lacks),
      }),
      'prove it': enqueueActions(({ context, event, enqueue }) => {
        if (event.type !== 'PROVES') return;
        enqueue.assign({ lacks: without(context.lacks, event.closure) });
        enqueue(observe({ type: 'inverse.proved', closure: event.closure }));
        enqueue(send({ type: 'PROVED' }));
      }),
      'say that it is committed': enqueueActions(({ context, enqueue }) => {
        enqueue(state(context.answer === 'in part' ? 'in part' : 'committed', context));
      }),
      'say that it is absent': enqueueActions(({ context, enqueue }) => {
        enqueue(state('absent', context));
      }),
      'say that it is reversed': enqueueActions(({ context, enqueue }) => {
        enqueue(state('reversed', context));
      }),
      /** A repeated call gets the answer of the first one. */
      'answer the call': enqueueActions(({ context, enqueue }) => {
        enqueue(send({ type: 'ANSWER', outcome: context.answer }));
      }),
    },
    guards: {
      'it lands': hasFate('lands', 'ends a task', 'lands in part'),
      'it compensates by itself': hasFate(SELF_COMPENSATION),
      'it lands later': hasFate('lands later'),
      'it lands slowly': hasFate('lands slowly'),
      'it fails after the effect': hasFate('fails after the effect'),
      'an error is stored before the effect': hasFate('stores an error before the effect'),
      'an error is stored after the effect': hasFate('stores an error after the effect'),
      'it has no effect': hasFate('ends a task without effect'),
      'not found is final': ({ event }: GuardArguments) => event.type === 'STATUS' && event.isFinal,
      'the key is new': ({ event }: GuardArguments) => event.type === 'CALL' && event.key === 'forward again',
      'the key is that of the call': ({ event }: GuardArguments) => event.type === 'REVERSE' && event.key === 'forward',
      'it applies in any state': ({ event }: GuardArguments) => event.type === 'REVERSE' && !event.isConditional,
      'somebody waits for it': ({ context, event }: GuardArguments) =>
        event.type === 'PROVES' && lacks(context.lacks, event.closure),
      'inverses are repeated': () => rules.onRepeatedInverse === 'reverse again',
    },
  }).createMachine({
    id: 'provider',
    context: { answer: 'ok', lacks: 'nothing' },
    initial: 'idle',
    on: {
      PROVES: { guard: 'somebody waits for it', actions: ['prove it'] },
      CALL_REJECTED: { actions: ['reject'] },
      REVERSE_REJECTED: { actions: ['reject'] },
    },
    states: {
      idle: {
        on: {
          CALL: [
            { guard: 'it lands', target: 'committed', actions: [...commits] },
            { guard: 'it has no effect', target: 'without_effect', actions: [ends] },
            { guard: 'it lands slowly', target: 'running' },
            {
              guard: 'it fails after the effect',
              target: 'committed',
              actions: ['commit', send({ type: 'ANSWER', outcome: 'error' })],
            },
            {
              guard: 'an error is stored after the effect',
              target: 'committed',
              actions: ['store an error', 'commit', 'answer the call'],
            },
            {
              guard: 'an error is stored before the effect',
              target: 'error_stored',
              actions: ['store an error', 'answer the call'],
            },
            { guard: 'it compensates by itself', target: 'reversing', actions: ['note what is lacking', ...commits] },
            { target: 'refused', actions: [send({ type: 'ANSWER', outcome: 'failed' })] },
          ],
          REVERSE: reversesNothing,
          STATUS: [{ guard: 'not found is final', target: 'refused', ...reportsStatus('absent') }, isUnclear],
        },
      },
      /** The key is busy. No status is final while the call runs. */
      running: {
        on: {
          FINISHES: { target: 'committed', actions: ['commit', 'answer the call'] },
          CALL: { actions: [send({ type: 'ANSWER', outcome: 'busy' })] },
          REVERSE: reversesNothing,
          STATUS: isUnclear,
        },
      },
      error_stored: {
        on: { CALL: { actions: ['answer the call'] }, REVERSE: reversesNothing, STATUS: reportsStatus('absent') },
      },
      committed: {
        on: {
          CALL: [
            { guard: 'the key is new', target: 'committed_twice', actions: [...commits] },
            { actions: ['answer the call'] },
          ],
          REVERSE: [
            { guard: 'the key is that of the call', actions: [accepts] },
            { guard: 'it lands', target: 'reversed', actions: [...reverses] },
            {
              guard: 'it fails after the effect',
              target: 'reversed',
              actions: [
                observe({ type: 'inverse.committed' }),
                'note what is lacking',
                send({ type: 'INVERSE', outcome: 'error' }),
              ],
            },
            { guard: 'it lands later', target: 'reversing', actions: ['note what is lacking', accepts] },
            { actions: [send({ type: 'INVERSE', outcome: 'failed' })] },
          ],
          STATUS: reportsStatus('committed'),
          MOVES_ON: { target: 'moved_on', actions: [observe({ type: 'target.changed' })] },
          HOLD_STATUS: reportsHold(true),
          /** An expired hold is reversed without an inverse. A repeated call still gets the answer of the first one. */
          HOLD_EXPIRES: {
            target: 'reversed',
            actions: [observe({ type: 'inverse.committed', expired: true }), 'note what is lacking'],
          },
        },
      },
      /** The inverse does not apply any more. Only an unconditional one still has an effect, which is wrong. */
      moved_on: {
        on: {
          CALL: { actions: ['answer the call'] },
          REVERSE: [
            { guard: 'it applies in any state', target: 'reversed', actions: [...reverses] },
            { actions: [send({ type: 'INVERSE', outcome: 'failed' })] },
          ],
          STATUS: reportsStatus('committed'),
          HOLD_STATUS: reportsHold(true),
        },
      },
      committed_twice: {
        on: {
          CALL: { actions: ['answer the call'] },
          REVERSE: { target: 'reversed_once_of_two', actions: [...reverses] },
          STATUS: reportsStatus('committed'),
        },
      },
      /** The key of the inverse is used up, so the other effect stays. */
      reversed_once_of_two: {
        on: {
          CALL: { actions: ['answer the call'] },
          REVERSE: { actions: [accepts] },
          STATUS: reportsStatus('committed'),
        },
      },
      /** The inverse was accepted or a composite compensates by itself, and the effect still stands (SAGA-66). */
      reversing: {
        on: {
          'REVERSAL.lands': { target: 'reversed', actions: [observe({ type: 'inverse.committed' })] },
          CALL: { actions: ['answer the call'] },
          REVERSE: { actions: [accepts] },
          STATUS: reportsStatus('committed'),
        },
      },
      reversed: {
        on: {
          CALL: { actions: ['answer the call'] },
          REVERSE: [
            { guard: 'inverses are repeated', target: 'reversed_twice', actions: [...reverses] },
            { actions: [accepts] },
          ],
          STATUS: reportsStatus('reversed'),
          HOLD_STATUS: reportsHold(false),
        },
      },
      reversed_twice: {
        on: {
          CALL: { actions: ['answer the call'] },
          REVERSE: { actions: [accepts] },
          STATUS: reportsStatus('reversed'),
        },
      },
      /** The call was refused, or a final "not found" has ruled it out. */
      refused: {
        on: {
          CALL: { actions: [send({ type: 'ANSWER', outcome: 'failed' })] },
          REVERSE: reversesNothing,
          STATUS: reportsStatus('absent'),
        },
      },
      /** A remote task has ended, and nothing has come of it (SAGA-46). */
      without_effect: {
        on: { CALL: { actions: [ends] }, REVERSE: reversesNothing, STATUS: reportsStatus('absent') },
      },
      reversed_nothing: {
        on: {
          CALL: { guard: 'it lands', target: 'committed', actions: [...commits] },
          REVERSE: { actions: [accepts] },
          STATUS: reportsStatus('absent'),
        },
      },
    },
  });
  return { role: 'provider', machine, alphabet: PROVIDER_ALPHABET };
}
