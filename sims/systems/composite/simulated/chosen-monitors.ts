/**
 * Judges a finished run by some properties only. A test mostly asks about one, whose monitor has a handful of states, whereas the joint
 * table of all monitors keeps growing under fault plans.
 */
import { CompiledMonitor } from '../../../../properties/compiled/compiled-monitor.ts';
import type { Effect } from '../../../../properties/compiled/effects.ts';
import { JointMonitor } from '../../../../properties/compiled/joint-monitor.ts';
import { EFFECT, RECORD_SIZE } from '../../../../properties/compiled/observation-records.ts';
import { judgementFor, type Property } from '../../../../properties/property.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { Verdicts } from '../../../simulator/plan-language.ts';

const judgesByDraft = new WeakMap<CompiledDraft, Map<string, JointMonitor>>();

function judgeOf(compiled: CompiledDraft, properties: readonly Property[]): JointMonitor {
  const judges = judgesByDraft.get(compiled) ?? new Map<string, JointMonitor>();
  const key = properties.map(({ id }) => id).join();
  const known = judges.get(key);
  if (known !== undefined) return known;
  const judgement = judgementFor(compiled.draft.switches);
  const judge = new JointMonitor(properties.map((property) => new CompiledMonitor(property, judgement)));
  judgesByDraft.set(compiled, judges.set(key, judge));
  return judge;
}

/** `heard` has the observations of the run, and `tuples` has room for the states of the monitors. Both are as in `Observed`. */
export function verdictsOn(
  properties: readonly Property[],
  compiled: CompiledDraft,
  heard: Int32Array,
  tuples: Int32Array,
): Verdicts {
  const judge = judgeOf(compiled, properties);
  const count = heard.length / RECORD_SIZE;
  judge.trim();
  judge.hearAll(heard, count, tuples.fill(0), compiled.letters);
  const violatedAt: number[] = [];
  const isUnjudged: boolean[] = [];
  for (let seq = 0; seq < count; seq++) {
    const effect = heard[RECORD_SIZE * seq + EFFECT] as number;
    if (effect === 0) continue;
    const { violated, unjudged } = judge.effects[effect] as Effect;
    for (const place of violated) violatedAt[place] ??= seq;
    for (const place of unjudged) isUnjudged[place] = true;
  }
  return {
    /** `flatMap` skips the places of the properties that have held. */
    violations: violatedAt.flatMap((at, place) => ({ property: (properties[place] as Property).id, at })),
    unjudged: properties.filter((_, place) => isUnjudged[place]),
  };
}
