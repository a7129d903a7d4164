/** Compares two drafts of which one has roles or properties of its own: as systems of the open engine, in each setting. */

import { NO_CLOCK } from '../../../extras/own-models/drafts-with-roles/model.ts';
import { endScenes, hasOwnFaults, systemOfSearch } from '../../../extras/own-models/drafts-with-roles/searches.ts';
import { OpenCompositeSystem } from '../../../extras/own-models/drafts-with-roles/system.ts';
import { isSought, verdictIn } from '../../../extras/own-models/drafts-with-roles/verification.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import type { Property } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import type { ComparedProperty, ComparedVerdict, ComparisonResult } from '../../../properties/results/result.ts';
import { FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { boundsOfSetting, plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { settingsFor } from '../../../sims/systems/composite/model-checked/settings.ts';
import { whyNotJudged } from '../../../sims/systems/composite/switch-support.ts';
import type { Setup } from '../../authors/comparison/generic-comparison.ts';
import type { ComparisonOptions, Pair } from '../../authors/comparison/options.ts';
import { changeBetween, comparisonOfSystems } from './compared-systems.ts';

/** A wrong draft may have endlessly many states that show nothing new. */
const AMPLE_STATES = 50_000;

export function setupsOf(
  drafts: Pair<Draft>,
  { children, allowed }: ComparisonOptions,
  onlyOwn: boolean,
): readonly Setup[] {
  const act = plainAct(children);
  const about = { act, mode: 'search', onlyOwn, ownFaults: false } as const;
  const settings = settingsFor(drafts, allowed).filter(
    (each) => each.children === undefined && each.bounds.composites !== 2,
  );
  const areOwed =
    !onlyOwn || drafts.some(({ open }) => Object.values(open?.properties ?? {}).some(({ kind }) => kind === 'leadsTo'));
  const ownFaults = drafts.some(hasOwnFaults);
  const ends =
    allowed === undefined
      ? endScenes(plainAct(Math.max(2, children)), drafts)
      : [{ name: 'with the allowed faults', act: plainAct(2), bounds: allowed, ownFaults }];
  return [
    ...settings.map((setting) => ({ name: setting.name, search: { ...about, bounds: boundsOfSetting(setting) } })),
    ...(ownFaults
      ? [{ name: "the faults of the draft's roles", search: { ...about, bounds: FAULT_FREE, ownFaults } }]
      : []),
    ...(areOwed ? ends : []).map(({ name, ...scene }) => ({
      name: `how it ends, ${name}`,
      search: { ...scene, mode: 'ends', onlyOwn } as const,
    })),
  ];
}

/** `onlyOwn`: the composite's properties are left to the tuned engine. Undefined if the comparison was stopped. */
export async function compareOpenDrafts(
  drafts: Pair<Draft>,
  options: ComparisonOptions,
  onlyOwn: boolean,
): Promise<ComparisonResult | undefined> {
  const { children, mostStates, stop, progress } = options;
  const setups = setupsOf(drafts, options, onlyOwn);
  const limits = { mostStates, mostBytes: Number.POSITIVE_INFINITY, symmetry: true, ample: AMPLE_STATES };
  const seen: (Setup & ComparisonResult)[] = [];
  for (const setup of setups) {
    const { search } = setup;
    const systems = [systemOfSearch(drafts[0], search), systemOfSearch(drafts[1], search)] as const;
    const compared = await comparisonOfSystems(systems, { ...limits, liveness: search.mode === 'ends' }, options);
    if (compared === undefined || stop()) return undefined;
    progress(seen.push({ ...setup, ...compared }), setups.length);
  }
  const judged = drafts.flatMap((draft) =>
    new OpenCompositeSystem(draft).properties.slice(onlyOwn ? PROPERTIES.length : 0),
  );
  const searchesOf = ({ kind }: Property) =>
    seen.filter(({ search }) => (search.mode === 'search') === (kind === 'safety'));
  const verdictOf = (property: Property, side: 0 | 1): ComparedVerdict => {
    const found = searchesOf(property)
      .flatMap(({ properties }) =>
        properties.flatMap((each) => (each.property === property.id ? [each.verdicts[side]] : [])),
      )
      .toSorted((a, b) => (a.steps ?? 0) - (b.steps ?? 0));
    const why = property.id === 'TB' ? NO_CLOCK : 'it is not claimed';
    const none = { verdict: 'not judged', claimed: false, steps: null, upTo: null, runs: null, why } as const;
    const verdict = verdictIn(found, isSought(drafts[side], property)) ?? none;
    const beyond = whyNotJudged('generic', drafts[side], property.id);
    return beyond === undefined || verdict.verdict === 'violated'
      ? verdict
      : { ...verdict, verdict: 'not judged', why: beyond };
  };
  const changes = [...new Map(judged.map((each) => [each.id, each])).values()].map((property) => {
    const verdicts = [verdictOf(property, 0), verdictOf(property, 1)] as const;
    /** The steps of a role are steps of a schedule too, so a longer or shorter one says nothing. */
    const compared: ComparedProperty = { property: property.id, verdicts, change: changeBetween(verdicts, true) };
    const schedules = searchesOf(property)
      .flatMap(({ name, schedules }) => schedules.map((each) => ({ ...each, setting: name })))
      .filter((each) => each.property === property.id && compared.change === (each.falls === 1 ? 'broken' : 'repaired'))
      .toSorted((a, b) => a.schedule.length - b.schedule.length);
    return { compared, schedules: schedules.slice(0, 1) };
  });
  return {
    drafts: [drafts[0].name, drafts[1].name],
    children,
    settings: seen.flatMap(({ name, settings }) =>
      settings.map((each) => ({ ...each, name: `${onlyOwn ? 'own properties: ' : ''}${name}` })),
    ),
    properties: changes.map(({ compared }) => compared),
    schedules: changes.flatMap(({ schedules }) => schedules),
  };
}
