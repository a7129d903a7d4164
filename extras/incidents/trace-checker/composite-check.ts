/**
 * A `CompositeCheck` checks one composite, task or saga of a trace while its observations arrive. It runs the monitors (`CompositeJudge`),
 * keeps the two observations that show each first violation, and decides which properties are required under the trace's assumptions.
 *
 * Most sagas repeat the lines of an earlier saga that violated nothing. As long as a saga follows such a known history, no monitor runs. At
 * the first line that differs, the monitors catch up on the lines that were kept.
 *
 * In a violation, `binds` names the party that the broken rule obliges, and `seen` has the sentences that show the violation.
 */

import { LIMITS, type Parsed, parsed, refused } from '../../../model/input.ts';
import { childOf, type Observation, type ObservationOf } from '../../../model/observation.ts';
import { responsiblePartyOf } from '../../../properties/composite/responsible-party.ts';
import { counterpartOf } from '../../../properties/counterpart.ts';
import { CompositeJudge } from '../../../properties/judge.ts';
import type { AssumptionId, MonitorSettings, Property, PropertyId } from '../../../properties/property.ts';
import type { TraceProperty, TraceResult, TraceViolation } from '../../../properties/results/trace-result.ts';
import { propertyVerdict } from '../../../properties/results/verdict.ts';
import { sentenceOfObservation } from '../../../properties/sentences.ts';
import { CounterpartCandidates } from './counterpart-candidates.ts';
import { LineNames } from './line-names.ts';
import type { SagaHistory } from './saga-histories.ts';
import type { TraceTimelines } from './trace-timelines.ts';
import type { UnknownNames } from './unknown-names.ts';

export interface CompositeCheckSettings {
  /** These settings tell the monitors who has written the trace, and which reading of the protocol applies. */
  readonly judgement: MonitorSettings;
  /** If the coordinator is not trusted, properties that need an honest one are judged but not required. */
  readonly rogueCoordinator: boolean;
  /** Returns the assumptions of a property under a draft that lists its claims. */
  readonly assumptionsOf?: (property: Property) => readonly (AssumptionId | 'not claimed')[];
  /** These properties are required, whatever the trace shows and assumes. */
  readonly named: readonly PropertyId[];
  /** This collects the names in the trace that nothing defines. */
  readonly unknown: UnknownNames;
}

type CompositeResult = TraceResult['composites'][number];

/** A saga with more lines than this is not compared with known histories. */
const MAX_HISTORY = 256;

export class CompositeCheck {
  private readonly composite: string;
  private readonly demands: CompositeCheckSettings;
  private readonly properties: readonly Property[];
  private readonly timelines: TraceTimelines;
  readonly names: LineNames;
  private lines = 0;
  /** The monitors are not created as long as the lines follow a known history. */
  private judge: CompositeJudge | undefined;
  private knownHistory: SagaHistory | undefined;
  /** These are the idempotency keys of a saga, in the order of their first use. */
  private readonly keys: string[] = [];
  /** This has all lines of a saga, as long as they are few and violate nothing. After that it has only the possible counterparts of a violation. */
  private kept: Observation[] | CounterpartCandidates;
  private readonly children = new Set<string>();
  private readonly violations: TraceViolation[] = [];
  /** These are the assumptions that the end of the run states. */
  private ended: ObservationOf<'run.ended'>['assumptions'] | undefined;
  private readonly promised = new Set<string>();
  private readonly unable = new Set<string>();

  /** The caller must add each line to `timelines` before it calls `observe`. For a saga, `knownHistory` is the root of the histories under these settings. */
  constructor(
    composite: string,
    demands: CompositeCheckSettings,
    properties: readonly Property[],
    timelines: TraceTimelines,
    known?: SagaHistory,
  ) {
    this.composite = composite;
    this.demands = demands;
    this.properties = properties;
    this.timelines = timelines;
    this.names = new LineNames(demands.unknown);
    this.knownHistory = known;
    this.kept = known === undefined ? new CounterpartCandidates() : [];
  }

  observe(observation: Observation): Parsed<null> {
    const child = childOf(observation);
    if (child !== undefined) this.children.add(child);
    if (this.children.size > LIMITS.children) {
      const reason = `Composite ${JSON.stringify(this.composite)} has more than ${LIMITS.children} children.`;
      return refused('/composite', reason, 'Name children alike on all lines; a larger composite is not supported.');
    }
    this.names.observe(observation);
    this.noteAssumptions(observation, child);
    this.lines++;
    const from = this.lines < MAX_HISTORY ? this.knownHistory : undefined;
    const key = from === undefined ? -1 : this.keyOf(observation);
    this.knownHistory = from?.after(observation, key);
    if (this.knownHistory === undefined || this.judge !== undefined) {
      const broken = this.startedJudge().observe(observation);
      if (broken.length > 0) this.noteViolations(broken, observation);
      else this.knownHistory ??= from?.extend(observation, key);
    }
    if (Array.isArray(this.kept) && this.kept.length < MAX_HISTORY) this.kept.push(observation);
    else this.counterpartCandidates().add(observation);
    return parsed(null);
  }

  /** Returns all lines so far, if they are still kept. A new check that observes them is in the same state as this one. */
  history(): readonly Observation[] | undefined {
    return Array.isArray(this.kept) ? this.kept : undefined;
  }

  private propertyOf(id: PropertyId): Property {
    return this.properties.find((each) => each.id === id) as Property;
  }

  /** Returns the index of the observation's idempotency key in `keys`, or -1 if it has none. */
  private keyOf(observation: Observation): number {
    if (!('key' in observation) || typeof observation.key !== 'string') return -1;
    const index = this.keys.indexOf(observation.key);
    return index === -1 ? this.keys.push(observation.key) - 1 : index;
  }

  /** Returns the monitors. If they are new, they first observe all lines that were kept. */
  private startedJudge(): CompositeJudge {
    if (this.judge !== undefined) return this.judge;
    this.judge = new CompositeJudge(this.properties, this.demands.judgement);
    for (const each of this.history() ?? []) this.judge.observe(each);
    return this.judge;
  }

  private counterpartCandidates(): CounterpartCandidates {
    if (!Array.isArray(this.kept)) return this.kept;
    const candidates = new CounterpartCandidates();
    for (const each of this.kept) candidates.add(each);
    this.kept = candidates;
    return candidates;
  }

  private noteViolations(broken: readonly PropertyId[], observation: Observation): void {
    const before = this.counterpartCandidates().inOrder();
    const counterparts = broken.map((id) => counterpartOf(this.propertyOf(id), observation, before));
    const witnesses = counterparts.map((counterpart) =>
      counterpart === undefined ? [observation] : [counterpart, observation],
    );
    const { composite, lines, properties, demands } = this;
    const recorded = { composite, lines, properties, judgement: demands.judgement };
    const timelines = this.timelines.of(recorded, witnesses, this.violations.length === 0);
    for (const [index, id] of broken.entries()) {
      const [counterpart, timeline] = [counterparts[index], timelines[index]];
      const seen = [
        ...(counterpart === undefined ? [] : [violationLine('first', counterpart)]),
        violationLine('then', observation),
      ];
      const { rule, clauses } = this.propertyOf(id);
      const about = {
        property: id,
        rule,
        binds: responsiblePartyOf(this.propertyOf(id)),
        clauses,
        seq: observation.seq,
        seen,
      };
      this.violations.push({ ...about, ...(timeline === undefined ? {} : { timeline }) });
    }
  }

  result(): CompositeResult {
    const properties = this.knownHistory?.results ?? this.results();
    if (this.knownHistory !== undefined) this.knownHistory.results = properties;
    return { composite: this.composite, properties, violations: this.violations };
  }

  private results(): readonly TraceProperty[] {
    return this.startedJudge()
      .resultsAtEnd()
      .map(({ id, tally, lacks }): TraceProperty => {
        const verdict = propertyVerdict(tally, 1);
        const { assumptions } = this.propertyOf(id);
        const assumed = (this.demands.assumptionsOf?.(this.propertyOf(id)) ?? assumptions).every(
          (each) => each !== 'not claimed' && this.isAssumed(each),
        );
        // One composite never meets every situation, so `not exercised` counts only for properties that were named.
        const required = this.demands.named.includes(id) || (assumed && verdict !== 'not exercised');
        const { violations, exercised, unjudged } = tally;
        return {
          property: id,
          required,
          verdict,
          violations,
          exercised,
          unjudged,
          lacks: verdict === 'not judged' ? lacks : [],
        };
      });
  }

  /**
   * A4: a child that has promised can post. A child that declares that it cannot breaks this assumption, unless the end
   * of the run says that it holds.
   */
  private noteAssumptions(observation: Observation, child: string | undefined): void {
    const isPromise =
      observation.type === 'prepared' || (observation.type === 'vote.received' && observation.vote === 'PREPARED');
    if (child !== undefined && isPromise) this.promised.add(child);
    if (child !== undefined && observation.type === 'cannot.post') this.unable.add(child);
    if (observation.type !== 'run.ended') return;
    this.ended = observation.assumptions;
  }

  /** Returns whether a child that has promised cannot post. If the trace shows no promises at all, it may omit them. */
  private isPromiseBroken(): boolean {
    return [...this.unable].some((child) => this.promised.size === 0 || this.promised.has(child));
  }

  /** Returns whether this trace meets an assumption. A4 to A7 are those of the theorem on closure, and hold unless the trace says otherwise. */
  private isAssumed(assumption: Property['assumptions'][number]): boolean {
    switch (assumption) {
      case 'decision_trust is not relay':
        return this.demands.judgement.readings.decision_trust !== 'relay';
      case 'decision_trust is not relay, unless no log decides':
        return (
          this.demands.judgement.readings.decision_trust !== 'relay' ||
          this.demands.judgement.readings.profile === 'mitigation_nocdl'
        );
      case 'prevention is claimed':
        return this.demands.judgement.readings.profile === 'strict';
      case 'a log decides':
        return this.demands.judgement.readings.profile !== 'mitigation_nocdl';
      case 'honest coordinator':
        return !this.demands.rogueCoordinator;
      case 'ehc_check is in_cas':
        return true;
      case 'A4':
        return this.ended?.A4 ?? !this.isPromiseBroken();
      default:
        return this.ended?.[assumption] ?? true;
    }
  }
}

const violationLine = (lead: 'first' | 'then', each: Observation): string =>
  `${lead} at ${each.at} ms (seq ${each.seq}): ${sentenceOfObservation(each)}`;
