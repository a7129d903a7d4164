/**
 * The zod schema of what `defineProtocol` takes, which must agree with the types in `definition.ts`. Charts are checked only loosely here: what they
 * may use is checked when they are compiled to tables.
 */

import * as z from 'zod';
import { unreachableSchema } from '../../../../model/machine/unreachable.ts';
import { PARTS } from './parts.ts';

const name = z.string().min(1).max(128);
const chart = z.looseObject({ initial: name, states: z.record(name, z.looseObject({})) });
const ofParticipants = z.union([
  z.strictObject({ of: z.enum(['every', 'some', 'no']), tag: name }),
  z.strictObject({ of: z.literal('at least'), least: z.int().min(1).max(8), tag: name }),
]);
const condition = z.union([z.strictObject({ of: z.literal('coordinator'), tag: name }), ofParticipants]);
const internalEvent = z.strictObject({
  name,
  to: z.enum(PARTS),
  event: name,
  when: z.union([ofParticipants, z.array(ofParticipants).min(1).max(4)]).optional(),
  readsOthers: z.literal(true).optional(),
  after: z.int().min(1).max(1_000_000).optional(),
});
/** A custom name must differ from the default names of the parties. */
const party = name.refine(
  (each) => !/^(?:coordinator|participant \d+)$/.test(each),
  'this name is that of a party without one',
);
const names = z
  .strictObject({ coordinator: party.optional(), participants: z.array(party).max(8).optional() })
  .refine(
    ({ coordinator, participants = [] }) => new Set([coordinator, ...participants]).size > participants.length,
    'two parties have the same name',
  );

export const definitionSchema = z.strictObject({
  name: name.regex(/^[\w.-]+$/, 'a name has letters, digits, ".", "_" and "-"'),
  participants: z.int().min(1).max(8),
  names: names.optional(),
  coordinator: chart,
  memory: chart,
  participant: chart,
  events: z.array(internalEvent).min(1).max(64),
  faults: z.array(internalEvent).max(64).optional(),
  losesMessages: z.literal(true).optional(),
  timers: z.record(name, z.int().min(1).max(1_000_000)).optional(),
  unreachable: unreachableSchema.optional(),
  properties: z
    .array(
      z
        .strictObject({
          id: z.string().regex(/^[A-Za-z][\w-]{0,31}$/, 'an id has up to 32 letters, digits, "_" and "-"'),
          rule: z.string().min(1).max(512),
          never: z.array(condition).min(1).max(8).optional(),
          finally: z.array(condition).min(1).max(8).optional(),
        })
        .refine((each) => (each.never === undefined) !== (each.finally === undefined), 'say either never or finally'),
    )
    .min(1)
    .max(128),
});
