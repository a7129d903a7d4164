/**
 * Compares two drafts of which one has roles or properties of its own, by searches of the open engine. Its schedules are
 * shortest in its own steps, so one that is only shorter or longer counts as no change.
 */
import type { Draft } from '../../model/composite/draft.ts';
import { PROPERTIES } from '../../properties/registry.ts';
import { registrySteps } from '../../properties/registry-steps.ts';
import type {
  ComparedProperty,
  ComparedVerdict,
  ComparisonResult,
  TellingSchedule,
} from '../../properties/results/comparison-result.ts';
import { sentence, type Verified } from '../explorer/verified.ts';
import { walkAgain } from '../open/replayed-walk.ts';
import { Space } from '../open/space.ts';
import { CALM } from '../systems/composite/explored/bounds.ts';
import { boundsOfSetting, plainAct } from '../systems/composite/explored/scene.ts';
import { SETTINGS } from '../systems/composite/explored/settings.ts';
import {
  endScenes,
  hasOwnFaults,
  type OpenSearch,
  searching,
  systemOfSearch,
} from '../systems/composite/open/searches.ts';
import { OpenCompositeSystem } from '../systems/composite/open/system.ts';
import { isSought, verdictIn } from '../systems/composite/open/verification.ts';
import type { ComparisonOptions, Pair } from './compared-scenes.ts';

interface Setup {
  readonly name: string;
  readonly search: OpenSearch;
}

/** A wrong draft may have endlessly many states that show nothing new. */
const AMPLE_STATES = 50_000;

function setupsOf(drafts: Pair<Draft>, children: number, onlyOwn: boolean): readonly Setup[] {
  const act = plainAct(children);
  const about = { act, mode: 'search', onlyOwn, ownFaults: false } as const;
  const settings = SETTINGS.filter(
    (each) =>
      each.children === undefined &&
      each.bounds.composites === undefined &&
      (each.when === undefined || drafts.some(each.when)),
  );
  const areOwed =
    !onlyOwn || drafts.some(({ open }) => Object.values(open?.properties ?? {}).some(({ kind }) => kind === 'leadsTo'));
  const ownFaults = drafts.some(hasOwnFaults);
  return [
    ...settings.map((setting) => ({ name: setting.name, search: { ...about, bounds: boundsOfSetting(setting) } })),
    ...(ownFaults ? [{ name: "the faults of the draft's roles", search: { ...about, bounds: CALM, ownFaults } }] : []),
    ...(areOwed ? endScenes(plainAct(2), ownFaults) : []).map(({ name, ...scene }) => ({
      name: `how it ends, ${name}`,
      search: { ...scene, mode: 'ends', onlyOwn } as const,
    })),
  ];
}

/** `onlyOwn`: the composite's properties are left to the tuned engine. Undefined if the comparison was stopped. */
export async function compareOpenDrafts(
  drafts: Pair<Draft>,
  { children, mostStates, stop, progress, pause }: ComparisonOptions,
  onlyOwn: boolean,
): Promise<ComparisonResult | undefined> {
  const setups = setupsOf(drafts, children, onlyOwn);
  const limits = { mostStates, mostBytes: Number.POSITIVE_INFINITY, symmetry: true, ample: AMPLE_STATES };
  const seen: (readonly (Verified | undefined)[])[] = [];
  for (const { search } of setups) {
    const pair: (Verified | undefined)[] = [];
    for (const draft of drafts) {
      const slices = onlyOwn && draft.open === undefined ? undefined : searching(draft, search, limits);
      let slice = slices?.next();
      for (await pause?.(); slice?.done === false && !stop(); await pause?.()) slice = slices?.next();
      if (stop()) return undefined;
      pair.push(slice?.done === true ? slice.value : undefined);
    }
    progress(seen.push(pair), setups.length);
  }
  const systems = drafts.map((draft) => new OpenCompositeSystem(draft));
  const all = new Map(
    systems
      .flatMap(({ properties }) => properties.slice(onlyOwn ? PROPERTIES.length : 0))
      .map((each) => [each.id, each]),
  );
  all.delete('TB');
  const shortest = (id: string, side: 0 | 1) =>
    seen
      .flatMap((pair, index) => {
        const { result, walks = [] } = pair[side] ?? {};
        const place = result?.failures.findIndex(({ property }) => property === id) ?? -1;
        const [summary, walk] = [result?.failures[place], walks[place]];
        return summary === undefined || walk === undefined ? [] : [{ summary, walk, setup: setups[index] as Setup }];
      })
      .toSorted((a, b) => a.summary.steps - b.summary.steps)[0];
  const verdictOf = (id: string, side: 0 | 1): ComparedVerdict => {
    const system = systems[side] as OpenCompositeSystem;
    const property = system.properties.find((each) => each.id === id);
    const none = { steps: null, upTo: null, runs: null };
    if (property === undefined) return { verdict: 'not exercised', claimed: false, ...none };
    const mode = property.kind === 'safety' ? 'search' : 'ends';
    const results = seen.flatMap((pair, index) =>
      setups[index]?.search.mode === mode ? (pair[side]?.result ?? []) : [],
    );
    const found = results.flatMap(({ properties }) => properties.filter((each) => each.property === id));
    const { verdict = 'not exercised' } = verdictIn(found, isSought(drafts[side], property)) ?? {};
    const steps = verdict === 'violated' ? (shortest(id, side)?.summary.steps ?? null) : null;
    return { verdict, claimed: system.isRequired(property), ...none, steps };
  };
  const properties = [...all.keys()].map((id): ComparedProperty => {
    const verdicts = [verdictOf(id, 0), verdictOf(id, 1)] as const;
    const [was, is] = verdicts.map(({ verdict }) => verdict === 'violated');
    return { property: id, verdicts, change: was === is ? 'same' : is ? 'broken' : 'repaired' };
  });
  const schedules = properties.flatMap(({ property: id, change }): TellingSchedule[] => {
    const falls = change === 'broken' ? 1 : 0;
    const found = change === 'same' ? undefined : shortest(id, falls);
    if (found === undefined) return [];
    const { rule, clauses, schedule, timeline } = found.summary;
    const about = {
      property: id,
      rule,
      clauses,
      falls,
      setting: found.setup.name,
      schedule,
      ...(timeline && { timeline }),
    } as const;
    const otherDraft = drafts[falls === 0 ? 1 : 0];
    /** Only the tables of the other draft's file are at hand. */
    if (otherDraft.open === undefined && otherDraft.written !== undefined)
      return [{ ...about, parting: { common: 0, instead: [] } }];
    const { compiled } = systemOfSearch(otherDraft, found.setup.search);
    const { trace } = walkAgain(
      new Space(compiled, { isExact: found.walk.setting.isExact === true, symmetry: false }),
      found.walk.schedule,
    ).walk;
    const other = registrySteps(trace)
      .flatMap((index) => trace[index] ?? [])
      .map(sentence);
    const common = schedule.findIndex(({ text }, index) => other[index] !== text);
    const parting = common < 0 ? null : { common, instead: other.slice(common) };
    return [{ ...about, parting }];
  });
  const upTo = (each: Verified | undefined) => ((each?.result.bounded ?? null) === null ? null : 0);
  return {
    drafts: [drafts[0].name, drafts[1].name],
    children,
    settings: seen.map(([first, second], index) => ({
      name: `${onlyOwn ? 'own properties: ' : ''}${setups[index]?.name}`,
      states: [first?.result.states ?? 0, second?.result.states ?? 0],
      upTo: [upTo(first), upTo(second)],
    })),
    properties,
    schedules,
  };
}
