/** Which property of a protocol of one's own notices that a piece of it is missing: every schedule is searched without it. */
import type { ClosedMachine } from '../../model/machine/closed-machine.ts';
import { eventKey } from '../../model/machine/setup.ts';
import type { ClosedProtocol } from '../../model/protocol/closed-protocol.ts';
import { PARTS } from '../../model/protocol/definition.ts';
import type { Incomplete } from '../../model/protocol/pieces.ts';
import type { MatrixRow, MutationMatrixResult } from '../../properties/results/matrix-result.ts';
import type { VerificationResult } from '../../properties/results/result.ts';
import { finished } from '../open/verification.ts';
import { ProtocolSystem } from '../systems/protocol/system.ts';
import { type ProtocolVerificationOptions, verifyingProtocol } from '../systems/protocol/verification.ts';

/** In slices: how many pieces are judged. Sending `true` back ends it with the rows that are there. */
export function* judgingPieces(
  whole: ProtocolSystem,
  incomplete: readonly Incomplete[],
  options: ProtocolVerificationOptions,
): Generator<number, MutationMatrixResult, boolean | undefined> {
  const { protocol } = whole.sent;
  const before = finished(verifyingProtocol(whole, options)).result;
  const rows: MatrixRow[] = [];
  for (const { piece, protocol: without } of incomplete) {
    if ((yield rows.length) === true) break;
    rows.push(rowOf(whole.name, piece, protocol, without, before, options));
  }
  const fell = new Set(rows.flatMap(({ falls }) => falls.map(({ by }) => by)));
  return {
    draft: whole.name,
    properties: whole.properties.map(({ id }) => id).filter((id) => fell.has(id)),
    rows,
    controls: [],
    necessity: null,
  };
}

function rowOf(
  name: string,
  piece: string,
  whole: ClosedProtocol,
  without: ClosedProtocol,
  before: VerificationResult,
  options: ProtocolVerificationOptions,
): MatrixRow {
  const about = {
    mutation: piece,
    title: '',
    clauses: [],
    rules: [],
    judgedBy: 'explorer',
    missed: [],
  } as const;
  const isSame =
    !piece.startsWith('when ') &&
    PARTS.every((part) => doingsOf(whole.charts[part]) === doingsOf(without.charts[part]));
  if (isSame) {
    const why = 'the chart does the same without it';
    return { ...about, states: 0, bounded: null, outcome: 'equivalent', why, falls: [] };
  }
  const { result } = finished(
    verifyingProtocol(new ProtocolSystem({ name: `${name}+omit=${piece}`, protocol: without }), options),
  );
  const { states, bounded } = result;
  const falls = result.failures
    .filter(({ property }) => !before.failures.some((each) => each.property === property))
    .map(({ property, steps }) => ({ by: property, steps }));
  if (falls.length > 0) return { ...about, states, bounded, outcome: 'killed', why: null, falls };
  const silenced = result.properties.find(
    ({ verdict }, index) => verdict === 'not exercised' && before.properties[index]?.verdict === 'held',
  );
  if (silenced !== undefined) {
    const why = `${silenced.property} cannot come up any more`;
    return { ...about, states, bounded, outcome: 'killed', why, falls };
  }
  const isIdle = bounded === null && SAME.every((count) => result[count] === before[count]);
  const survived = isIdle ? 'did nothing' : 'survived';
  return { ...about, states, bounded, outcome: bounded === null ? survived : 'not judged', why: null, falls };
}

/** A piece that no schedule comes to changes none of these. */
const SAME = ['states', 'edges', 'changingEdges', 'depth'] as const;

/** Everything that a chart does, but for what changes nothing and says nothing. */
function doingsOf({ alphabet, states, rows }: ClosedMachine): string {
  const keyOf = (state: number) => states[state]?.key ?? '';
  const doings = rows.flatMap(([row, next, outputs]) => {
    const from = Math.floor(row / alphabet.length);
    const event = alphabet[row % alphabet.length];
    if ((next === from && outputs.length === 0) || event === undefined) return [];
    return [JSON.stringify([keyOf(from), eventKey(event), keyOf(next), outputs])];
  });
  return doings.sort().join('\n');
}
