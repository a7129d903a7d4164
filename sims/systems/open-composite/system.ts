/**
 * Makes a composite under a draft with functions (added roles or properties) available to the commands as a `System`. `genericComposite` wraps one
 * model. `GenericCompositeSystem` repeats the seeded runs that releases up to 0.13 have stored, with a model for each act. New runs use `on-tables/`.
 *
 * `sent` is what identifies the system to a job, and `replayedUnder` is the `--draft` that a replay needs. `ownsStimuli` says that the model defines
 * which events can happen, so a replay that meets other ones blames the model. `keepInThread` keeps the jobs out of worker threads, since functions
 * cannot be sent there. The property TB bounds time, which this engine cannot check.
 */

import type * as z from 'zod';
import type { Draft } from '../../../model/composite/draft.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { Observation } from '../../../model/observation.ts';
import { modelPropertiesOf } from '../../../model/system/claims.ts';
import { type MonitorSettings, monitorSettingsFor, type Property } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import { type Act, actSchema, whyNotSimulable, withChildren } from '../../composite/act.ts';
import { claimProperty } from '../../generic/compiled.ts';
import { type GenericScenario, genericScenarioSchema } from '../../generic/scenario.ts';
import type { GenericSimulator } from '../../generic/simulator.ts';
import { GenericSystem } from '../../generic/system.ts';
import type { Recorder } from '../../run/observations/recorder.ts';
import { keepInThread } from '../../run/systems/in-thread.ts';
import type { SystemKind } from '../../run/systems/kind.ts';
import { SystemWithDefaults } from '../../run/systems/plain-system.ts';
import type { CampaignFault, System } from '../../system.ts';
import { type CompositeBounds, FAULT_FREE } from '../composite/model-checked/bounds.ts';
import { compositeBounds, compositeSettingSchema } from '../composite/model-checked/explorable.ts';
import { canComeUp, isLeftOut, isRequired } from '../composite/required.ts';
import { whyNotJudged } from '../composite/switch-support.ts';
import { type CompositeModelSetting, compositeJudging, compositeModel } from './model.ts';

const FAILURE_FILE = { format: 'composite-finality/open-composite-failure', version: 1 } as const;

/** `monitors` are the built-in properties to check; the draft's own are always checked. `stored` goes into failure files. */
export function genericComposite(
  draft: Draft,
  setting: CompositeModelSetting,
  monitors: readonly Property[],
  stored: object = {},
): GenericSystem {
  const system = new GenericSystem({
    name: draft.name,
    digest: draft.written?.digest ?? '',
    model: compositeModel(draft, setting),
    judging: compositeJudging(draft, setting, monitors),
    stored,
  });
  /** The header of a trace names the draft that the file starts from. */
  return Object.assign(system, { written: draft.written });
}

/** The faults that a seeded run may have. Each run draws a few of them. */
const IN_RUNS: CompositeBounds = {
  ...FAULT_FREE,
  logAccess: 'split',
  coordinatorCrashes: 2,
  childCrashes: 2,
  logOutages: 2,
  lostReplies: 'all',
  refusedWithoutValue: true,
  unreachable: true,
  refusals: true,
  storeDown: true,
  atOnce: true,
  replica: true,
  attacks: 1,
  revocations: 1,
  stops: 1,
  operatorActs: 1,
  impatience: 1,
  rogueActs: 2,
  logRestarts: 1,
  logCollections: 1,
};

/** A run's saved choices mean something else under other faults. So an act with other than the usual faults names them, also in a failure file. */
const simulatedActSchema = actSchema.extend({
  faults: compositeSettingSchema.pick({ allow: true, logAccess: true }).optional(),
});
type SimulatedAct = z.infer<typeof simulatedActSchema>;

const boundsOf = ({ faults }: SimulatedAct): Parsed<CompositeBounds> =>
  faults === undefined ? parsed(IN_RUNS) : compositeBounds(faults);

export class GenericCompositeSystem
  extends SystemWithDefaults<Act, GenericScenario>
  implements System<Act, GenericScenario>
{
  readonly draft: Draft;
  readonly name: string;
  readonly sent: Pick<Draft, 'name' | 'written'>;
  readonly replayedUnder: string;
  readonly failureFile = FAILURE_FILE;
  readonly ownsStimuli = true;
  readonly properties: readonly Property[];
  override readonly judgement: MonitorSettings;
  private readonly byAct = new Map<string, GenericSystem>();

  constructor(draft: Draft) {
    super();
    const { name, written } = draft;
    this.draft = draft;
    this.name = name;
    this.sent = { name, ...(written && { written }) };
    this.replayedUnder = name;
    this.properties = [...PROPERTIES, ...modelPropertiesOf(draft.open?.properties ?? {}).map(claimProperty)];
    this.judgement = monitorSettingsFor(draft.switches);
    keepInThread(this);
  }

  override isRequired(property: Property): boolean {
    return !this.isLeftOut(property) && isRequired(property, this.draft);
  }

  override isLeftOut(property: Property): boolean {
    return property.id === 'TB' || isLeftOut(property, this.draft);
  }

  cannotPass({ id }: Property): boolean {
    return whyNotJudged('generic', this.draft, id) !== undefined;
  }

  override canComeUp(property: Property, act: Act): boolean {
    return canComeUp(property, act);
  }

  simulation(act: Act, scenario: GenericScenario): GenericSimulator {
    return this.systemFor(act).simulation(act, scenario);
  }

  trace(recorder: Recorder, act: Act, end?: number): readonly Observation[] {
    return this.systemFor(act).trace(recorder, act, end);
  }

  /** Offers a smaller act for shrinking. Saved choices are named by party, so only the last child can go, and none if the draft's properties might name it. */
  override simpler(act: Act, scenario: GenericScenario): readonly (readonly [Act, GenericScenario])[] {
    const { length } = act.children;
    return length > 2 && this.properties.length === PROPERTIES.length
      ? [[withChildren(act, (index) => index < length - 1), scenario]]
      : [];
  }

  size(act: Act): readonly [number] {
    return [act.children.length];
  }

  nameOf({ compositeId }: Act): string {
    return compositeId;
  }

  /** Whether a fault of the composite can occur depends on the draft, so a campaign requires only the faults of the added roles. */
  faults(act: Act, scenarios: readonly GenericScenario[]): readonly CampaignFault[] {
    const roles = Object.keys(this.draft.open?.roles ?? {});
    const isOwn = ({ name }: CampaignFault) => roles.some((role) => name.endsWith(` ${role}`));
    return this.systemFor(act)
      .faults(act, scenarios)
      .map((fault) => (fault.use === 'required' && !isOwn(fault) ? { ...fault, use: 'optional' } : fault));
  }

  private systemFor(act: SimulatedAct): GenericSystem {
    return this.byAct.getOrInsertComputed(JSON.stringify(act), () => this.makeSystem(act));
  }

  private makeSystem(act: SimulatedAct): GenericSystem {
    const bounds = boundsOf(act);
    if (!bounds.ok) throw new RangeError(`${act.faults?.allow} is no list of faults`);
    return genericComposite(this.draft, { act, bounds: bounds.value, mode: 'run' }, PROPERTIES);
  }
}

export const GENERIC_COMPOSITE: SystemKind<Act, GenericScenario> = {
  name: 'open composite',
  failureFile: FAILURE_FILE,
  act: simulatedActSchema,
  scenario: genericScenarioSchema,
  propertyIds: null,
  named: (name: string): Parsed<System<Act, GenericScenario>> =>
    refused('/draft', `${name} has functions, which only its file says`, `name it: --draft ${name}`),
  misfit(system, act) {
    const bounds = boundsOf(act);
    return bounds.ok
      ? whyNotSimulable(act, (system as GenericCompositeSystem).draft.switches.profile)
      : bounds.problems[0];
  },
};
