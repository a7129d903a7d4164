/**
 * Compares a real program with its model, step by step. A `Comparison` takes the model's party through each stimulus that the program gets, and lists
 * how the program's response differs in state, messages, timers and promises. Tests call `requestFor` and then `take`. The check of a log calls
 * `stimulusOf` and then `take`.
 *
 * `Pending` pairs the program's timers or promises with the model's, and so translates between the program's ids and the model's objects.
 * `toJsonForm` and `fromJsonForm` convert Sets, Maps and bigints for the wire.
 */
import type { RoleDefinition } from '../../../model/system/definition.ts';
import type { PartyEvent } from '../../../model/system/model.ts';
import { type Difference, withShortenedCommonStart } from './difference.ts';
import { comparedText, fromJsonForm, toJsonForm } from './json-form.ts';
import { messageDifferences, messagesText } from './messages.ts';
import {
  type Disabled,
  type ExpectedReaction,
  ModelParty,
  type ModelPromise,
  type PartyMachine,
} from './model-party.ts';
import { Pending } from './pending.ts';
import { ReportedState } from './state.ts';
import { isRejection, type ModelTimer, type Stimulus, stimulusText } from './stimulus.ts';
import type { PartyIdentity, PartyRequest, Response } from './wire.ts';

/** What a comparison needs to know of the system. */
export interface RoleInSystem {
  readonly definition: RoleDefinition;
  readonly isFifo: boolean;
  /** The fields that the role's context is known to have in some state. */
  readonly fields: readonly string[];
}

export interface ComparedStep {
  readonly kind: Stimulus['kind'];
  /** The sender of a message, and for any other stimulus the party itself. */
  readonly subject: string;
  /** Continues a sentence that begins with the subject, as in "sends PAY to bank". */
  readonly happened: string;
  /** What the model does, in words. It is empty if the program has not responded. */
  readonly reaction: string;
  readonly differences: readonly Difference[];
  /** Why the model takes no transition here, if it takes none. */
  readonly disabled?: Disabled | undefined;
}

type StartOf<Kind extends 'timers' | 'invokes'> = NonNullable<NonNullable<Response[Kind]>['start']>[number];

const promiseText = (name: string, input: unknown): string =>
  `the promise "${name}"${input === undefined ? '' : ` with ${comparedText(input)}`}`;

export class Comparison {
  readonly state: ReportedState;
  private readonly machine: PartyMachine;
  private readonly party: ModelParty;
  private readonly isFifo: boolean;
  private readonly timers: Pending<ModelTimer, StartOf<'timers'>>;
  private readonly promises: Pending<ModelPromise, StartOf<'invokes'>>;

  constructor(machine: PartyMachine, { definition, isFifo, fields }: RoleInSystem) {
    this.machine = machine;
    this.party = new ModelParty(machine, definition);
    this.isFifo = isFifo;
    this.state = new ReportedState([...fields, ...(definition.optional ?? [])]);
    this.timers = new Pending({
      rule: 'PARTY-TIMERS',
      noun: 'timer',
      nameOf: ({ name }) => name,
      fits: (timer, { ms }) => timer.ms === Math.round(ms),
      itemText: ({ ms }) => `a timer of ${ms} ms`,
      startText: ({ ms }) => `a timer of ${ms} ms`,
    });
    this.promises = new Pending({
      rule: 'PARTY-PROMISES',
      noun: 'promise',
      nameOf: ({ actor }) => machine.nameOf(actor),
      fits: ({ actor, input }, start) =>
        machine.namesOf(actor).includes(start.name) &&
        (input === undefined || comparedText(input) === comparedText(fromJsonForm(start.input))),
      itemText: ({ actor, input }) => promiseText(machine.nameOf(actor), input),
      startText: ({ name, input }) => promiseText(name, fromJsonForm(input ?? undefined)),
    });
  }

  /** Returns the request that gives a stimulus to the program, or undefined if the stimulus ends a timer or promise that does not run in the model. */
  requestFor(stimulus: Stimulus): PartyRequest | undefined {
    switch (stimulus.kind) {
      case 'start':
      case 'restart':
        return { method: `party.${stimulus.kind}`, params: toJsonForm(this.machine.seat) as PartyIdentity };
      case 'message':
      case 'event':
        return { method: `party.${stimulus.kind}`, params: { event: toJsonForm(stimulus.event) } } as PartyRequest;
      case 'timer': {
        const id = this.timers.idOf(this.party.endedBy(stimulus));
        return id === undefined ? undefined : { method: 'party.timer', params: { id } };
      }
      case 'promise': {
        const id = this.promises.idOf(this.party.endedBy(stimulus));
        const { output, error } = stimulus.event;
        const params = { id, outcome: isRejection(stimulus.event) ? 'error' : 'done', output, error };
        return id === undefined ? undefined : ({ method: 'party.promise', params: toJsonForm(params) } as PartyRequest);
      }
    }
  }

  /** Returns the stimulus of a logged request, or undefined if the request names a timer or promise that does not run. */
  stimulusOf(request: PartyRequest): Stimulus | undefined {
    switch (request.method) {
      case 'party.start':
        return { kind: 'start' };
      case 'party.restart':
        return { kind: 'restart' };
      case 'party.message':
        return { kind: 'message', event: fromJsonForm(request.params.event) as PartyEvent };
      case 'party.event':
        return { kind: 'event', event: fromJsonForm(request.params.event) as PartyEvent };
      case 'party.timer': {
        const timer = this.timers.itemOf(request.params.id);
        return timer && { kind: 'timer', timer };
      }
      case 'party.promise': {
        const { id, outcome, output, error } = request.params;
        const actorId = this.promises.itemOf(id)?.actor;
        const result = outcome === 'done' ? { output: fromJsonForm(output) } : { error: fromJsonForm(error) };
        const event = { type: `xstate.${outcome}.actor.${actorId}`, actorId, ...result };
        return actorId === undefined ? undefined : { kind: 'promise', event };
      }
    }
  }

  /** Describes a step without a response. It does not advance the model. */
  unanswered(stimulus: Stimulus): ComparedStep {
    const { id } = this.machine.seat;
    return {
      kind: stimulus.kind,
      subject: stimulus.kind === 'message' ? String(stimulus.event.from) : id,
      happened: stimulusText(stimulus, id, this.machine.nameOf),
      reaction: '',
      differences: [],
      disabled: this.party.disabled(stimulus),
    };
  }

  /** Advances the model, and compares. `onExpected` receives the model's reaction. Throws `SystemRefused` if the machine throws. */
  take(stimulus: Stimulus, response: Response, onExpected?: (expected: ExpectedReaction) => void): ComparedStep {
    const { timers, promises } = this;
    const step = this.unanswered(stimulus);
    const ended = this.party.endedBy(stimulus);
    for (const pending of [timers, promises]) pending.end(ended);
    const expected = this.party.take(stimulus);
    onExpected?.(expected);
    if (stimulus.kind === 'restart' || expected.hasEnded) for (const pending of [timers, promises]) pending.clear();
    return { ...step, ...this.compared(expected, response) };
  }

  /** In a log, a timer may fire or a promise may end just after it was cancelled. The machine does nothing then. */
  takeCancelled(kind: 'timer' | 'promise', id: string, response: Response): ComparedStep {
    const happened = `hears from the ${kind} "${id}", which does not run`;
    return { kind, subject: this.machine.seat.id, happened, ...this.compared(this.party.unchanged(), response) };
  }

  private compared(expected: ExpectedReaction, response: Response): Pick<ComparedStep, 'reaction' | 'differences'> {
    const { timers, promises } = this;
    const differences = [
      ...this.state.compare(expected, response),
      ...messageDifferences(expected, response, this.machine.seat, this.isFifo),
      ...timers.compare(expected.timers, response.timers),
      ...promises.compare(expected.promises, response.invokes),
    ];
    return { reaction: this.reactionText(expected), differences: differences.map(withShortenedCommonStart) };
  }

  private reactionText({ sends, timers, promises, waits }: ExpectedReaction): string {
    const changes = ({ started, stopped }: ExpectedReaction['timers' | 'promises']): boolean =>
      started.length + stopped.length > 0;
    const parts = [
      ...(waits ? ['the message waits'] : this.state.changes),
      ...(sends.length > 0 ? [messagesText(sends, this.machine.seat.id)] : []),
      ...(changes(timers) ? [this.timers.changeText(timers)] : []),
      ...(changes(promises) ? [this.promises.changeText(promises)] : []),
    ];
    return parts.join('; ') || 'nothing changes';
  }
}
