/**
 * These predicates describe a deployment that has no decision log. Its children obey the coordinator's messages. If no message comes, an
 * operator may post or release by hand, and must label that act as unproven (CEF-OPS-03).
 */
import type { SwitchValue } from '../../model/composite/switches.ts';
import type { Observation } from '../../model/observation.ts';

type Profile = SwitchValue<'profile'>;

/** `nocdl` stands for "no Composite Decision Log". */
export const hasNoLog = (profile: Profile): boolean => profile === 'mitigation_nocdl';

/** Returns whether the value of an `operator.act` is labelled as unproven. */
export const isLabelledUnproven = (value: string): boolean =>
  value === 'post, unproven' || value === 'release, unproven';

/** Returns whether an operator acts by hand and may do so. A person has then decided, and the protocol guarantees no more. */
export const isAllowedOperatorOverride = (observation: Observation, profile: Profile): boolean =>
  hasNoLog(profile) && observation.type === 'operator.act' && isLabelledUnproven(observation.value);
