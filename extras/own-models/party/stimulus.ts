/**
 * A *stimulus* is one thing that happens to a party, in the terms of its model: a start, a restart, a message, an event, a timer, or the end of a
 * promise. A test is a list of stimuli, and saved failures store them.
 */
import { dataText, eventText } from '../../../model/system/data.ts';
import type { PartyEvent } from '../../../model/system/model.ts';
import { comparedText } from './json-form.ts';

export interface ModelTimer {
  /** The timer's name in reports, such as `500 ms of leased`. */
  readonly name: string;
  readonly ms: number;
  readonly event: PartyEvent;
  /** True if the machine has given the timer no id, so that nothing can cancel it. */
  readonly isNameless: boolean;
}

export type Stimulus =
  /** A restart includes the crash before it. */
  | { readonly kind: 'start' | 'restart' }
  /** An `event` happens by itself. A `promise` is the end of a call that the machine has invoked. */
  | { readonly kind: 'message' | 'event' | 'promise'; readonly event: PartyEvent }
  | { readonly kind: 'timer'; readonly timer: ModelTimer };

/** A list of stimuli that begins with the start of this party. */
export interface PartyTest {
  readonly party: string;
  readonly stimuli: readonly Stimulus[];
}

export const hasCrash = ({ stimuli }: PartyTest): boolean => stimuli.some(({ kind }) => kind === 'restart');

export const timerKey = ({ name, ms, event, isNameless }: ModelTimer): string =>
  comparedText([isNameless ? '' : name, ms, event]);

/** Equal stimuli have equal keys. */
export function stimulusKey(stimulus: Stimulus): string {
  if (stimulus.kind === 'timer') return `timer ${timerKey(stimulus.timer)}`;
  return 'event' in stimulus ? `${stimulus.kind} ${dataText(stimulus.event)}` : stimulus.kind;
}

export const isRejection = ({ type }: PartyEvent): boolean => type.startsWith('xstate.error.');

/** Continues a sentence that begins with the party, or for a message with its sender. */
export function stimulusText(stimulus: Stimulus, party: string, promiseName: (actor: string) => string): string {
  switch (stimulus.kind) {
    case 'start':
      return 'starts';
    case 'restart':
      return 'is KILLED and restarts';
    case 'message':
      return `sends ${eventText(stimulus.event)} to ${party}`;
    case 'event':
      return `gets the event ${eventText(stimulus.event)}`;
    case 'timer':
      return `has its timer "${stimulus.timer.name}" fire`;
    case 'promise': {
      const { event } = stimulus;
      const success = 'output' in event ? `gives ${dataText(event.output)}` : 'is done';
      const ending = isRejection(event) ? `fails with ${dataText(event.error)}` : success;
      return `learns that its promise ${promiseName(String(event.actorId))} ${ending}`;
    }
  }
}
