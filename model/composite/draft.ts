/**
 * The type of a draft, which is one version of the protocol's rules, and the parser of its name. The name is
 * `reference` or `published`, followed by any number of `+switch=value` and at most one mutation, `+M-nn`. Instead of a
 * mutation, it may leave one handler, branch or output out of a chart: `+omit=head.COLLECTING.TIMER.deadline` (a transition),
 * `+omit=child.HOLD.entry/alert` (an output).
 */

import { type NameParts, parseDraftNameParts, withOmission } from '../draft-name.ts';
import { type Parsed, parsed, refused } from '../input.ts';
import type { OmissionInChart } from '../machine/omissions.ts';
import type { EventObject } from '../machine/setup.ts';
import type { UnreachableEventsByMachine } from '../machine/unreachable.ts';
import { type CompositeTimerName, TIMERS } from '../names.ts';
import { expectedVerdict } from '../registry/index.ts';
import type { CalledRoles } from './called-roles.ts';
import type { ClaimName } from './claims.ts';
import type { Fold } from './coordinator.ts';
import type { GenericPart } from './generic-part.ts';
import {
  type EditedTables,
  type InitialStatesOfChildren,
  type MachineKind,
  parseCompositeOmission,
} from './machines.ts';
import type { Mutation } from './mutation.ts';
import { MUTATIONS, mutation } from './mutations.ts';
import { type Rules, rulesOf } from './rules.ts';
import {
  isSwitchName,
  PUBLISHED_SWITCHES,
  REFERENCE_SWITCHES,
  SWITCH_NAMES,
  SWITCHES,
  type Switches,
  type SwitchName,
} from './switches.ts';

export interface Draft {
  /**
   * The canonical name: the base, then the switches that differ from it in the order of `SWITCH_NAMES`, then the
   * mutation. Two drafts are equal if and only if their names are.
   */
  readonly name: string;
  readonly base: 'reference' | 'published';
  readonly switches: Switches;
  readonly mutation?: Mutation;
  /** The handler, branch or output that is left out of a chart. A draft has this or a mutation, never both. */
  readonly omission?: OmissionInChart<MachineKind>;
  readonly rules: Rules;
  /**
   * The changes that the draft's file makes. This is set only if a name cannot express them, and `name` is then the
   * name of the file.
   */
  readonly written?: DraftFileChanges;
  /**
   * The functions of the draft's file, which only the generic engine can run. It is set if the file has roles or
   * properties, or messages that name their receivers.
   */
  readonly open?: GenericPart;
  /** The file's roles, if this is the form of the draft that the prover takes (`tables-for-proof.ts`). */
  readonly calledRoles?: CalledRoles;
  /** What a lying coordinator can send besides the built-in messages (`dishonest.ts`). */
  readonly lies?: readonly Lie[];
}

/** An event on which a coordinator sends a message without a reason. */
export interface Lie {
  readonly name: string;
  readonly at: 'head' | 'leg';
  readonly event: EventObject;
}

/**
 * The length of a timer, in ms or as a multiple of the child's TTL. For the coordinator, the shortest TTL of all
 * children counts.
 */
export type Duration = number | { readonly ttls: number };

/** What a draft file says beyond the draft that it extends, as plain data that can be sent to another thread. */
export interface DraftFileChanges {
  /** The name of the draft that the file extends, with its switches. The properties need it to check traces. */
  readonly from: string;
  /** The names of the rules that the file changes. */
  readonly rules: readonly (keyof Rules)[];
  /** The transition tables of the machines that the file edits. */
  readonly machines: EditedTables;
  /** The guarantees that the file claims. If this is absent, those of the profile are checked. */
  readonly claims?: readonly ClaimName[];
  /** The timers that the file adds. */
  readonly timers?: Readonly<Record<string, Duration>>;
  /** The conditions on all legs that the file adds for the head. */
  readonly folds?: readonly Fold[];
  /**
   * If the first or the last child has a machine of its own: its initial state in the table that all children share.
   */
  readonly starts?: InitialStatesOfChildren;
  /** A hash of the file. It is set if the file has functions, such as properties, whose changes no table would show. */
  readonly digest?: string;
  /**
   * The machines cannot be made into tables, so the whole draft runs on the generic engine. A file that only adds
   * properties has an `open` part, but not this flag.
   */
  readonly isOpen?: true;
  /** The events whose handlers the author means never to run, by machine. */
  readonly unreachable?: UnreachableEventsByMachine;
  /** The mistakes that keep a handler from being checked, such as waiting for a timer that never runs. They make `verify` and `prove` inconclusive. */
  readonly unchecked?: readonly string[];
}

/** Lists the built-in timers and those that the file adds. An engine identifies a timer by its index in this list. */
export const timersOf = ({ written }: Pick<Draft, 'written'>): readonly CompositeTimerName[] => [
  ...TIMERS,
  ...(Object.keys(written?.timers ?? {}) as CompositeTimerName[]),
];

const BASES = { reference: REFERENCE_SWITCHES, published: PUBLISHED_SWITCHES } as const;

/**
 * The switches that the profile without a decision log (`mitigation_nocdl`) forces. A child has no log to read, so it
 * obeys the coordinator's message, and accepts a prepare without asking whether it is late (CEF-LOG-08, AMB-34).
 */
const WITHOUT_LOG = { decision_trust: 'relay', late_prepare: 'accept' } as const;

/** The switches of a draft before those in its name are applied. */
function defaultSwitches(base: Draft['base'], profile: Switches['profile']): Switches {
  return profile === 'mitigation_nocdl' ? { ...BASES[base], ...WITHOUT_LOG } : BASES[base];
}

/** Makes a draft. Its name lists only the switches that differ from what its base and its profile imply. */
function build(base: Draft['base'], chosen: Switches, planted?: Mutation): Draft {
  const { profile } = chosen;
  const switches: Switches = profile === 'mitigation_nocdl' ? { ...chosen, ...WITHOUT_LOG } : chosen;
  const implied: Switches = { ...defaultSwitches(base, profile), profile: BASES[base].profile };
  const changed = SWITCH_NAMES.filter((name) => switches[name] !== implied[name]);
  const name = [base, ...changed.map((each) => `${each}=${switches[each]}`), ...(planted ? [planted.id] : [])].join(
    '+',
  );
  if (planted === undefined) return { name, base, switches, rules: rulesOf(switches) };
  /** A mutation's settings are part of the draft that is checked, but the name does not repeat them. */
  const needed: Switches = { ...switches, ...planted.setting };
  return { name, base, switches: needed, mutation: planted, rules: rulesOf(needed, planted.change) };
}

/** The same draft without its mutation or omission. Settings that the mutation needs are kept. */
export function withoutMutation(draft: Draft): Draft {
  return build(draft.base, draft.switches);
}

/**
 * The same draft under the profile that a composite's document claims. A draft that has already chosen a mitigation
 * profile keeps it.
 */
export function underProfile(draft: Draft, profile: Switches['profile']): Parsed<Draft> {
  if (draft.switches.profile === profile) return parsed(draft);
  return draft.switches.profile === 'strict' ? parseDraft(`${draft.name}+profile=${profile}`) : parsed(draft);
}

export const REFERENCE: Draft = build('reference', REFERENCE_SWITCHES);

/**
 * The drafts that this one can be compared with, the most similar first: itself without its mutation or omission, or
 * the one that its file extends; then the reference under the same profile.
 */
export function draftsToCompareWith(draft: Draft): readonly Draft[] {
  const { written, switches, name } = draft;
  const [start, reference] = [
    written === undefined ? parsed(withoutMutation(draft)) : parseDraft(written.from),
    underProfile(REFERENCE, switches.profile),
  ];
  const originals = [start, reference].flatMap((each) => (each.ok && each.value.name !== name ? [each.value] : []));
  return originals.filter((each, index) => originals.findIndex((other) => other.name === each.name) === index);
}

/** Reads a draft name. A problem's pointer is the wrong part of the name. */
export function parseDraft(text: string): Parsed<Draft> {
  const [base, ...parts] = text.split('+');
  if (base !== 'reference' && base !== 'published') {
    const remedy =
      base === 'gate-reference' || base === 'gate-published'
        ? 'that is a draft of the delegation gate: give it with a task (*.task.json)'
        : 'start with "reference" or "published", or name a file';
    return refused(text, `"${base}" is no draft`, remedy);
  }
  const read = parseDraftNameParts(parts, {
    valuesOf: (name, value) => valuesOfSwitch(name, value, BASES[base]),
    mutationOf,
  });
  if (!read.ok) return read;
  const { switches: chosen, mutation: planted, omitted } = read.value;
  const contradiction = contradictionIn(chosen);
  if (contradiction !== undefined) return contradiction;
  const draft = build(base, { ...BASES[base], ...chosen }, planted);
  return omitted === undefined ? parsed(draft) : withOmission(draft, parseCompositeOmission(draft.rules, omitted));
}

/**
 * A profile without a log overrides some switches. If the name sets one of them to another value, it is refused, not
 * ignored.
 */
function contradictionIn(chosen: NameParts<Mutation>['switches']): Parsed<never> | undefined {
  if (chosen.profile !== 'mitigation_nocdl') return undefined;
  for (const [name, value] of Object.entries(WITHOUT_LOG)) {
    const other = chosen[name];
    if (other === undefined || other === value) continue;
    const remedy = `leave it out: ${name} is ${value} there`;
    return refused(`${name}=${other}`, 'under profile=mitigation_nocdl there is no log to ask', remedy);
  }
  return undefined;
}

function valuesOfSwitch(name: string, value: string, switches: Switches): Parsed<readonly string[]> {
  if (!isSwitchName(name)) return refused(name, `no switch "${name}"`, '`finality list switches` names them all');
  const definition = SWITCHES[name];
  if (definition.domain === 'gate') {
    const remedy = `use it with a task: finality sim FILE.task.json --draft gate-reference+${name}=${value}`;
    return refused(`${name}=${value}`, `${name} is a switch of the delegation gate`, remedy);
  }
  if (definition.readBy === 'nothing yet' && value !== switches[name]) {
    const remedy = `leave it at ${switches[name]}; \`finality list switches\` says which switches are read today`;
    return refused(`${name}=${value}`, `no machine reads ${name} yet, so the value would change nothing`, remedy);
  }
  return parsed(definition.values);
}

function mutationOf(part: string): Parsed<Mutation> {
  const found = mutation(part);
  if (found !== undefined) return parsed(found);
  const judgedBy = expectedVerdict(part)?.judgedBy;
  if (judgedBy !== undefined && judgedBy !== 'simulator') {
    return refused(
      part,
      `no machine reads ${part}: it is judged by ${judgedBy}`,
      `use finality mutate --simulate --only ${part}`,
    );
  }
  return refused(part, `no mutation "${part}" can be run`, `use one of ${MUTATIONS.map((m) => m.id).join(', ')}`);
}

/** Lists the switches in which this draft differs from the reference, although no machine reads them. */
export function switchesWithoutEffect(draft: Draft): readonly SwitchName[] {
  return SWITCH_NAMES.filter(
    (name) =>
      SWITCHES[name].readBy === 'nothing yet' &&
      SWITCHES[name].domain === 'composite' &&
      draft.switches[name] !== REFERENCE_SWITCHES[name],
  );
}
