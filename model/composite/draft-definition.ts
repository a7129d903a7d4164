/**
 * Defines what a draft file exports (`defineDraft`), checks that export (`readDefinition`), and makes a `Draft` of it
 * (`draftOf`). A file names the draft that it extends, and says what it changes and claims. A JSON file holds
 * `extends`, `switches` and `claims`. A TypeScript file can also change rules and machines.
 *
 * The comments on the fields of `DraftDefinition` are published in docs/guides/authors.md.
 */

import type { AnyStateMachine } from 'xstate';
import * as z from 'zod';
import type { GateDraftDefinition, SagaDraftDefinition } from '../family/definition.ts';
import { withoutVersion } from '../format-version.ts';
import {
  type Complaint,
  type InputProblem,
  isObject,
  type Parsed,
  parsed,
  pointerOf,
  problemsOfEachField,
  refused,
} from '../input.ts';
import type { EditableMachine, StateNames } from '../machine/redraw.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { refusingSurplusArguments } from '../machine/surplus.ts';
import { type UnreachableEventsByMachine, unreachableEntryComplaint } from '../machine/unreachable.ts';
import { nearestNameAdvice } from '../nearest-name.ts';
import { WARNING_FIELDS, type WarningFields, warningFieldProblems } from '../warning-fields.ts';
import { CLAIM_NAMES, type ClaimName, isClaimName } from './claims.ts';
import type { Fold } from './coordinator.ts';
import { type Draft, type DraftFileChanges, type Duration, parseDraft } from './draft.ts';
import {
  GENERIC_FIELDS,
  type GenericDefinition,
  genericFieldProblems,
  type RoleMachines,
} from './generic-definition.ts';
import { type ChartName, EDITABLE_CHART_NAMES, type EditedTables, type MachineKind } from './machines.ts';
import { isRuleName, RULE_NAMES, type Rules, switchFor, valuesOfRule } from './rules.ts';
import type { STATE_NAMES } from './state-names.ts';
import { SWITCH_NAMES, type Switches } from './switches.ts';

/**
 * A function of a draft file that edits a machine. It gets the built-in machine under the draft's rules, and returns
 * the edited one.
 */
export type MachineChange<Names extends StateNames = Record<never, never>> = (
  given: EditableMachine<Names>,
  rules: Rules,
) => AnyStateMachine | RoleMachine;

type StatesOf<Name extends ChartName> = (typeof STATE_NAMES)[Name extends MachineKind ? Name : 'child'];

/** A condition on the legs of the children that must prepare: so many of them carry one of the tags. */
export interface FoldDefinition {
  readonly legs: 'all' | 'some' | number;
  readonly tags: readonly string[];
}

export interface DraftDefinition<Roles extends RoleMachines = Record<never, never>>
  extends GenericDefinition<Roles>,
    WarningFields {
  /** The version of the format of draft files. The default is 1. */
  readonly version?: 1;
  /** The draft that this one changes: `reference`, `published`, or a longer name such as `reference+profile=mitigation_nocdl`. */
  readonly extends: string;
  /** Readings of ambiguous passages of the source. `finality list switches` shows all of them. */
  readonly switches?: Partial<Switches>;
  /** What the draft promises, in place of the claims of its profile. */
  readonly claims?: readonly ClaimName[];
  /** Ready-made alternatives for single decisions of the machines. `finality list rules` shows all of them. */
  readonly rules?: Partial<Rules>;
  /** Changes to the machines `head`, `leg`, `child`, `log` and `operator`. `firstChild` and `lastChild` change one child only. */
  readonly machines?: { readonly [Name in ChartName]?: MachineChange<StatesOf<Name>> };
  /** The lengths of the timers that your changes add. The default is half a TTL. Only runs with a clock depend on them. */
  readonly timers?: Readonly<Record<string, Duration>>;
  /** Conditions on all legs, by their names. While the fold `x` holds, the head gets the event `FOLD.x`. */
  readonly folds?: Readonly<Record<string, FoldDefinition>>;
  /** The events whose handlers are never triggered on purpose, by machine, as in `{ child: ['TIMER.retry'] }`. */
  readonly unreachable?: UnreachableEventsByMachine;
}

/** The draft that a file extends decides what else it may say. */
type Extending<Base extends string> = Base extends `gate-${string}`
  ? GateDraftDefinition
  : Base extends `saga-${string}`
    ? SagaDraftDefinition
    : DraftDefinition;

/** Defines a draft that adds roles of its own to the protocol. Export the result as the default of the draft's file. */
export function defineDraft<Roles extends RoleMachines>(
  definition: DraftDefinition<Roles> & { readonly roles: object },
): DraftDefinition<Roles>;
/**
 * Defines a draft: a set of changes to the rules or the machines of another draft. Export the result as the default of a file, and
 * give that file to `finality compare`.
 *
 * @example
 * export default defineDraft({
 *   extends: 'reference',
 *   machines: {
 *     child: ({ redraw }) =>
 *       redraw(({ PREPARED }) => {
 *         PREPARED.states.HOLD.entry.push(outputs.start('escalation'));
 *         PREPARED.states.HOLD.on['TIMER.escalation'] = '#child.RELEASE_DUE';
 *       }),
 *   },
 * });
 */
export function defineDraft<Base extends string = string>(
  definition: { readonly extends: Base } & Extending<Base>,
): Extending<Base>;
export function defineDraft(...given: [definition: object]): object {
  // This returns the definition unchanged. `refusingSurplusArguments` only throws if there is a second argument.
  return refusingSurplusArguments('defineDraft', (definition: object) => definition)(...given);
}

/** The fields of a draft in JSON, and those of a draft in TypeScript. */
const JSON_FIELDS = ['extends', 'switches', 'claims', ...WARNING_FIELDS] as const;
const FIELDS = [...JSON_FIELDS, 'rules', 'machines', 'timers', 'folds', 'unreachable', ...GENERIC_FIELDS] as const;

/**
 * Checks every field of what a file exports. `onlySwitches` says that the file is JSON, which cannot hold rules or
 * machines. `problemsOfEachField` calls its function for each field of an object, and adds a pointer to each complaint (a reason
 * and a remedy).
 */
export function readDefinition(file: unknown, onlySwitches = false): Parsed<DraftDefinition> {
  const content = withoutVersion(file, 'draft');
  if (!content.ok) return content;
  const { value } = content;
  if (!isObject(value)) {
    const where = onlySwitches
      ? 'hold one object, { "extends": "reference" }'
      : 'write `export default defineDraft({ … })`';
    return refused('', onlySwitches ? 'a draft is an object' : 'the file exports no draft as its default', where);
  }
  const problems = [
    ...problemsOfEachField(value, [], (name) => fieldComplaint(name, onlySwitches)),
    ...(typeof value.extends === 'string' ? [] : [NO_BASE]),
    ...claimProblems(value.claims),
    ...warningFieldProblems(value),
    ...problemsOfEachField(value.switches, ['switches'], (name) => unknownName(name, 'switches', SWITCH_NAMES)),
    ...problemsOfEachField(value.rules, ['rules'], (name, reading) => ruleComplaint(name, String(reading))),
    ...problemsOfEachField(value.machines, ['machines'], machineComplaint),
    ...problemsOfEachField(value.unreachable, ['unreachable'], unreachableEntryComplaint),
    ...MAP_FIELDS.flatMap(({ field, each, most, remedy }) => {
      const complaintOf = (_: string, given: unknown, index: number) =>
        each.safeParse(given).success && index < most
          ? undefined
          : { reason: `${JSON.stringify(given)} is not possible here`, remedy };
      return problemsOfEachField(value[field], [field], complaintOf, remedy);
    }),
    // The fields for the generic engine, such as `roles` and `properties`, have a schema of their own.
    ...genericFieldProblems(value),
  ];
  return problems.length > 0 ? { ok: false, problems } : parsed(value as unknown as DraftDefinition);
}

const NO_BASE: InputProblem = {
  pointer: '/extends',
  reason: 'it says no draft to start from',
  remedy: 'write "reference" or "published"',
};

function fieldComplaint(name: string, onlySwitches: boolean): Complaint {
  const fields: readonly string[] = onlySwitches ? JSON_FIELDS : FIELDS;
  if (fields.includes(name)) return undefined;
  return onlySwitches
    ? {
        reason: 'a draft in JSON has switches and claims only',
        remedy: 'write a TypeScript file: `finality draft init my-draft.ts`',
      }
    : {
        reason: 'a draft has no such field',
        remedy: `${nearestNameAdvice(name, fields)}; a draft has ${fields.join(', ')}`,
      };
}

const unknownName = (name: string, of: string, known: readonly string[], more = ''): Complaint =>
  known.includes(name)
    ? undefined
    : { reason: `"${name}" is none of the ${of}`, remedy: `${nearestNameAdvice(name, known)}${more}` };

/**
 * A value that a switch can select must be written as that switch, since the properties read switches and not rules.
 */
function ruleComplaint(name: string, reading: string): Complaint {
  if (!isRuleName(name)) return unknownName(name, 'rules', RULE_NAMES);
  const values = valuesOfRule(name);
  if (!values.includes(reading))
    return { reason: `"${reading}" is no value of ${name}`, remedy: `use one of ${values.join(', ')}` };
  const read = switchFor(name, reading);
  if (read === undefined) return undefined;
  return {
    reason: 'this rule is the reading of a switch, which the judges look at too',
    remedy: `write it under switches: ${read}: '${reading}'`,
  };
}

function machineComplaint(name: string, change: unknown): Complaint {
  const unknown = unknownName(name, 'machines', EDITABLE_CHART_NAMES, '; a new party goes under `roles`');
  if (unknown !== undefined || typeof change === 'function') return unknown;
  return {
    reason: `there is no machine for the role "${name}"`,
    remedy: 'write a function from the given machine to yours, or leave the role out to keep the given one',
  };
}

function claimProblems(claims: unknown): readonly InputProblem[] {
  if (claims === undefined) return [];
  const remedy = `write a list of ${CLAIM_NAMES.join(', ')}`;
  if (!Array.isArray(claims)) return [{ pointer: '/claims', reason: 'the claims are no list', remedy }];
  return claims.flatMap((claim: unknown, index): readonly InputProblem[] =>
    isClaimName(claim)
      ? []
      : [
          {
            pointer: pointerOf(['claims', index]),
            reason: `${JSON.stringify(claim)} is no claim`,
            remedy: `${nearestNameAdvice(String(claim), CLAIM_NAMES)}; ${remedy}`,
          },
        ],
  );
}

const MAX_FOLDS = 8;
/** The fields that map names to values: the schema of `each` value, and how many entries there may be at `most`. */
const MAP_FIELDS = [
  {
    field: 'timers',
    most: Number.POSITIVE_INFINITY,
    each: z.union([z.int().min(1).max(1e9), z.strictObject({ ttls: z.number().positive().max(100) })]),
    remedy: 'write a number of milliseconds, or { ttls: 2 } for twice the TTL',
  },
  {
    field: 'folds',
    most: MAX_FOLDS,
    each: z.strictObject({
      legs: z.union([z.enum(['all', 'some']), z.int().min(1)]),
      tags: z.array(z.string()).min(1),
    }),
    remedy: `write { legs: 'all', tags: ['acknowledged'] }, with 'all', 'some' or a least number; at most ${MAX_FOLDS} folds`,
  },
] as const;

/** The folds that a file adds. They count only the legs of the required children that can prepare. */
export function foldsOfDefinition({ folds = {} }: Pick<DraftDefinition, 'folds'>): readonly Fold[] {
  return Object.entries(folds).map(([name, { legs, tags }]) => ({
    event: { type: `FOLD.${name}` },
    over: 'preparing',
    tags,
    quantifier:
      legs === 'all'
        ? { kind: 'all', except: 0 }
        : legs === 'some'
          ? { kind: 'some' }
          : { kind: 'at_least', count: legs },
  }));
}

/**
 * What is known only after the file's machines have been built and checked, such as the timers that they start.
 * `DraftFileChanges` in `draft.ts` describes each field, and `draftOf` only passes them on.
 */
export type CompiledFileChanges = Pick<
  DraftFileChanges,
  'timers' | 'folds' | 'starts' | 'digest' | 'isOpen' | 'unreachable' | 'unchecked'
>;

/**
 * Returns the draft that a definition describes. If the definition only sets switches, the draft gets the usual name
 * for those switches. Otherwise its name is `file`, and its field `written` holds the file's changes. `machines` has
 * the tables of the edited machines. `more` holds the parts of the name after the file, such as
 * `['profile=mitigation_cdl']`.
 */
export function draftOf(
  {
    extends: base,
    switches = {},
    rules = {},
    claims,
  }: Pick<DraftDefinition, 'extends' | 'switches' | 'rules' | 'claims'>,
  machines: EditedTables,
  file: string,
  more: readonly string[] = [],
  added: CompiledFileChanges = {},
): Parsed<Draft> {
  const switchSettings = Object.entries(switches).map(([name, value]) => `${name}=${value}`);
  const draft = parseDraft([base, ...switchSettings, ...more].join('+'));
  if (!draft.ok) return draft;
  const changedRules = Object.entries(rules).filter(
    ([name, value]) => draft.value.rules[name as keyof Rules] !== value,
  );
  if (changedRules.length === 0 && Object.keys({ ...machines, ...added }).length === 0 && claims === undefined)
    return draft;
  return parsed({
    ...draft.value,
    name: [file, ...more].join('+'),
    rules: { ...draft.value.rules, ...rules },
    written: {
      from: draft.value.name,
      rules: changedRules.map(([name]) => name as keyof Rules),
      machines,
      /**
       * The claims are stored without duplicates and in a fixed order, so that drafts with the same claims are equal.
       */
      ...(claims === undefined ? {} : { claims: CLAIM_NAMES.filter((name) => claims.includes(name)) }),
      ...added,
    },
  });
}
