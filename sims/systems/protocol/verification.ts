/** Every schedule of a protocol of one's own, judged by its properties; in the words of any exploration. */

import type { ClosedProtocol } from '../../../model/protocol/closed-protocol.ts';
import { withNames } from '../../../properties/party-names.ts';
import type { Property } from '../../../properties/property.ts';
import { hasProperty, NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import { type Closure, closingOf, closureWords, openEnds } from '../../explorer/closure.ts';
import { narrated, wayOf } from '../../explorer/counterexample.ts';
import { coverageOf } from '../../explorer/coverage.ts';
import { BOUNDLESS, type Explored, type Progress, type SearchOptions } from '../../explorer/explored.ts';
import { Rows } from '../../explorer/rows.ts';
import { exploring } from '../../explorer/search.ts';
import { boundedBecause, counting, failureOf, type Verified } from '../../explorer/verified.ts';
import { protocolAssembly } from './assembly.ts';
import { participantName } from './compiled-protocol.ts';
import type { ProtocolSystem } from './system.ts';

export interface ProtocolVerificationOptions extends Pick<SearchOptions, 'symmetry' | 'mostStates' | 'mostBytes'> {
  readonly participants: number;
  readonly deadMessages: boolean;
}

/** A graph of all ways is dear: with more states it is not judged whether everything comes to an end. */
const MOST_GRAPH_STATES = 400_000;
/** Every message that is sent arrives, and what happens by itself does so in the end. */
const FAIR = { A5: true, A6: true, A7: false };

/** In slices; sending `true` back interrupts it, and then the result is what was found so far. */
export function* verifyingProtocol(
  system: ProtocolSystem,
  { participants, deadMessages, ...options }: ProtocolVerificationOptions,
): Generator<Progress, Verified, boolean | undefined> {
  const { protocol } = system.sent;
  const safety = system.properties.filter(({ kind }) => kind === 'safety');
  const rowsOf = () => new Rows(protocolAssembly(protocol, participants, safety), { deadMessages });
  const search = { ...BOUNDLESS, ...options };
  const rows = rowsOf();
  const explored = yield* exploring(rows, search);
  const until = explored.violated.map(({ id }) => id);
  /** The first search finds the fewest steps of any party; a second one the shortest schedules in what counts as a step. */
  const again = rowsOf();
  const shortest =
    until.length === 0 ? explored : yield* exploring(again, { ...search, order: 'registry steps', until });
  const ends = yield* endsOf(system, participants, explored.ended === 'interrupted');
  const found = shortest.violated.flatMap((each) => {
    const property = system.properties.find(({ id }) => id === each.id);
    if (property === undefined) return [];
    const way = wayOf(again, each, options.symmetry, participantName);
    return [failureOf(system, { participants }, property, way, [])];
  });
  /** A search looks at steps, so it does not see a property that the initial states violate. */
  const { observer } = rows.assembly;
  const violatedAtFirst = observer?.step(0, 0, observer.prologue).violated ?? NO_PROPERTIES;
  for (const property of safety.filter((_, bit) => hasProperty(violatedAtFirst, bit)))
    found.push(failureOf(system, { participants }, property, narrated([], rows, 0, participantName), ['at the start']));
  const violated = [...until, ...found.map(({ summary }) => summary.property)];
  for (const { property, closure } of ends)
    for (const [way, seen] of openEnds(closure))
      found.push(
        failureOf(
          system,
          { participants },
          property,
          way,
          seen.map((line) => withNames(line, system.names)),
        ),
      );
  const sized = participants === protocol.participants ? '' : ` --children ${participants}`;
  const repeating = `finality verify ${system.name}${sized}`;
  return {
    result: {
      draft: system.name,
      composite: system.nameOf({ participants }),
      bounds: boundsOf(protocol),
      reductions: [
        ...(options.symmetry ? ['symmetry'] : []),
        ...(deadMessages ? ['messages that no party reacts to'] : []),
      ],
      order: search.order,
      bounded: boundedBecause(explored, search),
      states: explored.states,
      edges: explored.edges,
      changingEdges: explored.changingEdges,
      depth: explored.depth,
      bytes: explored.bytes,
      properties: system.properties
        .map((each) => {
          const closure = ends.find(({ property }) => property === each)?.closure;
          if (closure === undefined) return judged(each, explored, violated.includes(each.id));
          const excuse = closure.verdict === 'not judged' ? 'the graph of all ways has too many states' : null;
          return { property: each.id, required: true, excuse, verdict: closure.verdict };
        })
        .map((each) => doubted(each, system)),
      closure: closureWords(ends[0]?.closure, 'with each mishap once'),
      coverage: coverageOf(rows.reactions, explored.took).filter(({ transitions }) => transitions > 0),
      /** A trace alone does not say what the properties of its protocol are, so the exploration itself is what repeats it. */
      failures: found.map(({ summary }) => ({ ...summary, replay: repeating })),
    },
    traces: found.map(({ trace }) => trace),
    interrupted: explored.ended === 'interrupted',
  };
}

/** Whether all ways come to the end that each liveness property asks for. Each is judged alone, as one that is open hides the others. */
function* endsOf(
  system: ProtocolSystem,
  participants: number,
  isInterrupted: boolean,
): Generator<Progress, readonly { readonly property: Property; readonly closure: Closure }[], boolean | undefined> {
  const ends: { readonly property: Property; readonly closure: Closure }[] = [];
  for (const property of isInterrupted ? [] : system.properties.filter(({ kind }) => kind === 'liveness')) {
    const assembly = protocolAssembly(system.sent.protocol, participants, [property], 'each once');
    const rows = new Rows(assembly, { deadMessages: true });
    const closure = yield* counting('the end', closingOf(rows, participantName, FAIR, MOST_GRAPH_STATES));
    ends.push({ property, closure });
  }
  return ends;
}

function doubted(judged: ExploredProperty, { doubts: [doubt] }: ProtocolSystem): ExploredProperty {
  return doubt === undefined || judged.verdict !== 'held'
    ? judged
    : { ...judged, verdict: 'not judged', excuse: doubt.text };
}

/** Mishaps are not counted: each may happen whenever the charts take it. */
const boundsOf = ({ mishaps }: ClosedProtocol) => mishaps.map(({ name }) => ({ name, value: 'any number of times' }));

function judged({ id }: Property, explored: Explored, isViolated: boolean): ExploredProperty {
  const isExercised = explored.exercised.includes(id);
  const open = isExercised ? 'held' : 'not exercised';
  const verdict = isViolated ? 'violated' : explored.ended === 'complete' ? open : 'not judged';
  return { property: id, required: true, excuse: null, verdict };
}
