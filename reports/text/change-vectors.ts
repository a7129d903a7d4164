/**
 * Prints the test vectors of `finality compare --vectors`. A vector is a script of steps after which the children of the first draft (A) and
 * of the changed draft (B) may behave differently. With `--sink`, a real sink has run each vector, and `follows` says which draft it has
 * behaved like.
 */
import type { ChangeVector, ChangeVectors, SinkOnVectors } from '../../properties/results/result.ts';
import type { TextColours } from '../colours.ts';
import { VECTORS_TITLE } from '../comparison-report.ts';
import { indented, joinedIntoLines, withHangingLabel, wrapped } from './layout.ts';

const LABEL_WIDTH = 'Not covered'.length + 2;
const TEXT_WIDTH = 104;

type VectorVerdict = SinkOnVectors['vectors'][number];

const entry = (label: string, text: string): readonly string[] =>
  withHangingLabel(label, LABEL_WIDTH, wrapped(text, TEXT_WIDTH));

function verdictLines({ follows, text }: VectorVerdict, colours: TextColours): readonly string[] {
  if (follows === 'not judged') return entry('  the sink', `is not judged: ${text}`).map(colours.yellow);
  return entry('  the sink', `follows ${follows}: ${text}`).map(
    follows === 'B' || follows === 'both' ? colours.green : colours.red,
  );
}

function vectorLines(
  { text }: ChangeVector,
  index: number,
  ofSink: VectorVerdict | undefined,
  colours: TextColours,
): readonly string[] {
  return [
    '',
    ...withHangingLabel(`Vector ${index + 1}`, LABEL_WIDTH, joinedIntoLines(text.steps, '; ', TEXT_WIDTH)),
    ...entry('  A allows', text.allowed[0]),
    ...entry('  B allows', text.allowed[1]),
    ...(ofSink === undefined ? [] : verdictLines(ofSink, colours)),
  ];
}

/** Begins with an empty line. */
export function changeVectorLines(
  vectors: ChangeVectors,
  sink: SinkOnVectors | undefined,
  colours: TextColours,
): readonly string[] {
  const colourByVerdict = { follows: colours.green, 'does not follow': colours.red, 'not judged': colours.yellow };
  const notes = [
    ...vectors.notes.flatMap(({ label, text }) => entry(label, text)),
    ...(sink === undefined ? [] : entry('Sink', sink.summary).map(colourByVerdict[sink.verdict])),
  ];
  return [
    '',
    colours.bold(`${VECTORS_TITLE}:`),
    ...indented([
      ...wrapped(vectors.summary),
      ...vectors.list.flatMap((vector, index) => vectorLines(vector, index, sink?.vectors[index], colours)),
      ...(notes.length === 0 ? [] : ['', ...notes]),
    ]),
  ];
}
