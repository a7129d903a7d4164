/** The format of the file that keeps a party's failure for `finality replay`: the party and its events, in the terms of the model. */
import * as z from 'zod';
import { scheduleId } from '../../../../conformance/harness/search/saved.ts';
import { fromJsonForm, toJsonForm } from '../json-form.ts';
import type { PartyTest, Stimulus } from '../stimulus.ts';

export const FAILURE_KIND = 'party-failure';
const FORMAT = `composite-finality/${FAILURE_KIND}`;

const text = z.string().max(16_384);
const event = z.looseObject({ type: text });
const startSchema = z.strictObject({ kind: z.literal('start') });
const laterSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('restart') }),
  z.strictObject({ kind: z.enum(['message', 'event', 'promise']), event }),
  z.strictObject({
    kind: z.literal('timer'),
    timer: z.strictObject({ name: text, ms: z.number(), event, isNameless: z.boolean() }),
  }),
]);

export const savedFailureSchema = z.strictObject({
  format: z.literal(FORMAT),
  version: z.literal(1),
  target: text,
  /** Further options that the target needs, such as `--power-loss`. */
  options: text.optional(),
  system: text,
  as: text,
  party: text,
  events: z.tuple([startSchema], laterSchema),
});
export type SavedFailure = z.infer<typeof savedFailureSchema>;

export type Origin = Pick<SavedFailure, 'target' | 'options' | 'system' | 'as'>;

export function savedFailure(origin: Origin, { party, stimuli }: PartyTest): { id: string; schedule: SavedFailure } {
  const events = toJsonForm(stimuli, true) as SavedFailure['events'];
  return {
    id: scheduleId('party', { party, events }),
    schedule: { format: FORMAT, version: 1, ...origin, party, events },
  };
}

export const testIn = ({ party, events }: SavedFailure): PartyTest => ({
  party,
  stimuli: fromJsonForm(events) as readonly Stimulus[],
});
