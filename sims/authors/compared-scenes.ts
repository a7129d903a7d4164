/** What the searches of two drafts in the same settings come to: verdicts, changes, and a schedule for each change. */
import type { Observation } from '../../model/observation.ts';
import { withCauses } from '../../properties/derived-causes.ts';
import type { PropertyId } from '../../properties/property.ts';
import { property } from '../../properties/registry.ts';
import { arrowOf, registrySteps } from '../../properties/registry-steps.ts';
import type { ComparedProperty, ComparedVerdict, TellingSchedule } from '../../properties/results/result.ts';
import { violationTimeline } from '../../properties/timeline.ts';
import { partingOf } from '../explorer/parting.ts';
import type { Rows } from '../explorer/rows.ts';
import { sentence } from '../explorer/verified.ts';
import type { Judged } from '../explorer/way-timeline.ts';
import type { Fallen, Scene } from '../systems/composite/explored/scene.ts';

export type Pair<T> = readonly [T, T];

export interface ComparisonOptions {
  readonly children: number;
  /** Limit per setting and draft. */
  readonly mostStates: number;
  readonly stop: () => boolean;
  readonly progress: (done: number, of: number) => void;
  /** Awaited between two slices of a search in this thread, so that an interruption is heard. */
  readonly pause?: () => Promise<unknown>;
  /** Receives a message about a change that had no effect. */
  readonly idle?: (text: string) => void;
}

/** For each difference the shortest schedule that shows it. `tell` gets the place of its setting in `scenes`. */
export function schedulesOf(
  scenes: readonly Pair<Scene>[],
  verdicts: readonly ComparedProperty[],
  tell: (fallen: Fallen, falls: 0 | 1, index: number) => TellingSchedule,
): readonly TellingSchedule[] {
  return verdicts
    .filter(({ change }) => change !== 'same')
    .flatMap(({ property: id, change }) => {
      const falls = change === 'broken' || change === 'sooner' ? 1 : 0;
      const found = shortest(
        id,
        scenes.map((pair) => pair[falls]),
      );
      return found === undefined ? [] : [tell(found.fallen, falls, found.index)];
    });
}

export function verdictOf(id: PropertyId, claimed: boolean, scenes: readonly Scene[]): ComparedVerdict {
  const found = shortest(id, scenes);
  if (found !== undefined)
    return { verdict: 'violated', claimed, steps: found.fallen.way.length, upTo: null, runs: null };
  const isExercised = scenes.some(({ exercised }) => exercised.includes(id));
  if (!isExercised) return { verdict: 'not exercised', claimed, steps: null, upTo: null, runs: null };
  const seen = scenes.flatMap(({ upTo }) => upTo ?? []);
  if (seen.length === 0) return { verdict: 'held', claimed, steps: null, upTo: null, runs: null };
  return { verdict: 'not judged', claimed, steps: null, upTo: Math.min(...seen), runs: null };
}

function shortest(
  id: string,
  scenes: readonly Scene[],
): { readonly index: number; readonly fallen: Fallen } | undefined {
  return scenes
    .flatMap(({ fallen }, index) =>
      fallen.filter((each) => each.property === id).map((each) => ({ index, fallen: each })),
    )
    .toSorted((a, b) => a.fallen.way.length - b.fallen.way.length || a.index - b.index)[0];
}

export function changeOf(first: ComparedVerdict, second: ComparedVerdict): ComparedProperty['change'] {
  if (first.steps === second.steps) return 'same';
  if (first.steps === null) return 'broken';
  if (second.steps === null) return 'repaired';
  return second.steps < first.steps ? 'sooner' : 'later';
}

/** Where a schedule was found. */
interface Found {
  readonly setting: string;
  /** The same setting under the other draft. */
  readonly other: Rows;
  readonly nameOf: (place: number) => string;
  readonly judged: Judged;
}

export function tellingSchedule(
  { property: id, way }: Fallen,
  falls: 0 | 1,
  { setting, other, nameOf, judged }: Found,
): TellingSchedule {
  const { rule, clauses } = property(id);
  const parting = partingOf(other, way, nameOf);
  const cut = way.trace.slice(0, way.at + 1);
  const counted = registrySteps(cut);
  /** Observations of the steps that both drafts take, including those before the first step. */
  const before = way.steps
    .slice(parting?.common ?? way.steps.length)
    .reduce((sum, { said }) => sum - said.length, way.trace.length);
  const common = counted.filter((index) => index < before).length;
  const instead = parting === null ? [] : [...way.trace.slice(0, before), ...parting.instead];
  return {
    property: id,
    rule,
    clauses,
    falls,
    setting,
    schedule: counted.flatMap((index) => {
      const observation = cut[index];
      return observation === undefined ? [] : [{ text: sentence(observation), ...arrowOf(observation) }];
    }),
    parting:
      parting === null
        ? null
        : {
            common,
            instead: inWords(instead, before),
          },
    timeline: violationTimeline(withCauses(cut), {
      property: property(id),
      properties: judged.properties,
      judgement: judged.judgement,
      clock: 'steps',
    }),
  };
}

/** The registry steps from a position on, or the last observation if there are none. */
function inWords(trace: readonly Observation[], from: number): readonly string[] {
  const steps = registrySteps(trace).flatMap((index) => (index < from ? [] : (trace[index] ?? [])));
  const last = trace.length > from ? trace.slice(-1) : [];
  return (steps.length > 0 ? steps : last).map(sentence);
}
