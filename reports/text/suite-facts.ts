/** The facts about a program that `finality test` has put through the suite of named cases for its role. */
import type { ConformanceResult, RandomResult } from '../../properties/results/result.ts';
import { countWithNoun } from '../characters.ts';
import type { LabelledFact } from './conclusion.ts';

/** Hooks are a vendor's functions, from which our library makes a sink. */
export const isTestOfSink = ({ role }: ConformanceResult): boolean => role === 'sink' || role === 'hooks';

export function suiteFacts(result: ConformanceResult): readonly LabelledFact[] {
  const { role, suite, requirements, profile, level, coverage, random } = result;
  const [walkedPaths] = coverage.paths;
  return [
    targetFact(result),
    ['Suite', `${suite} for ${requirements}, level ${level}`],
    ...(profile === null ? [] : [['Profile', profileText(role, profile)] as const]),
    ...(random === null ? [] : [['Schedules', schedulesText(random)] as const]),
    ...(walkedPaths === 0 ? [] : [['Machine', coverageText(coverage)] as const]),
  ];
}

/** The field `sink` holds what the program has said about itself, whatever its role is. */
function targetFact(result: ConformanceResult): LabelledFact {
  const { target, role, sink } = result;
  const name = sink === null ? 'never answered' : [`${sink.name} ${sink.version}`, sink.sinkId ?? []].flat().join(', ');
  if (!isTestOfSink(result)) return ['Target', `${role} ${target} (${name})`];
  const withoutScheme = target.replace(/^(hooks:)?(module:(\.\/)?)?/, '');
  /** Hooks have no name of their own. */
  return ['Tested', role === 'hooks' && sink !== null ? withoutScheme : `${withoutScheme} (${name})`];
}

/** How much of the role's state machine the cases have covered. Each field has the covered number and the total. */
const coverageText = ({ paths, states, transitions }: ConformanceResult['coverage']): string =>
  `${paths.join(' of ')} paths of the statecharts walked: ${states.join(' of ')} states, ${transitions.join(' of ')} transitions`;

/** The saved schedules of earlier failures (the corpus) are replayed before the random ones. */
function schedulesText({ kept: saved, runs, seed, found }: RandomResult): string {
  if (saved + runs === 0) return 'none was run';
  return `${saved === 0 ? '' : `${saved} of a corpus, `}${countWithNoun(runs, 'run')} of seed ${seed}, ${countWithNoun(found.length, 'kind')} of failure`;
}

/** The specification has two profiles. `strict` guarantees atomicity, and `mitigation` only compensates afterwards. */
function profileText(role: string, profile: NonNullable<ConformanceResult['profile']>): string {
  if (role === 'log')
    return profile === 'strict'
      ? 'ef-composite-strict: composites may claim it with this log, configured as it is'
      : 'ef-composite-mitigation: composites may not claim ef-composite-strict with this log';
  return profile === 'strict'
    ? 'strict: it can prepare'
    : 'mitigation: it cannot prepare, so the strict profile is refused to it';
}
