/**
 * This table says for each switch whether each engine models it. An engine that does not model a value must not pass the
 * properties that depend on that value. A new switch does not compile without its row, and the test of this file runs every cell.
 */
import type { Draft } from '../../../model/composite/draft.ts';
import type { CompositeSwitchName, SwitchValue } from '../../../model/composite/switches.ts';
import type { PropertyId } from '../../../properties/property.ts';

/** `generic` makes the searches of `verify` and `compare` for a draft with roles of its own. */
export const ENGINES = ['sim', 'verify', 'prove', 'generic'] as const;
export type Engine = (typeof ENGINES)[number];

type Properties = readonly PropertyId[] | 'all';

/** With `not judged`, the engine does not model the switch's `value`, and so cannot pass these `properties`. */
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

const ONE_COMPOSITE = 'the generic engine runs only one composite';
const MODELLED_BY_ALL = inAll({ kind: 'modelled' });
const ONLY_LINT = inAll(irrelevant('it changes only which documents the lint accepts'));

export const SWITCH_SUPPORT: { readonly [Name in CompositeSwitchName]: Row<SwitchValue<Name>> } = {
  decision_trust: MODELLED_BY_ALL,
  late_prepare: MODELLED_BY_ALL,
  coordinator: MODELLED_BY_ALL,
  commit_guard: MODELLED_BY_ALL,
  abort_tombstone: MODELLED_BY_ALL,
  abort_writers: MODELLED_BY_ALL,
  A7: MODELLED_BY_ALL,
  stalled_state: MODELLED_BY_ALL,
  drive_all: MODELLED_BY_ALL,
  optional_when: MODELLED_BY_ALL,
  ato_claim: ONLY_LINT,
  quorum_outcome: MODELLED_BY_ALL,
  abort_by_child_code: MODELLED_BY_ALL,
  ehc_check: MODELLED_BY_ALL,
  ehc_required: ONLY_LINT,
  revoke_window: MODELLED_BY_ALL,
  early_abort: MODELLED_BY_ALL,
  cannotpost: MODELLED_BY_ALL,
  A6_scope: {
    ...MODELLED_BY_ALL,
    generic: notJudged('global', ['T2', 'CLOSE'], 'in the generic engine every party reaches the log in the end'),
  },
  operator_writes: MODELLED_BY_ALL,
  commit_writers: MODELLED_BY_ALL,
  cdl_key: {
    ...MODELLED_BY_ALL,
    prove: notJudged('id', 'all', 'one composite can decide another, and a view has only one'),
    generic: notJudged('id', ['EXTRA', 'BIND'], ONE_COMPOSITE),
  },
  log_gc: MODELLED_BY_ALL,
  effect_frozen: MODELLED_BY_ALL,
  provider_autovoid: MODELLED_BY_ALL,
  restart_policy: MODELLED_BY_ALL,
  effect_def: { ...MODELLED_BY_ALL, prove: irrelevant('it changes only RCPT, which the prover leaves to verify') },
  ttl_on_reprepare: MODELLED_BY_ALL,
  contained: MODELLED_BY_ALL,
  reissue: MODELLED_BY_ALL,
  profile: MODELLED_BY_ALL,
  post_atomic: MODELLED_BY_ALL,
};

/**
 * Why the engine cannot pass a property under this draft. Undefined if it can. A violation that it finds counts anyway. Under the rule
 * `whatever_is_pending`, a sink applies a decision to its acts of all composites.
 */
export function whyNotJudged(
  engine: Engine,
  { switches, rules }: Pick<Draft, 'switches' | 'rules'>,
  id: PropertyId,
): string | undefined {
  if (engine === 'generic' && rules.decisionFor === 'whatever_is_pending')
    return `decisionFor=${rules.decisionFor} is not modelled: ${ONE_COMPOSITE}`;
  for (const [name, { [engine]: support }] of Object.entries(SWITCH_SUPPORT)) {
    if (support.kind !== 'not judged' || switches[name as CompositeSwitchName] !== support.value) continue;
    if (support.properties === 'all' || support.properties.includes(id))
      return `${name}=${support.value} is not modelled: ${support.why}`;
  }
  return undefined;
}
