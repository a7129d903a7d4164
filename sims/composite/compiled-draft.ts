/**
 * This class compiles a draft for the engines, so that a step needs only integers. It has a transition table for each of the five state
 * machines, translates the outputs of their transitions into operations, gives observations their ids, and owns the compiled monitors.
 */

import type { EventObject } from 'xstate';
import { machineWithMessageObservations } from '../../model/composite/added-messages.ts';
import { type Draft, timersOf } from '../../model/composite/draft.ts';
import { type MachineKind, machineOf } from '../../model/composite/machines.ts';
import { ROLE_OF } from '../../model/composite/output-checks.ts';
import { childEventOf, legEventOfMessage } from '../../model/composite/received-events.ts';
import { hasPlaceholderSender } from '../../model/composite/unnamed-senders.ts';
import { MachineRefused, MachineTable } from '../../model/machine/table.ts';
import {
  type CompositeTimerName,
  type PresentedHandleKind,
  type Role,
  VERIFICATION_BY_PRESENTED_HANDLE,
  VERIFICATIONS,
  type Verification,
} from '../../model/names.ts';
import type { ObservationBody } from '../../model/observation.ts';
import { type CompositeMessage, LOG_REPLIES, type Output } from '../../model/outputs.ts';
import type { AbstractObservation } from '../../properties/compiled/abstract-observation.ts';
import { CompiledMonitor } from '../../properties/compiled/compiled-monitor.ts';
import { JointMonitor } from '../../properties/compiled/joint-monitor.ts';
import { monitorSettingsFor, type Property } from '../../properties/property.ts';
import { ObservationIds } from '../run/observations/observation-ids.ts';
import { accessIndex, CAS_ABORT, CAS_COMMIT } from './log-accesses.ts';
import { type MachineOperation, MachineProgram } from './machine-program.ts';

/**
 * Any other message is sent as the number of its receiver's event. A prepare becomes an event only at its delivery, when the handle is
 * verified, so it travels as this number.
 */
export const PREPARE_MESSAGE = -1;
/** This stands for a prepare that is sent again. */
export const PREPARE_RETRY = -2;

/** The machines that exchange messages also make observations of those that a draft file adds. */
const fixedTableOf = (draft: Draft, kind: MachineKind): MachineTable =>
  new MachineTable(
    kind === 'head' || kind === 'log' ? machineOf(draft, kind) : machineWithMessageObservations(draft, kind),
  );

export class CompiledDraft {
  readonly draft: Draft;
  readonly timers: readonly CompositeTimerName[];
  readonly head: MachineTable;
  readonly leg: MachineTable;
  readonly child: MachineTable;
  readonly log: MachineTable;
  readonly operator: MachineTable;
  readonly monitors: readonly CompiledMonitor[];
  /** This joint monitor steps all `monitors` at once. */
  readonly jointMonitor: JointMonitor;

  private readonly observationIds = new ObservationIds();
  /** These are the abstract observations that were met so far, and a hash of each, both at the index of the observation's id. */
  readonly abstractObservations = this.observationIds.all;
  readonly observationHashes = this.observationIds.hashes;

  /** These four lists cache the ids of an observation's variants, by the id of the plain observation. */
  private readonly idsBySecond: (number | undefined)[] = [];
  private readonly idsAboutOptional: (number | undefined)[] = [];
  private readonly idsAboutUnprepared: (number | undefined)[] = [];
  private readonly foreignIds: (number | undefined)[] = [];

  readonly programs: Readonly<Record<MachineKind, MachineProgram>>;

  /** These are the messages that name their receivers (`sendTo` and `reply`). */
  readonly addressed: (Output & { readonly type: 'send' })[] = [];

  constructor(draft: Draft, properties: readonly Property[], tableOf = fixedTableOf) {
    this.draft = draft;
    this.timers = timersOf(draft);
    this.head = tableOf(draft, 'head');
    this.leg = tableOf(draft, 'leg');
    this.child = tableOf(draft, 'child');
    this.log = tableOf(draft, 'log');
    this.operator = tableOf(draft, 'operator');
    const program = (kind: MachineKind) => new MachineProgram(this[kind], (row) => this.operationsOf(kind, row));
    this.programs = {
      head: program('head'),
      leg: program('leg'),
      child: program('child'),
      log: program('log'),
      operator: program('operator'),
    };
    const monitorSettings = monitorSettingsFor(draft.switches);
    this.monitors = properties.map((property) => new CompiledMonitor(property, monitorSettings));
    this.jointMonitor = new JointMonitor(this.monitors);
  }

  /** Returns the id of a plain observation, which is about a required child or about the whole composite. */
  observationId(role: Role, body: ObservationBody, aboutChild: boolean): number {
    return this.intern({ role, body, about: aboutChild ? 'required' : 'composite' });
  }

  /** Returns the id of the same observation by the second coordinator. */
  idBySecondCoordinator(id: number, party: string): number {
    return this.variant(this.idsBySecond, id, (source) => ({ ...source, party }));
  }

  /** Returns the id of the same observation about an optional child. */
  idAboutOptionalChild(id: number): number {
    return this.variant(this.idsAboutOptional, id, (source) => ({ ...source, about: 'optional' }));
  }

  /** Returns the id of the same observation about a child that cannot prepare. */
  idAboutPostOnlyChild(id: number): number {
    return this.variant(this.idsAboutUnprepared, id, (source) => ({ ...source, about: 'unprepared' }));
  }

  /** Two composites may wrongly share one register of the log. This returns the id of a write as the other composite observes it. */
  idAsForeignWrite(id: number): number {
    return this.variant(this.foreignIds, id, (source) => ({
      ...source,
      body: { ...source.body, foreign: true } as ObservationBody,
    }));
  }

  private variant(
    known: (number | undefined)[],
    id: number,
    change: (source: AbstractObservation) => AbstractObservation,
  ): number {
    const found = known[id];
    if (found !== undefined) return found;
    const made = this.intern(change(this.abstractObservations[id] as AbstractObservation));
    known[id] = made;
    return made;
  }

  intern(abstractObservation: AbstractObservation): number {
    return this.observationIds.number(abstractObservation);
  }

  /** Translates the outputs of a transition that the machine's table has already computed. */
  operationsOf(kind: MachineKind, row: number): readonly MachineOperation[] {
    const outputs = this[kind].outputs[row];
    if (outputs === undefined) throw new RangeError(`row ${row} of ${kind} is not filled`);
    return outputs.map((output) => this.operation(kind, output));
  }

  /**
   * A machine can `call` the log, `arm` a timer, and `tell` its legs an order. The log can `answer`, or write `later`
   * if it is faulty.
   */
  private operation(kind: MachineKind, output: Output): MachineOperation {
    switch (output.type) {
      case 'send':
        if (output.to !== undefined) return { type: 'send to', argument: this.addressed.push(output) - 1 };
        return { type: 'send', argument: this.eventAtReceiver(kind, output.message) };
      case 'call':
        return { type: 'call', argument: accessIndex(output.access) };
      case 'arm':
        return { type: output.mode === 'resume' ? 'resume' : 'start', argument: this.timer(output.timer) };
      case 'disarm':
        return { type: 'disarm', argument: this.timer(output.timer) };
      case 'tell':
        return { type: 'tell', argument: this.leg.event({ type: output.order }) };
      case 'answer':
        return { type: 'answer', argument: LOG_REPLIES.indexOf(output.reply) };
      case 'later':
        return { type: 'later', argument: output.write === 'COMMIT' ? CAS_COMMIT : CAS_ABORT };
      case 'observe': {
        const about = kind === 'child' || kind === 'leg' || kind === 'operator';
        return { type: 'observe', argument: this.observationId(ROLE_OF[kind], output.observation, about) };
      }
    }
  }

  private eventAtReceiver(sender: MachineKind, message: CompositeMessage): number {
    if (sender === 'child') return this.leg.event(legEventOfMessage(message));
    if (message.type !== 'PREPARE') return this.child.event(childEventOf(message));
    return message.retry === true ? PREPARE_RETRY : PREPARE_MESSAGE;
  }

  private timer(name: CompositeTimerName): number {
    const number = this.timers.indexOf(name);
    if (number < 0) throw new MachineRefused(`the draft has no timer "${name}"`);
    return number;
  }

  /** `act` is what the provider does, and `presented` says which handle the sender has shown, which is `bound` for the right one. */
  prepareEvent(
    verification: Verification,
    act: 'accepted' | 'refused' | 'at_once',
    presented: PresentedHandleKind,
  ): number {
    return this.child.event({ type: 'PREPARE', verification, act, presented } as EventObject);
  }

  /**
   * Returns the child's events for a prepare. `verdicts` has one for each result of verifying the right handle, and `presented` one for each
   * wrong handle or effect. The provider may also have `refused`, or have posted `atOnce`, and a prepare may come `again`.
   */
  prepareEvents(): {
    readonly verdicts: Readonly<Record<Verification, number>>;
    readonly refused: number;
    readonly atOnce: number;
    readonly again: number;
    readonly presented: Readonly<Record<PresentedHandleKind, number>>;
  } {
    const verdicts = VERIFICATIONS.map((each) => [each, this.prepareEvent(each, 'accepted', 'bound')] as const);
    const presented = Object.entries(VERIFICATION_BY_PRESENTED_HANDLE).map(
      ([name, verdict]) => [name, this.prepareEvent(verdict, 'accepted', name as PresentedHandleKind)] as const,
    );
    return {
      verdicts: Object.fromEntries(verdicts) as Readonly<Record<Verification, number>>,
      refused: this.prepareEvent('ok', 'refused', 'bound'),
      atOnce: this.prepareEvent('ok', 'at_once', 'bound'),
      again: this.child.event({
        type: 'PREPARE',
        verification: 'ok',
        act: 'accepted',
        presented: 'bound',
        retry: true,
      } as EventObject),
      presented: Object.fromEntries(presented) as Readonly<Record<PresentedHandleKind, number>>,
    };
  }
}

/** Returns the observation that a child has received a prepare or a decision as this event. Other messages are not observed. */
export function observationOfReceivedEvent(event: EventObject): ObservationBody | undefined {
  const { type, value, verification, presented } = event as EventObject & {
    readonly value?: string;
    readonly verification?: Verification;
    readonly presented?: PresentedHandleKind;
  };
  // A message that a draft file sends to a named receiver (`sendTo`) has a placeholder as its sender. It is not the coordinator's decision or
  // prepare, even if it has that type.
  if (hasPlaceholderSender(event)) return undefined;
  if (type === 'DECISION' && (value === 'COMMIT' || value === 'ABORT')) return { type: 'decision.received', value };
  if (type !== 'PREPARE' || verification === undefined || presented === undefined) return undefined;
  // The `truth` is what a correct verification gives, whatever the child makes of the prepare.
  return { type: 'prepare.received', truth: verification, ...(presented === 'bound' ? {} : { presented }) };
}
