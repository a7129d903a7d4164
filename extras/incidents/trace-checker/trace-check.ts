/**
 * `TraceCheck` is the core of `finality check`. The caller passes the bytes of a recorded trace to `write`, and gets the verdicts from
 * `end`. The trace's header and the options decide which settings the monitors get. Composites may be interleaved. Each has its own
 * `CompositeCheck`, whose memory does not grow with the length of the trace. The package exports this class, so its public names stay.
 *
 * A draft's `open` part has the properties that its file defines. A trace whose header names a draft of `GATE_FAMILY` is of a delegated
 * task.
 */

import { type Draft, parseDraft, REFERENCE } from '../../../model/composite/draft.ts';
import type { SwitchValue } from '../../../model/composite/switches.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import type { TimeUnit } from '../../../model/files/times.ts';
import { type Parsed, parsed } from '../../../model/input.ts';
import type { Observation, ObservationType } from '../../../model/observation.ts';
import { modelPropertiesOf } from '../../../model/system/claims.ts';
import { assumptionsUnder } from '../../../properties/claims.ts';
import {
  type MonitorSettings,
  monitorSettingsFor,
  type Property,
  type PropertyId,
} from '../../../properties/property.ts';
import { DELEGATION_PROPERTIES, PROPERTIES, SAGA_PROPERTIES, TESTED_PROPERTIES } from '../../../properties/registry.ts';
import type { TraceResult } from '../../../properties/results/trace-result.ts';
import { SAGA_FAMILY } from '../../sagas/model/draft.ts';
import { CompositeCheck } from './composite-check.ts';
import { CompositeChecks } from './composite-checks.ts';
import { ownProperty } from './own-properties.ts';
import { SagaHistory } from './saga-histories.ts';
import { TraceReader } from './trace-reader.ts';
import { TraceTimelines } from './trace-timelines.ts';
import { UnopenedComposites } from './unopened.ts';

export interface TraceCheckOptions {
  /**
   * This says what children act on, such as the log (`reread`) or the coordinator's word (`relay`). By default the trace's draft decides,
   * or else `reread`.
   */
  readonly trust?: SwitchValue<'decision_trust'>;
  /** The coordinator is not trusted. */
  readonly rogueCoordinator?: boolean;
  /** These properties are required even if the trace never exercises them. */
  readonly named?: readonly PropertyId[];
  /** This draft, with its readings, claims and properties, replaces the one in the trace's header. */
  readonly draft?: Draft;
  /** At most so many composites may be open at once. */
  readonly mostOpen?: number;
}

/** A task or a saga has other properties than a composite. The key is the observation that begins it. */
const PROPERTIES_BY_FIRST_LINE: Readonly<Partial<Record<ObservationType, readonly Property[]>>> = {
  'task.delegated': DELEGATION_PROPERTIES,
  'saga.started': SAGA_PROPERTIES,
};

export class TraceCheck {
  private readonly options: TraceCheckOptions;
  private readonly composites: CompositeChecks;
  private readonly timelines = new TraceTimelines();
  private readonly histories = new SagaHistory();
  private readonly reader: TraceReader;
  private readonly unopened: UnopenedComposites;
  /** These are the properties of a composite, with those that the user's draft adds. */
  private readonly properties: readonly Property[];
  private judgement: MonitorSettings = monitorSettingsFor(REFERENCE.switches, 'recorder');

  constructor(options: TraceCheckOptions = {}) {
    this.options = options;
    const userDefined = modelPropertiesOf(options.draft?.open?.properties ?? {}).map(ownProperty);
    this.properties = userDefined.length === 0 ? PROPERTIES : [...PROPERTIES, ...userDefined];
    this.composites = new CompositeChecks((first) => this.checkOf(first), options.mostOpen);
    this.reader = new TraceReader({
      header: ({ draft, complete }) => this.applyHeader(draft, complete === true),
      observation: (observation, line) => {
        this.timelines.add(observation);
        this.unopened.observe(observation, !this.composites.has(observation.composite));
        return this.composites.observe(observation, line);
      },
    });
    this.unopened = new UnopenedComposites(this.reader.unknown);
  }

  write(chunk: Uint8Array): Parsed<null> {
    return this.reader.write(chunk);
  }

  /** This is the unit of the trace's times if that is not milliseconds. The times are converted. */
  get timeUnit(): TimeUnit | undefined {
    return this.reader.clock.unit;
  }

  /** `file` is the name that the result shows. */
  end(file: string): Parsed<TraceResult> {
    const size = this.reader.end();
    if (!size.ok) return size;
    this.unopened.end();
    const unknownNames = this.reader.unknown.all();
    const unknown = unknownNames.length === 0 ? {} : { unknownNames };
    return parsed({ file, ...size.value, ...unknown, ...this.composites.results() });
  }

  private applyHeader(name: string | undefined, isComplete: boolean): Parsed<null> {
    const { trust } = this.options;
    /**
     * The source of the trace is our `model`, our test `harness`, or a real system (`recorder`). Our engines write complete traces, and say
     * so. A trace that only names a draft may be written by hand.
     */
    const witness = isComplete ? 'model' : 'recorder';
    /** No property of a delegated task or of a saga depends on its draft. */
    if ([GATE_FAMILY, SAGA_FAMILY].some(({ prefix }) => name?.startsWith(prefix))) {
      this.judgement = { ...this.judgement, witness, isComplete };
      return parsed(null);
    }
    const asked = this.options.draft;
    const draft: Parsed<Draft> | undefined =
      asked !== undefined ? parsed(asked) : name === undefined ? undefined : parseDraft(name);
    if (draft?.ok) this.judgement = { ...monitorSettingsFor(draft.value.switches, witness), isComplete };
    /** A complete trace without a draft is of a real system: it shows all real effects, but the parties' reports may be false. */
    if (name === undefined && isComplete) this.judgement = { ...this.judgement, witness: 'harness', isComplete };
    if (trust !== undefined)
      this.judgement = { ...this.judgement, readings: { ...this.judgement.readings, decision_trust: trust } };
    /** Children that act on the coordinator's message use two-phase commit with presumed abort, which does not record aborts. */
    if (trust === 'relay' && draft === undefined) this.judgement = { ...this.judgement, presumedAbort: true };
    if (draft === undefined || draft.ok || trust !== undefined) return parsed(null);
    return { ok: false, problems: draft.problems.map((problem) => ({ ...problem, pointer: '/draft' })) };
  }

  /** Creates the check of a composite, a delegated task or a saga. The first observation shows which of these it is. */
  private checkOf(first: Observation): CompositeCheck {
    const { composite: name, type } = first;
    /** In a trace of our harness, `tested` names the side of a delegated task that is the real program. */
    const side = first.type === 'task.delegated' ? first.tested : undefined;
    const { draft, named = [] } = this.options;
    const rogueCoordinator = this.options.rogueCoordinator === true || draft?.switches.coordinator === 'rogue';
    const properties =
      side === undefined ? (PROPERTIES_BY_FIRST_LINE[type] ?? this.properties) : TESTED_PROPERTIES[side];
    const demands = {
      judgement: this.judgement,
      rogueCoordinator,
      named,
      unknown: this.reader.unknown,
      ...(draft !== undefined && { assumptionsOf: (property: Property) => assumptionsUnder(property, draft) }),
    };
    return new CompositeCheck(
      name,
      demands,
      properties,
      this.timelines,
      type === 'saga.started' ? this.histories : undefined,
    );
  }
}
