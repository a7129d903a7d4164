/**
 * The default export of a draft file for the delegation gate or for sagas: its type, the check of its fields, and the
 * draft that it describes.
 */

import type { AnyStateMachine } from 'xstate';
import type { DelegationRules, DelegationSwitches } from '../delegation/rules.ts';
import type { GATE_STATE_NAMES } from '../delegation/state-names.ts';
import { withoutVersion } from '../format-version.ts';
import { type Complaint, type Parsed, parsed, problemsOfEachField } from '../input.ts';
import type { EditableMachine, StateNames } from '../machine/redraw.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { type UnreachableEventsByMachine, unreachableEntryComplaint } from '../machine/unreachable.ts';
import { nearestNameAdvice } from '../nearest-name.ts';
import type { RuleTable } from '../rule.ts';
import type { SagaRules, SagaSwitches } from '../saga/rules.ts';
import type { SAGA_STATE_NAMES } from '../saga/state-names.ts';
import { WARNING_FIELDS, type WarningFields, warningFieldProblems } from '../warning-fields.ts';
import type { EditedTablesForAct, Family, FamilyDraft } from './family.ts';

interface DefinitionOf<Base extends string, Switches, Rules, States extends StateNames> extends WarningFields {
  /** The version of the format of draft files. The default is 1. */
  readonly version?: 1;
  readonly extends: Base;
  /** Readings of ambiguities; `finality list switches` shows all of them. */
  readonly switches?: Partial<Switches>;
  readonly rules?: Partial<Rules>;
  /**
   * The durations of timers in ms. The simulator gives an added timer that is missing here a random one at each start.
   */
  readonly timers?: Readonly<Record<string, number>>;
  /** The events whose handlers are never triggered on purpose, by machine. */
  readonly unreachable?: UnreachableEventsByMachine;
  readonly machines?: {
    readonly [Name in keyof States]?: (
      given: EditableMachine<States[Name]>,
      rules: Rules,
    ) => AnyStateMachine | RoleMachine;
  };
}

export type GateDraftDefinition = DefinitionOf<
  `gate-${string}`,
  DelegationSwitches,
  DelegationRules,
  typeof GATE_STATE_NAMES
>;

/**
 * The rule and the states for a saga's holds (reservations that may expire) were added after a release. A program that was written for that release may call a
 * draft's function with rules and states that lack them, so these types must not demand them.
 */
type SagaRulesOfDraft = Omit<SagaRules, 'holdsAtSuccess'> & Partial<Pick<SagaRules, 'holdsAtSuccess'>>;
type SagaStates = typeof SAGA_STATE_NAMES;
type SagaStatesOfDraft = Pick<SagaStates, 'provider' | 'owner'> & {
  readonly orchestrator: Omit<SagaStates['orchestrator'], 'open'> & {
    readonly open: Omit<SagaStates['orchestrator']['open'], 'querying_holds'>;
  };
  readonly journal: Omit<SagaStates['journal'], 'hold'>;
};
export type SagaDraftDefinition = DefinitionOf<`saga-${string}`, SagaSwitches, SagaRulesOfDraft, SagaStatesOfDraft>;

type Values = Readonly<Record<string, string>>;
export type FamilyDefinition = DefinitionOf<string, Values, Values, Readonly<Record<string, Record<never, never>>>>;

/** A definition as plain data, which can be sent to another thread. Only the names of the edited machines are left. */
export interface FamilyData extends Omit<FamilyDefinition, 'machines'> {
  readonly machines: readonly string[];
  /** The author's mistakes that keep a handler from being checked, such as waiting for a timer that never runs. */
  readonly unchecked?: readonly string[];
}

/** In ms. A simulated run ends once nothing has happened for 30 s, so a much longer timer would never fire in it. */
const LONGEST_TIMER = 10_000;

const FIELDS_OF_DOCUMENT = ['extends', 'switches', ...WARNING_FIELDS];
const FIELDS = [...FIELDS_OF_DOCUMENT, 'rules', 'timers', 'machines', 'unreachable'];

const unknownName = (name: string, what: string, known: readonly string[]): Complaint =>
  known.includes(name)
    ? undefined
    : {
        reason: `"${name}" is no ${what}; ${nearestNameAdvice(name, known)}`,
        remedy: `use one of ${known.join(', ')}`,
      };

/** Checks the fields of a definition. `onlySwitches` is for a JSON or YAML document, which cannot hold code. */
export function readFamilyDefinition(family: Family, file: unknown, onlySwitches = false): Parsed<FamilyDefinition> {
  const content = withoutVersion(file, 'draft');
  if (!content.ok) return content;
  const { rules, parties, of } = family;
  const value = Object(content.value) as Readonly<Record<string, unknown>>;
  const fields = onlySwitches ? FIELDS_OF_DOCUMENT : FIELDS;
  const problems = [
    ...problemsOfEachField(value, [], (name) => unknownName(name, `field of this draft of ${of}`, fields)),
    ...warningFieldProblems(value),
    ...problemsOfEachField(value.switches, ['switches'], (name, reading) => switchComplaint(rules, name, reading)),
    ...problemsOfEachField(value.rules, ['rules'], (name, reading) => ruleComplaint(rules, name, reading)),
    ...problemsOfEachField(value.unreachable, ['unreachable'], unreachableEntryComplaint),
    ...problemsOfEachField(value.timers, ['timers'], (_, ms) =>
      typeof ms === 'number' && Number.isInteger(ms) && ms >= 1 && ms <= LONGEST_TIMER
        ? undefined
        : {
            reason: `a duration is a whole number of ms from 1 to ${LONGEST_TIMER}`,
            remedy: "scale it to the model's time, in which a message takes 10 ms and a person a few seconds",
          },
    ),
    ...problemsOfEachField(
      value.machines,
      ['machines'],
      (name, change) =>
        unknownName(name, `machine of ${of}`, Object.keys(parties)) ??
        (typeof change === 'function'
          ? undefined
          : { reason: 'this is no function', remedy: 'write a function from the given machine to yours' }),
    ),
  ];
  return problems.length > 0 ? { ok: false, problems } : parsed(value as unknown as FamilyDefinition);
}

function switchComplaint(rules: RuleTable, name: string, reading: unknown): Complaint {
  const values = new Map(
    Object.values(rules).flatMap((rule) => ('switch' in rule ? [[rule.switch.name, rule.values] as const] : [])),
  );
  return (
    unknownName(name, 'switch here', [...values.keys()]) ??
    unknownName(String(reading), `value of ${name}`, values.get(name) ?? [])
  );
}

function ruleComplaint(rules: RuleTable, name: string, reading: unknown): Complaint {
  const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
  if (rule === undefined) return unknownName(name, 'rule here', Object.keys(rules));
  if (typeof reading !== 'string') return { reason: 'this is no text', remedy: `write '${String(reading)}'` };
  return unknownName(reading, `value of ${name}`, [...rule.values, ...(rule.wrong ?? [])]);
}

/**
 * Makes the draft that a definition describes. If the definition only sets switches, that is a built-in draft with its
 * usual name. Otherwise the draft is named after the file, and lists the file's changes under `written`.
 *
 * `tables` has the edited machines for each act. `nameSuffixes` is `['M-62']` for `--draft my-file.ts+M-62`.
 */
export function familyDraftOf<Draft extends FamilyDraft>(
  family: Family<Draft, never>,
  { extends: base, switches = {}, rules = {}, timers = {}, machines, unchecked }: FamilyData,
  tables: readonly EditedTablesForAct[],
  file: string,
  nameSuffixes: readonly string[],
): Parsed<Draft> {
  const settings = Object.entries(switches).map(([name, value]) => `${name}=${value}`);
  const builtIn = family.parse([base, ...settings, ...nameSuffixes].join('+'));
  if (!builtIn.ok) return builtIn;
  const changedRules = Object.keys(rules).filter((name) => builtIn.value.rules[name] !== rules[name]);
  if (changedRules.length + machines.length + Object.keys(timers).length === 0) return builtIn;
  return parsed({
    ...builtIn.value,
    name: [file, ...nameSuffixes].join('+'),
    rules: { ...builtIn.value.rules, ...rules },
    written: {
      from: builtIn.value.name,
      rules: changedRules,
      machines,
      durations: timers,
      closed: tables,
      ...(unchecked && { unchecked }),
    },
  });
}
