/** A model with its judges, compiled for both engines. */
import type { Model, Said } from '../../../model/system/model.ts';
import { defineProperty, type Property } from '../../../properties/property.ts';
import { CachedCondition, Conditions, type Standings } from './conditions.ts';
import type { Judging } from './judging.ts';
import { Monitors } from './monitors.ts';
import { Narration } from './narration.ts';
import { Tables } from './tables.ts';

export class CompiledModel {
  readonly model: Model;
  readonly judging: Judging;
  readonly tables: Tables;
  readonly narration: Narration;
  /** Those of the simulator. A search has its own, since it tests symmetry and keeps every memory. */
  readonly conditions: Conditions;
  readonly monitors: Monitors;
  /** The monitors, then the claims. */
  readonly properties: readonly Property[];
  private readonly endings: readonly { readonly when: CachedCondition; readonly said: Said }[];

  constructor(model: Model, judging: Judging) {
    this.model = model;
    this.judging = judging;
    this.tables = new Tables(model);
    this.narration = new Narration(this.tables, judging.children);
    this.conditions = new Conditions(this.tables, judging.properties.length);
    const { endings = [] } = judging;
    this.endings = endings.map(({ when, said }) => ({
      when: new CachedCondition(this.tables, 'an ending', when),
      said,
    }));
    this.monitors = new Monitors(this.tables, judging);
    this.properties = [...judging.properties, ...model.claims.map(claimProperty)];
  }

  /** The line that ends a run in these standings, if the monitors need one. */
  ending(standings: Standings): number | undefined {
    const said = this.endings.find(({ when }) => when.holds(standings))?.said ?? this.judging.ending;
    return said && this.tables.saying(said);
  }

  /** The ways to split the parties in two, each as the bits of those that are cut off from the first. */
  partitions(): readonly number[] {
    const parties = this.tables.actors;
    const hosts = parties.flatMap(({ id, host }) => (host === undefined ? [id] : []));
    const bitsOf = (ids: readonly string[]): number =>
      parties.reduce((bits, { id, host = id }, party) => (ids.includes(host) ? bits | (1 << party) : bits), 0);
    if (hosts.length > MAX_HOSTS_FOR_ALL_SPLITS)
      return hosts.map((id, index) => bitsOf(index === 0 ? hosts.slice(1) : [id]));
    const count = (1 << (hosts.length - 1)) - 1;
    return Array.from({ length: count }, (_, split) =>
      bitsOf(hosts.slice(1).filter((_id, index) => (((split + 1) >> index) & 1) === 1)),
    );
  }
}

/** With more parties, a partition cuts off one of them. */
export const MAX_HOSTS_FOR_ALL_SPLITS = 8;

/** The engines judge a claim on the states, and say so in a line of the trace. This monitor reads that line for reports. */
export function claimProperty({ id, rule, kind }: Model['claims'][number]): Property {
  return defineProperty<null, null>({
    id,
    rule,
    clauses: [],
    assumptions: [],
    kind: kind === 'leadsTo' ? 'liveness' : 'safety',
    scope: 'listed',
    exercisedWhen: { always: 'a run has begun', sometimes: 'it holds', leadsTo: 'its first condition holds' }[kind],
    observes: ['stepped'],
    monitor: () => ({
      whole: null,
      child: null,
      step: (whole, child, observation) => ({
        whole,
        child,
        exercised: kind === 'always',
        violated: observation.violates === id,
      }),
    }),
    counterpart: (_, earlier) => kind === 'always' && earlier.role !== 'engine',
  });
}
