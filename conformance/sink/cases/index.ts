/**
 * All fixed cases, in the order in which they run: the named ones, and one for each path of `child-paths.ts`. An id is
 * permanent, and `SUITE_VERSION` rises with every change of what is checked.
 */

import { BINDING_CASES } from './binding.ts';
import { BLIND_CRASH_CASES } from './blind-crashes.ts';
import { CAPABILITY_CASES } from './capabilities.ts';
import { CAS_CASES } from './cas.ts';
import { COMPENSATION_CASES } from './compensation.ts';
import { COMPOSITE_CASES } from './composites.ts';
import { CRASH_CASES } from './crashes.ts';
import { DECISION_CASES } from './decisions.ts';
import { DIGEST_CASES } from './digests.ts';
import { DURABILITY_CASES } from './durability.ts';
import { ERROR_CASES } from './errors.ts';
import { FAULT_ISOLATION_CASES } from './fault-isolation.ts';
import { FINAL_STATE_CASES } from './final-states.ts';
import { HOLD_CASES } from './hold.ts';
import { LATE_PREPARE_CASES } from './late-prepares.ts';
import { LATE_RESPONSE_CASES } from './late-responses.ts';
import { LIMIT_CASES } from './limits.ts';
import { LONG_TIME_CASES } from './long-times.ts';
import { MANY_COMPOSITES_CASES } from './many-composites.ts';
import { MITIGATION_CASES } from './mitigation.ts';
import { NAME_CASES } from './names.ts';
import { ODD_ORDER_CASES } from './odd-order.ts';
import { OVERLAP_CASES } from './overlaps.ts';
import { PATH_CASES } from './paths.ts';
import { POSTING_CASES } from './posting.ts';
import { PREPARE_CASES } from './prepare.ts';
import { PROVIDER_CASES } from './provider.ts';
import { REFUSED_POST_CASES } from './refused-posts.ts';
import { RELEASE_CASES } from './releases.ts';
import { REPORT_CASES } from './reports.ts';
import { RESPONSE_CASES } from './responses.ts';
import { SIBLING_CASES } from './siblings.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { TIMER_CASES } from './timer.ts';
import { UNATTENDED_CASES } from './unattended.ts';
import { UNKNOWN_FIELD_CASES } from './unknown-fields.ts';
import { WIRE_CASES } from './wire.ts';

export const SUITE_VERSION = '0.16';

export const CASES: readonly SinkCase[] = [
  ...DIGEST_CASES,
  ...PREPARE_CASES,
  ...LATE_PREPARE_CASES,
  ...BINDING_CASES,
  ...DECISION_CASES,
  ...TIMER_CASES,
  ...CAS_CASES,
  ...HOLD_CASES,
  ...UNATTENDED_CASES,
  ...RELEASE_CASES,
  ...PROVIDER_CASES,
  ...REFUSED_POST_CASES,
  ...POSTING_CASES,
  ...FINAL_STATE_CASES,
  ...ERROR_CASES,
  ...RESPONSE_CASES,
  ...REPORT_CASES,
  ...COMPOSITE_CASES,
  ...SIBLING_CASES,
  ...NAME_CASES,
  ...FAULT_ISOLATION_CASES,
  ...LATE_RESPONSE_CASES,
  ...OVERLAP_CASES,
  ...ODD_ORDER_CASES,
  ...LONG_TIME_CASES,
  ...MANY_COMPOSITES_CASES,
  ...LIMIT_CASES,
  ...CRASH_CASES,
  ...DURABILITY_CASES,
  ...BLIND_CRASH_CASES,
  ...CAPABILITY_CASES,
  ...WIRE_CASES,
  ...UNKNOWN_FIELD_CASES,
  ...PATH_CASES,
  ...MITIGATION_CASES,
  ...COMPENSATION_CASES,
];
