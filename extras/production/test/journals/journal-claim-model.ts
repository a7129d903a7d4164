/** The claim of conformance/kit/sink/claim-protocol.ts as a system: journals that crash, and a log whose responses may be lost. */
import { always, defineSystem, eventually, messages } from 'composite-finality';
import { assign, setup } from 'xstate';

type Register = number | 'door';
type Events = {
  log: { type: 'READ' | 'WRITE'; register: Register; call: number; from: string };
  journal: { type: 'EMPTY' | 'TAKEN' | 'WON' | 'REFUSED'; call: number };
};
const { send, reply } = messages<Events>();

const sameCall = ({ event }: { event: Events['log'] }) => ({ call: event.call });

const log = setup({
  types: {} as { context: { taken: Set<Register> }; events: Events['log'] },
  guards: { isTaken: ({ context, event }) => context.taken.has(event.register) },
}).createMachine({
  context: { taken: new Set() },
  on: {
    READ: [{ guard: 'isTaken', actions: reply('TAKEN', sameCall) }, { actions: reply('EMPTY', sameCall) }],
    WRITE: [
      { guard: 'isTaken', actions: reply('REFUSED', sameCall) },
      {
        actions: [
          assign({ taken: ({ context, event }) => new Set([...context.taken, event.register]) }),
          reply('WON', sameCall),
        ],
      },
    ],
  },
});

interface Journal {
  phase: 'new' | 'begun' | 'closing' | 'confirmed';
  ticket: number;
  isFirstAttempt: boolean;
  /** The number of this check. A response to an earlier one reaches nobody. */
  call: number;
}

const about =
  (registerOf: (journal: Journal) => Register) =>
  ({ context }: { context: Journal }) => ({ register: registerOf(context), call: context.call });

export type Bug = 'an intent counts as the claim' | 'the door is not read again' | 'the next ticket is not read';

/** A call that fails ends the check, and the next one begins from the journal. So a crash also stands for a lost response. */
const journalWith = (bug?: Bug) =>
  setup({
    types: {} as { context: Journal; events: Events['journal'] },
    guards: { isAwaited: ({ context, event }) => event.call === context.call },
  }).createMachine({
    context: { phase: 'new', ticket: 0, isFirstAttempt: false, call: 0 },
    initial: 'readingFirstTicket',
    states: {
      readingFirstTicket: {
        entry: [
          assign({ call: ({ context }: { context: Journal }) => context.call + 1 }),
          send(
            'log',
            'READ',
            about(() => 0),
          ),
        ],
        on: {
          EMPTY: {
            guard: 'isAwaited',
            target: 'drawing',
            actions: assign({ phase: 'begun', ticket: 0, isFirstAttempt: ({ context }) => context.phase === 'new' }),
          },
          TAKEN: { guard: 'isAwaited', target: 'resuming' },
        },
      },
      resuming: {
        always: [
          { guard: ({ context }) => context.phase === 'new', target: 'foreign' },
          { guard: ({ context }) => context.phase === 'confirmed', target: 'own' },
          { guard: () => bug === 'an intent counts as the claim', target: 'own' },
          { guard: ({ context }) => context.phase === 'closing', target: 'closingDoor' },
          { target: 'readingDoorFirst' },
        ],
      },
      readingDoorFirst: {
        entry: send(
          'log',
          'READ',
          about(() => 'door'),
        ),
        on: {
          EMPTY: { guard: 'isAwaited', target: 'drawing', actions: assign({ ticket: 1 }) },
          TAKEN: { guard: 'isAwaited', target: 'foreign' },
        },
      },
      drawing: {
        entry: send(
          'log',
          'WRITE',
          about(({ ticket }) => ticket),
        ),
        on: {
          WON: { guard: 'isAwaited', target: 'readingDoor' },
          REFUSED: { guard: 'isAwaited', target: 'refused' },
        },
      },
      refused: {
        always: [
          { guard: ({ context }) => context.isFirstAttempt, target: 'foreign', actions: assign({ phase: 'new' }) },
          { target: 'drawing', actions: assign({ ticket: ({ context }) => context.ticket + 1 }) },
        ],
      },
      readingDoor: {
        entry: send(
          'log',
          'READ',
          about(() => 'door'),
        ),
        on: {
          EMPTY: { guard: 'isAwaited', target: 'closingDoor' },
          TAKEN: { guard: 'isAwaited', target: bug === 'the door is not read again' ? 'closingDoor' : 'foreign' },
        },
      },
      closingDoor: {
        entry: [
          assign({ phase: 'closing' }),
          send(
            'log',
            'WRITE',
            about(() => 'door'),
          ),
        ],
        on: {
          WON: { guard: 'isAwaited', target: 'readingNextTicket' },
          REFUSED: { guard: 'isAwaited', target: 'readingNextTicket' },
        },
      },
      readingNextTicket: {
        entry: send(
          'log',
          'READ',
          about(({ ticket }) => ticket + 1),
        ),
        on: {
          EMPTY: { guard: 'isAwaited', target: 'own' },
          TAKEN: { guard: 'isAwaited', target: bug === 'the next ticket is not read' ? 'own' : 'foreign' },
        },
      },
      own: { entry: assign({ phase: 'confirmed' }) },
      foreign: {},
    },
  });

export function claimSystem({ journals, crashes, bug }: { journals: number; crashes: number; bug?: Bug }) {
  return defineSystem({
    name: 'the claim of a journal',
    roles: {
      log: { machine: log },
      journal: { machine: journalWith(bug), count: journals, durable: ['phase', 'ticket', 'call'], atomic: false },
    },
    faults: { crash: { journal: crashes } },
    properties: {
      exclusive: always(
        ({ journal }) => journal.filter(({ context }) => context.phase === 'confirmed').length <= 1,
        'at most one journal ever promises',
      ),
      decided: eventually(
        ({ journal }) => journal.every((each) => each.matches('own') || (journals > 1 && each.matches('foreign'))),
        'each journal learns where it stands, and one that is alone is never locked out',
      ),
    },
  });
}
