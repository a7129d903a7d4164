/**
 * Bundles a model with what the simulator and the search both need to run it: its tables, its conditions, its monitors and the wording of its trace.
 * A `GenericSystem` makes one, and all its runs and searches share it.
 *
 * A monitor's `whole` is its global state, and `child` its state for one child. Neither is needed for a claim. A property's `counterpart` picks the
 * earlier line that a report shows beside a violation.
 */
import type { Model, PartyObservation } from '../../model/system/model.ts';
import { defineProperty, type Property } from '../../properties/property.ts';
import { CachedCondition, Conditions, type PartyStates } from './conditions.ts';
import type { MonitorSetup } from './monitor-setup.ts';
import { Monitors } from './monitors.ts';
import { Narration } from './narration.ts';
import { ModelTables } from './tables.ts';

export class CompiledModel {
  readonly model: Model;
  readonly monitorSetup: MonitorSetup;
  readonly tables: ModelTables;
  readonly narration: Narration;
  /** The conditions and monitors that the simulator uses. A search makes its own, since it tests symmetry and needs every monitor state to stay valid. */
  readonly conditions: Conditions;
  readonly monitors: Monitors;
  /** The properties of the monitors, followed by the model's claims. Verdicts refer to a property by its index in this list. */
  readonly properties: readonly Property[];
  private readonly endings: readonly { readonly when: CachedCondition; readonly said: PartyObservation }[];

  constructor(model: Model, judging: MonitorSetup) {
    this.model = model;
    this.monitorSetup = judging;
    this.tables = new ModelTables(model);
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

  /** Returns the trace line that tells the monitors that a run has ended in these party states, or undefined if they need none. */
  endOfRunLine(partyStates: PartyStates): number | undefined {
    const said = this.endings.find(({ when }) => when.holds(partyStates))?.said ?? this.monitorSetup.ending;
    return said && this.tables.lineNumberOf(said);
  }

  /** Lists the network partitions. Each is a bit mask of the parties that are cut off from party 0. A party with a `host` stays on that host's side. */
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

/** With more hosts than this, only the partitions that cut off a single host are tried. */
export const MAX_HOSTS_FOR_ALL_SPLITS = 8;

/**
 * Wraps a claim as a `Property`, for reports. The engines check the claim on states and write a violation into the trace. This monitor only reads
 * that line.
 */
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
