/**
 * A draft of the delegation gate is data, like one of the composite: switches, at most one mutation, and the rules that
 * follow. Its name is `gate-reference` or `gate-published`, followed by any number of `+switch=value` and `+M-nn`, or
 * by `+omit=delegator.…` as for composites.
 */

import { PUBLISHED_SWITCHES, REFERENCE_SWITCHES, SWITCHES, type Switches } from '../composite/switches.ts';
import type { FamilyDraft } from '../family/family.ts';
import type { Parsed } from '../input.ts';
import { parsed, refused } from '../input.ts';
import { type LeftOut, OMIT } from '../machine/omissions.ts';
import { type DelegationMachineKind, delegationLeftOutOf } from './machines.ts';
import { DELEGATION_MUTATIONS, type DelegationMutation, delegationMutation } from './mutations.ts';
import {
  DELEGATION_SWITCHES,
  type DelegationRules,
  type DelegationSwitches,
  type DelegationSwitchName,
  delegationRulesOf,
} from './rules.ts';

export interface DelegationDraft extends FamilyDraft {
  /** Canonical name, as of any draft. */
  readonly name: string;
  readonly base: 'gate-reference' | 'gate-published';
  readonly switches: DelegationSwitches;
  readonly mutation?: DelegationMutation;
  /** Instead of a mutation: the piece that is left out of a statechart. */
  readonly omission?: LeftOut<DelegationMachineKind>;
  readonly rules: DelegationRules;
}

const ofDelegation = (all: Switches): DelegationSwitches =>
  Object.fromEntries(DELEGATION_SWITCHES.map((name) => [name, all[name]])) as unknown as DelegationSwitches;

const BASES: Readonly<Record<DelegationDraft['base'], DelegationSwitches>> = {
  'gate-reference': ofDelegation(REFERENCE_SWITCHES),
  'gate-published': ofDelegation(PUBLISHED_SWITCHES),
};

/** What the printed Python does in places for which no ambiguity has a switch (GATE-38, AMB-G03, AMB-G04). */
const AS_PRINTED: Readonly<Record<DelegationDraft['base'], Partial<DelegationRules>>> = {
  'gate-reference': {},
  'gate-published': { releaseNeeds: 'evidence, if gated', terminalStatus: 'overwritten' },
};

function build(
  base: DelegationDraft['base'],
  written: DelegationSwitches,
  mutated?: DelegationMutation,
): DelegationDraft {
  const changed = DELEGATION_SWITCHES.filter((name) => written[name] !== BASES[base][name]);
  const parts = [base, ...changed.map((each) => `${each}=${written[each]}`), ...(mutated ? [mutated.id] : [])];
  const name = parts.join('+');
  const printed = AS_PRINTED[base];
  if (mutated === undefined) return { name, base, switches: written, rules: delegationRulesOf(written, printed) };
  /** A mutation's settings are part of the draft that is judged; the name does not repeat them. */
  const switches: DelegationSwitches = { ...written, ...mutated.setting };
  return {
    name,
    base,
    switches,
    mutation: mutated,
    rules: delegationRulesOf(switches, { ...printed, ...mutated.change }),
  };
}

export const DELEGATION_REFERENCE: DelegationDraft = build('gate-reference', BASES['gate-reference']);

/** The same draft without its mutation. Settings that the mutation needs are kept. */
export function withoutDelegationMutation({ base, switches }: DelegationDraft): DelegationDraft {
  return build(base, switches);
}

export const isDelegationDraftName = (text: string): boolean => text.startsWith('gate-');

export function parseDelegationDraft(text: string): Parsed<DelegationDraft> {
  const [base = '', ...parts] = text.split('+');
  if (base !== 'gate-reference' && base !== 'gate-published') {
    return refused(
      text,
      `"${base}" is no draft of the gate`,
      'start with "gate-reference" or "gate-published", or name a file',
    );
  }
  let switches = BASES[base];
  let mutated: DelegationMutation | undefined;
  let omitted: string | undefined;
  for (const part of parts) {
    if (part.startsWith(OMIT)) {
      const known = mutated?.id ?? omitted;
      if (known !== undefined) return refused(part, 'a draft has at most one mutation', `drop ${known} or ${part}`);
      omitted = part;
      continue;
    }
    const equals = part.indexOf('=');
    if (equals >= 0) {
      const set = setSwitch(switches, part.slice(0, equals), part.slice(equals + 1));
      if (!set.ok) return set;
      switches = set.value;
      continue;
    }
    const found = delegationMutation(part);
    const known = DELEGATION_MUTATIONS.map(({ id }) => id).join(', ');
    if (found === undefined) return refused(part, `no mutation "${part}" of the gate`, `use one of ${known}`);
    const other = mutated?.id ?? omitted;
    if (other !== undefined) return refused(part, 'a draft has at most one mutation', `drop ${other} or ${part}`);
    mutated = found;
  }
  const draft = build(base, switches, mutated);
  if (omitted === undefined) return parsed(draft);
  const omission = delegationLeftOutOf(draft.rules, omitted.slice(OMIT.length));
  if (!omission.ok) return omission;
  return parsed({ ...draft, name: `${draft.name}+${OMIT}${omission.value.name}`, omission: omission.value });
}

const isDelegationSwitch = (name: string): name is DelegationSwitchName =>
  (DELEGATION_SWITCHES as readonly string[]).includes(name);

function setSwitch(switches: DelegationSwitches, name: string, value: string): Parsed<DelegationSwitches> {
  if (!isDelegationSwitch(name))
    return refused(name, `the gate has no switch "${name}"`, `use one of ${DELEGATION_SWITCHES.join(', ')}`);
  const values: readonly string[] = SWITCHES[name].values;
  if (!values.includes(value))
    return refused(`${name}=${value}`, `"${value}" is no value of ${name}`, `use one of ${values.join(', ')}`);
  return parsed({ ...switches, [name]: value });
}
