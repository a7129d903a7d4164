/**
 * Makes the *survey* of `finality compare` for a draft that adds roles or properties: the generic engine searches it for all its properties at once. A
 * `GenericSearchSetting` is one such search, for safety (mode `search`) or liveness (`ends`). `open` holds the roles and properties of a draft's file. A
 * result's `bounded` says why its search is incomplete, and `gaps` says why a property is not settled.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { Property } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { BASELINE, CHANGED, type ComparedSide, otherSide } from '../../../../properties/results/result.ts';
import type { Act } from '../../../../sims/composite/act.ts';
import { verifyingGeneric } from '../../../../sims/generic/verification.ts';
import type { VerificationOutput } from '../../../../sims/model-checker/verification-result.ts';
import type { CompositeBounds } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { isLeftOut } from '../../../../sims/systems/composite/required.ts';
import { whyNotJudged } from '../../../../sims/systems/composite/switch-support.ts';
import { systemOnTables } from '../../../../sims/systems/open-composite/on-tables/simulated.ts';
import {
  hasOwnFaults,
  monitorsOf,
  smallLivenessSettings,
  systemOfSearch,
} from '../../../../sims/systems/open-composite/searches.ts';
import { isSometimesProperty, verdictIn } from '../../../../sims/systems/open-composite/verification.ts';
import { type ComparedViolation, TOO_MANY_STATES } from '../../claims/search.ts';
import { runUnlessStopped } from '../../judge/plan.ts';
import { hasOneComposite, safetySettings } from '../composite-settings.ts';
import type { PropertyPlan } from '../judgment.ts';
import type { ComparisonOptions, Pair } from '../options.ts';
import type { Survey } from '../surveys.ts';
import { counterexampleOnBoth } from './counterexamples.ts';

/** A setup is the generic engine's form of a setting. Its `mode` takes the place of the setting's `judgedBy`. */
export interface GenericSearchSetting {
  readonly name: string;
  readonly search: {
    readonly act: Act;
    readonly bounds: CompositeBounds;
    /** `ends` judges liveness, and `search` all else. */
    readonly mode: 'search' | 'ends';
    /** Only the properties that the file of the searched draft adds are checked, and none of the built-in ones. */
    readonly onlyOwn: boolean;
    /** The roles that the file of the searched draft adds may have the faults that the file gives them. */
    readonly ownFaults?: boolean;
  };
}

/** The generic engine searches only the properties that a draft has and claims. */
export type GenericSurvey = Survey & Required<Pick<PropertyPlan, 'isClaimed' | 'whyUnjudged'>>;

/** A search that has found a violation ends at this many states, since a wrong draft may have endlessly many. */
const MAX_STATES_AFTER_VIOLATION = 50_000;

/** Lists the searches. Those for safety have the same faults and numbers of children as for a draft without roles, so adding a role weakens no check. */
export function genericSearchSettingsOf(
  drafts: Pair<Draft>,
  options: ComparisonOptions,
  onlyOwn: boolean,
): readonly GenericSearchSetting[] {
  const { children, allowed } = options;
  const about = { act: plainAct(children), mode: 'search', onlyOwn, ownFaults: false } as const;
  const settings = safetySettings(drafts, options).filter(hasOneComposite);
  const needsLiveness =
    !onlyOwn || drafts.some(({ open }) => Object.values(open?.properties ?? {}).some(({ kind }) => kind === 'leadsTo'));
  const ownFaults = drafts.some(hasOwnFaults);
  const ends =
    allowed === undefined
      ? smallLivenessSettings(plainAct(Math.max(2, children)), drafts)
      : [{ name: 'with the allowed faults', act: plainAct(2), bounds: allowed, ownFaults }];
  return [
    ...settings.map(({ name, act, bounds }) => ({ name, search: { ...about, act, bounds } })),
    ...(ownFaults
      ? [{ name: "the faults of the draft's roles", search: { ...about, bounds: FAULT_FREE, ownFaults } }]
      : []),
    ...(needsLiveness ? ends : []).map(({ name, ...sizeAndFaults }) => ({
      name: `how it ends, ${name}`,
      search: { ...sizeAndFaults, mode: 'ends', onlyOwn } as const,
    })),
  ];
}

/** If `onlyOwn` is true, the built-in properties are left to the specialised engines. */
export function genericSurvey(drafts: Pair<Draft>, options: ComparisonOptions, onlyOwn: boolean): GenericSurvey {
  const systems = drafts.map(systemOnTables);
  const propertyIn = (side: ComparedSide, id: string): Property | undefined =>
    systems[side]?.properties.slice(onlyOwn ? PROPERTIES.length : 0).find((each) => each.id === id);
  const isRequired = (side: ComparedSide, id: string): boolean | undefined => {
    const property = propertyIn(side, id);
    return property && systems[side]?.isRequired(property);
  };
  return {
    checks: (id) =>
      id !== PROPERTY_NEEDING_CLOCK && (propertyIn(BASELINE, id) ?? propertyIn(CHANGED, id)) !== undefined,
    // A property that a draft has dropped counts as claimed if the other draft claims it.
    isClaimed: (side, id) => (isRequired(side, id) ?? isRequired(otherSide(side), id)) === true,
    whyUnjudged(side, id) {
      const property = propertyIn(side, id);
      if (property === undefined) return 'it has no such property';
      const isBuiltIn = PROPERTIES.includes(property);
      if (isBuiltIn && isLeftOut(property, drafts[side])) return 'it is not claimed';
      return whyNotJudged('generic', drafts[side], property.id);
    },
    async run(side, ids, ended) {
      const properties = ids.flatMap((id) => propertyIn(side, id) ?? []);
      const setups = genericSearchSettingsOf(drafts, options, onlyOwn)
        .map((setup) => (onlyOwn ? { ...setup, name: `own properties: ${setup.name}` } : setup))
        .filter((setup) => !ended.includes(setup.name) && properties.some((each) => isCheckedIn(setup, each)));
      const searched: Searched[] = [];
      for (const setup of setups) {
        if (options.stop()) return { settings: [] };
        searched.push({ setup, verified: await searchOf(drafts[side], setup, ids, options) });
        options.progress(searched.length, setups.length);
      }
      const found = properties.flatMap((property) => findingOn(property, searched, drafts[side]) ?? []);
      return {
        counterexamples: found.flatMap((each) =>
          each.verdict === 'violated' ? [violationOf(each, side, drafts)] : [],
        ),
        exercised: found.flatMap(({ verdict, property }) => (verdict === 'held' ? [property] : [])),
        gaps: new Map(
          found.flatMap((each) =>
            each.verdict === 'not judged' ? [[each.property, whyOf(each) ?? TOO_MANY_STATES]] : [],
          ),
        ),
        settings: searched.map(({ setup: { name }, verified: { result } }) => ({
          name,
          states: result.states,
          upTo: result.bounded === null ? null : result.depth,
        })),
      };
    },
  };
}

/** The id of the one built-in property that needs a clock, which only seeded runs have. */
const PROPERTY_NEEDING_CLOCK = 'TB';

interface Searched {
  readonly setup: GenericSearchSetting;
  readonly verified: VerificationOutput;
}

const isCheckedIn = ({ search }: GenericSearchSetting, { kind }: Property): boolean =>
  (search.mode === 'search') === (kind === 'safety');

function searchOf(
  draft: Draft,
  { search }: GenericSearchSetting,
  ids: readonly string[],
  options: ComparisonOptions,
): Promise<VerificationOutput> {
  const monitors = monitorsOf(draft, search).filter(({ id }) => ids.includes(id));
  const limits = {
    mostStates: options.mostStates,
    mostBytes: Number.POSITIVE_INFINITY,
    ample: MAX_STATES_AFTER_VIOLATION,
  };
  const settings = { ...limits, symmetry: true, liveness: search.mode === 'ends' };
  return runUnlessStopped(verifyingGeneric(systemOfSearch(draft, search, monitors), settings), options);
}

/** What the searches say of a property together. Of several violations, it is the shortest one. */
function findingOn(property: Property, searched: readonly Searched[], draft: Draft) {
  const findings = searched
    .filter(({ setup }) => isCheckedIn(setup, property))
    .flatMap((each) => {
      const { properties, failures } = each.verified.result;
      const steps = failures.find((failure) => failure.property === property.id)?.steps ?? null;
      return properties
        .filter((judged) => judged.property === property.id)
        .map((judged) => ({ ...judged, ...each, steps }));
    })
    .toSorted((a, b) => (a.steps ?? 0) - (b.steps ?? 0));
  return verdictIn(findings, isSometimesProperty(draft, property));
}

type PropertyFinding = NonNullable<ReturnType<typeof findingOn>>;

const whyOf = ({ verified, excuse }: PropertyFinding): string | undefined =>
  verified.result.bounded ?? excuse ?? undefined;

/** The steps of added roles count too, so this counterexample is not marked as a shortest one. */
function violationOf(finding: PropertyFinding, side: ComparedSide, drafts: Pair<Draft>): ComparedViolation {
  const { property, steps, setup, verified } = finding;
  const systems = [
    systemOfSearch(drafts[BASELINE], setup.search),
    systemOfSearch(drafts[CHANGED], setup.search),
  ] as const;
  const [run] = counterexampleOnBoth(property, side, verified, systems);
  return {
    property,
    steps,
    run: run && { ...run, setting: setup.name },
    why: steps === null ? whyOf(finding) : undefined,
  };
}
