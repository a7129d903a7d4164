/**
 * The fields of a draft file that only the generic engine can run: added roles, their network and faults, and added
 * properties. They have the same form as in `defineSystem`. This file has their types, and the schema by which
 * `draft-definition.ts` checks them.
 */
import type { AnyStateMachine } from 'xstate';
import * as z from 'zod';
import { type InputProblem, pointerOf } from '../input.ts';
import type { PartyState, SystemProperty, SystemState } from '../system/definition.ts';
import { propertiesSchema, rolesSchema, strictFields } from '../system/definition-schema.ts';
import type { DraftNetwork, DraftRole } from './generic-part.ts';
import type { MachineKind } from './machines.ts';

export type RoleMachines = Readonly<Record<string, AnyStateMachine>>;

/** The parties as a property sees them: the composite's own, and those of the file's roles. */
export type DraftState<Roles extends RoleMachines = Record<never, never>> = SystemState<Roles> & {
  readonly [Kind in MachineKind]: readonly PartyState<AnyStateMachine>[];
};

export interface GenericDefinition<Roles extends RoleMachines = Record<never, never>> {
  /** Further roles. One with the name `logClient` takes the place of the log. */
  readonly roles?: { readonly [Role in keyof Roles]: DraftRole<Roles[Role], NoInfer<DraftState<Roles>>> };
  /**
   * What the network does to messages that name their receiver. By default they may be lost, repeated and reordered.
   */
  readonly network?: DraftNetwork;
  /** How often the parties of the file's roles may crash, or stop permanently. */
  readonly faults?: {
    readonly crash?: { readonly [Role in keyof NoInfer<Roles>]?: number };
    readonly stop?: { readonly [Role in keyof NoInfer<Roles>]?: number };
  };
  /** The Sets, Maps and keys of the file's roles keep the order in which they were filled. */
  readonly ordered?: true;
  /** A condition that bounds the search: states in which it is false are left out. */
  readonly within?: (state: NoInfer<DraftState<Roles>>) => boolean;
  /** Further properties, which are checked together with the built-in ones. */
  readonly properties?: Readonly<Record<string, SystemProperty<NoInfer<DraftState<Roles>>>>>;
}

// This says for each role how often a fault may happen in one run.
const timesByRole = z.record(z.string(), z.int().min(0).max(100)).optional();

// `strictFields` is like `z.strictObject`, but suggests the nearest known name for an unknown field.
const schema = z.looseObject({
  // The field `ends` of a role lists the states in which a party may stay for ever without being in a deadlock.
  roles: rolesSchema
    .refine(
      (roles) => Object.values(roles).every(({ ends }) => ends === undefined),
      'only a system is checked for deadlocks, so a role of a draft has no `ends`',
    )
    .optional(),
  network: strictFields({
    // With `fifo`, the messages from one party to another keep their order.
    order: z.enum(['none', 'fifo']).optional(),
    loses: z.boolean().optional(),
    repeats: z.boolean().optional(),
    // `repeats` duplicates only the newest message of a FIFO link, and `redelivers` also older ones.
    redelivers: z.boolean().optional(),
    // A sender blocks while so many messages are in flight, which keeps a search finite.
    capacity: z.int().min(1).max(64).optional(),
    // Messages to and from these roles arrive at once, like calls.
    calls: z.array(z.string()).optional(),
  }).optional(),
  faults: strictFields({ crash: timesByRole, stop: timesByRole }).optional(),
  ordered: z.literal(true).optional(),
  within: z.custom((value) => typeof value === 'function', 'this must be a function').optional(),
  properties: propertiesSchema.optional(),
});

export const GENERIC_FIELDS = Object.keys(schema.shape);

const REMEDIES: Readonly<Record<string, string>> = {
  roles: 'write roles: { acceptor: { machine, count: 3 } }',
  properties: 'write properties: { name: always(({ child }) => …) }',
  faults: "name roles of this file here; --allow and --faults choose the composite's own faults",
};

export function genericFieldProblems(definition: object): readonly InputProblem[] {
  return (schema.safeParse(definition).error?.issues ?? []).map((issue) => ({
    pointer: pointerOf(issue.path),
    reason: (issue.code === 'invalid_key' ? issue.issues[0]?.message : undefined) ?? issue.message,
    remedy: REMEDIES[String(issue.path[0])] ?? 'see docs/guides/authors.md',
  }));
}
