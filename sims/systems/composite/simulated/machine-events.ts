/**
 * The simulator gives some events to the machines by itself, such as a crash or a reply of the log. A machine's table knows an event by its
 * number, and this file looks those numbers up once for each draft.
 */
import { refusedFormOfEvent } from '../../../../model/composite/received-events.ts';
import type { MachineTable } from '../../../../model/machine/table.ts';
import { LOG_REPLIES } from '../../../../model/outputs.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { MachineEvent } from '../../../simulator/parties.ts';

const eventOf = (table: MachineTable, type: string, fields: object = {}): MachineEvent =>
  table.event({ type, ...fields });

/** An entry is undefined if the machine has no event of that type. */
const eventsOf = (table: MachineTable, types: readonly string[]): readonly (MachineEvent | undefined)[] =>
  types.map((type) => (table.events.some((event) => event.type === type) ? eventOf(table, type) : undefined));

/** The result is a tree of numbers, whose type is inferred. */
function lookUp(compiled: CompiledDraft) {
  const { head, leg, child, log, operator } = compiled;
  const timers = compiled.timers.map((name) => `TIMER.${name}`);
  const accessesAt = (node: '' | '.replica') => ({
    read: eventOf(log, `READ${node}`),
    commit: eventOf(log, `CAS.COMMIT${node}`),
    abort: eventOf(log, `CAS.ABORT${node}`),
  });
  return {
    head: {
      start: eventOf(head, 'START', { compositeHandle: 'current' }),
      startRevoked: eventOf(head, 'START', { compositeHandle: 'EF-041' }),
      handleRevoked: eventOf(head, 'HANDLE.revoked'),
      crash: eventOf(head, 'CRASH'),
      restart: eventOf(head, 'RESTART'),
      timers: eventsOf(head, timers),
    },
    child: {
      crash: eventOf(child, 'CRASH'),
      restart: eventOf(child, 'RESTART'),
      // A legal stop forbids the child to post.
      stop: eventOf(child, 'STOP'),
      revoked: eventOf(child, 'REVOKED'),
      // An impatient child wants to write ABORT before its timer fires.
      impatient: eventOf(child, 'IMPATIENT'),
      // In these three attacks, somebody reverses the effect with a used or a wrong handle, or alters the effect.
      undo: eventOf(child, 'UNDO'),
      unverifiedCompensation: eventOf(child, 'COMPENSATE.unverified'),
      effectChanged: eventOf(child, 'EFFECT.changed'),
      timers: eventsOf(child, timers),
      prepare: compiled.prepareEvents(),
      // An attempt asks the child to post without a prepare.
      attempt: eventOf(child, 'ATTEMPT', { act: 'accepted' }),
      attemptAgain: eventOf(child, 'ATTEMPT', { act: 'accepted', retry: true }),
      attemptRefused: eventOf(child, 'ATTEMPT', { act: 'refused' }),
      /** At the index of an event that the provider may refuse, this has the event of that refusal. */
      refusals: child.events.map((event) => {
        const isAct = event.type === 'ATTEMPT' || event.type === 'COMPENSATE';
        return isAct && 'act' in event && event.act === 'accepted' ? child.event(refusedFormOfEvent(event)) : undefined;
      }),
    },
    operator: {
      abort: eventOf(operator, 'INTERVENE', { act: 'abort' }),
      commit: eventOf(operator, 'INTERVENE', { act: 'commit' }),
    },
    log: {
      primary: accessesAt(''),
      replica: accessesAt('.replica'),
      // A log may refuse a COMMIT whose composite's handle is revoked, that lacks promises, or that a child writes.
      commitRevoked: eventOf(log, 'CAS.COMMIT.revoked'),
      commitUnproven: eventOf(log, 'CAS.COMMIT.unproven'),
      commitByChild: eventOf(log, 'CAS.COMMIT.participant'),
      // A faulty log reads first, and gets one of these two events later, when it writes.
      writeCommit: eventOf(log, 'WRITE.COMMIT'),
      writeAbort: eventOf(log, 'WRITE.ABORT'),
      crash: eventOf(log, 'CRASH'),
      // The log collects an old decision as garbage.
      collect: eventOf(log, 'COLLECT'),
    },
    /** These are the events of the log's replies, by the role of the caller, and by the index of the reply in `LOG_REPLIES`. */
    logReplies: {
      coordinator: eventsOf(head, LOG_REPLIES),
      sink: eventsOf(child, LOG_REPLIES),
      operator: eventsOf(operator, LOG_REPLIES),
    },
    // A rogue coordinator follows no rule. The keys are the names of its acts in a fault plan.
    rogue: {
      'rogue sends prepare': eventOf(leg, 'ROGUE.ask'),
      'rogue sends COMMIT': eventOf(leg, 'ROGUE.commit'),
      'rogue sends ABORT': eventOf(leg, 'ROGUE.abort'),
      'rogue writes COMMIT': eventOf(head, 'ROGUE.cas_commit'),
      'rogue writes ABORT': eventOf(head, 'ROGUE.cas_abort'),
      'rogue reports EFFECTUATED': eventOf(head, 'ROGUE.receipt', { state: 'EFFECTUATED' }),
      'rogue reports ABORTED': eventOf(head, 'ROGUE.receipt', { state: 'ABORTED' }),
      'rogue reports COMPENSATING': eventOf(head, 'ROGUE.receipt', { state: 'COMPENSATING' }),
    },
  } as const;
}

export type MachineEvents = ReturnType<typeof lookUp>;

const known = new WeakMap<CompiledDraft, MachineEvents>();

export function machineEventsOf(compiled: CompiledDraft): MachineEvents {
  return known.getOrInsertComputed(compiled, () => lookUp(compiled));
}
