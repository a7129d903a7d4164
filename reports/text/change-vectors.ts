/**
 * Prints the test vectors of `finality compare --vectors`. A vector is a script of steps after which the children of the first draft (A) and
 * of the changed draft (B) may behave differently. With `--sink`, a real sink has run each vector, and `follows` says which draft it has
 * behaved like.
 */
import type { ChangeVector, ChangeVectors, SinkOnVectors } from '../../properties/results/result.ts';
import { VECTORS_TITLE } from '../comparison-report.ts';
import type { Paint } from '../paint.ts';
import { indented, labelled, packed, wrapped } from './layout.ts';

const LABEL_WIDTH = 'Not covered'.length + 2;
const TEXT_WIDTH = 104;

type VectorVerdict = SinkOnVectors['vectors'][number];

const entry = (label: string, text: string): readonly string[] =>
  labelled(label, LABEL_WIDTH, wrapped(text, TEXT_WIDTH));

function verdictLines({ follows, text }: VectorVerdict, paint: Paint): readonly string[] {
  if (follows === 'not judged') return entry('  the sink', `is not judged: ${text}`).map(paint.yellow);
  return entry('  the sink', `follows ${follows}: ${text}`).map(
    follows === 'B' || follows === 'both' ? paint.green : paint.red,
  );
}

function vectorLines(
  { text }: ChangeVector,
  index: number,
  ofSink: VectorVerdict | undefined,
  paint: Paint,
): readonly string[] {
  return [
    '',
    ...labelled(`Vector ${index + 1}`, LABEL_WIDTH, packed(text.steps, '; ', TEXT_WIDTH)),
    ...entry('  A allows', text.allowed[0]),
    ...entry('  B allows', text.allowed[1]),
    ...(ofSink === undefined ? [] : verdictLines(ofSink, paint)),
  ];
}

/** Begins with an empty line. */
export function changeVectorLines(
  vectors: ChangeVectors,
  sink: SinkOnVectors | undefined,
  paint: Paint,
): readonly string[] {
  const brushes = { follows: paint.green, 'does not follow': paint.red, 'not judged': paint.yellow };
  const notes = [
    ...vectors.notes.flatMap(({ label, text }) => entry(label, text)),
    ...(sink === undefined ? [] : entry('Sink', sink.summary).map(brushes[sink.verdict])),
  ];
  return [
    '',
    paint.bold(`${VECTORS_TITLE}:`),
    ...indented([
      ...wrapped(vectors.summary),
      ...vectors.list.flatMap((vector, index) => vectorLines(vector, index, sink?.vectors[index], paint)),
      ...(notes.length === 0 ? [] : ['', ...notes]),
    ]),
  ];
}
