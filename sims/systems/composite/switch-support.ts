/**
 * What each engine makes of each switch of composites. An engine that cannot follow a value must not pass the properties that
 * depend on it. A new switch does not compile without its row, and the test of this file runs every cell.
 */
import type { Draft } from '../../../model/composite/draft.ts';
import type { CompositeSwitchName, SwitchValue } from '../../../model/composite/switches.ts';
import type { PropertyId } from '../../../properties/property.ts';

/** `generic` runs `sim`, `verify` and `compare` for a draft with roles of its own. */
export const ENGINES = ['sim', 'verify', 'prove', 'generic'] as const;
export type Engine = (typeof ENGINES)[number];

type Properties = readonly PropertyId[] | 'all';

export type Support<Value extends string = string> =
  | { readonly kind: 'modelled' }
  | { readonly kind: 'irrelevant'; readonly why: string }
  | { readonly kind: 'not judged'; readonly value: Value; readonly properties: Properties; readonly why: string };

type Row<Value extends string> = Readonly<Record<Engine, Support<Value>>>;

const irrelevant = (why: string): Support<never> => ({ kind: 'irrelevant', why });
const notJudged = <Value extends string>(value: Value, properties: Properties, why: string): Support<Value> => ({
  kind: 'not judged',
  value,
  properties,
  why,
});
const inAll = (support: Support<never>): Row<never> => ({
  sim: support,
  verify: support,
  prove: support,
  generic: support,
});

const EVERYWHERE = inAll({ kind: 'modelled' });
const ONLY_LINT = inAll(irrelevant('it changes only which documents the lint accepts'));

export const SWITCH_SUPPORT: { readonly [Name in CompositeSwitchName]: Row<SwitchValue<Name>> } = {
  decision_trust: EVERYWHERE,
  late_prepare: EVERYWHERE,
  coordinator: EVERYWHERE,
  commit_guard: EVERYWHERE,
  abort_tombstone: EVERYWHERE,
  abort_writers: EVERYWHERE,
  A7: EVERYWHERE,
  stalled_state: EVERYWHERE,
  drive_all: EVERYWHERE,
  optional_when: EVERYWHERE,
  ato_claim: ONLY_LINT,
  quorum_outcome: EVERYWHERE,
  abort_by_child_code: EVERYWHERE,
  ehc_check: EVERYWHERE,
  ehc_required: ONLY_LINT,
  revoke_window: EVERYWHERE,
  early_abort: EVERYWHERE,
  cannotpost: EVERYWHERE,
  A6_scope: {
    ...EVERYWHERE,
    generic: notJudged('global', ['T2', 'CLOSE'], 'in the generic engine every party reaches the log in the end'),
  },
  operator_writes: EVERYWHERE,
  commit_writers: EVERYWHERE,
  cdl_key: {
    ...EVERYWHERE,
    prove: notJudged('id', 'all', 'one composite can decide another, and a view has only one'),
    generic: notJudged('id', ['EXTRA', 'BIND'], 'the generic engine runs only one composite'),
  },
  log_gc: EVERYWHERE,
  effect_frozen: EVERYWHERE,
  provider_autovoid: EVERYWHERE,
  restart_policy: EVERYWHERE,
  effect_def: { ...EVERYWHERE, prove: irrelevant('it changes only RCPT, which the prover leaves to verify') },
  ttl_on_reprepare: EVERYWHERE,
  contained: EVERYWHERE,
  reissue: EVERYWHERE,
  profile: EVERYWHERE,
  post_atomic: EVERYWHERE,
};

/** Why the engine cannot pass a property under this draft. Undefined if it can. A violation that it finds counts anyway. */
export function whyNotJudged(
  engine: Engine,
  { switches }: Pick<Draft, 'switches'>,
  id: PropertyId,
): string | undefined {
  for (const [name, { [engine]: support }] of Object.entries(SWITCH_SUPPORT)) {
    if (support.kind !== 'not judged' || switches[name as CompositeSwitchName] !== support.value) continue;
    if (support.properties === 'all' || support.properties.includes(id))
      return `${name}=${support.value} is not modelled: ${support.why}`;
  }
  return undefined;
}
