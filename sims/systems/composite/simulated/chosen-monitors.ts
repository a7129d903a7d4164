/**
 * This file checks a finished run against only the properties that the caller chooses. A test with fault plans mostly asks about one
 * property, whose monitor has a handful of states, whereas the joint table of all monitors would keep growing under those plans.
 */
import { CompiledMonitor } from '../../../../properties/compiled/compiled-monitor.ts';
import { JointMonitor } from '../../../../properties/compiled/joint-monitor.ts';
import { type JointVerdict, NO_JOINT_VERDICT } from '../../../../properties/compiled/joint-verdicts.ts';
import { RECORD_SIZE, VERDICT_FIELD } from '../../../../properties/compiled/observation-records.ts';
import { monitorSettingsFor, type Property } from '../../../../properties/property.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { Verdicts } from '../../../simulator/plan-language.ts';

const monitorsByDraft = new WeakMap<CompiledDraft, Map<string, JointMonitor>>();

function jointMonitorOf(compiled: CompiledDraft, properties: readonly Property[]): JointMonitor {
  const monitors = monitorsByDraft.getOrInsertComputed(compiled, () => new Map());
  return monitors.getOrInsertComputed(properties.map(({ id }) => id).join(), () => {
    const monitorSettings = monitorSettingsFor(compiled.draft.switches);
    return new JointMonitor(properties.map((property) => new CompiledMonitor(property, monitorSettings)));
  });
}

/** `records` has the run's observations as `ObservationBuffer` stores them. `monitorStates` is scratch space for the monitors' states. */
export function verdictsOn(
  properties: readonly Property[],
  compiled: CompiledDraft,
  records: Int32Array,
  monitorStates: Int32Array,
): Verdicts {
  const monitor = jointMonitorOf(compiled, properties);
  const count = records.length / RECORD_SIZE;
  // The monitor frees its table if that has grown too large. It then steps over all records, and writes the number of a `JointVerdict` into each.
  // That verdict lists the properties that the observation has violated or left unjudged.
  monitor.trim();
  monitor.stepAll(records, count, monitorStates.fill(0), compiled.abstractObservations);
  const violatedAt: number[] = [];
  const isUnjudged: boolean[] = [];
  for (let seq = 0; seq < count; seq++) {
    const verdictNumber = records[RECORD_SIZE * seq + VERDICT_FIELD] as number;
    if (verdictNumber === NO_JOINT_VERDICT) continue;
    const { violated, unjudged } = monitor.verdicts[verdictNumber] as JointVerdict;
    for (const index of violated) violatedAt[index] ??= seq;
    for (const index of unjudged) isUnjudged[index] = true;
  }
  return {
    /** `flatMap` skips the holes of the array, which are the properties that have held. */
    violations: violatedAt.flatMap((at, index) => ({ property: (properties[index] as Property).id, at })),
    unjudged: properties.filter((_, index) => isUnjudged[index]),
  };
}
