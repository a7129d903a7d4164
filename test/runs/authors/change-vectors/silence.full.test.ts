/**
 * Vectors must not end too early. For each timer and each call of the log in the child, the baseline here gives up where `reference`
 * starts that timer or call. A sink that goes on like `reference`, but without the timer or the call, must then differ in some vector.
 */
import { expect, test } from 'vitest';
import { statePathOfKey } from '../../../../model/composite/changed-transitions.ts';
import { type Draft, REFERENCE } from '../../../../model/composite/draft.ts';
import { machineOf } from '../../../../model/composite/machines.ts';
import { type CompleteTable, eventOfRow, stateOfRow } from '../../../../model/machine/complete-table.ts';
import { MachineTable } from '../../../../model/machine/table.ts';
import type { Output } from '../../../../model/outputs.ts';
import { changeVectors } from '../../../../runs/authors/change-vectors/change-vectors.ts';
import { ChildMachine } from '../../../../runs/authors/change-vectors/child-machine.ts';
import { ExactChild } from '../../../../runs/authors/change-vectors/exact-child.ts';
import { SituationSets } from '../../../../runs/authors/change-vectors/possibilities.ts';
import { isOutcomeAmong } from '../../../../runs/authors/change-vectors/situation.ts';
import { KNOWN } from '../../../known.ts';

type Row = CompleteTable['rows'][number];

const CHILD = new MachineTable(machineOf(REFERENCE, 'child')).toCompleteTable();
const stateName = (state: number): string => statePathOfKey(CHILD.states[state]?.key ?? '');

/** Names a timer or a call by the state in which the child then waits for it. */
function pieceOf([, next]: Row, output: Output): string | undefined {
  if (output.type === 'call') return `the ${output.access.operation} in ${stateName(next)}`;
  return output.type === 'arm' ? `the timer ${output.timer} in ${stateName(next)}` : undefined;
}

/** That timer only alerts an operator, which no outcome shows. */
const isInvisible = (piece: string): boolean => piece.includes('hold_limit');
const PIECES = [...new Set(CHILD.rows.flatMap((row) => row[2].flatMap((output) => pieceOf(row, output) ?? [])))];

const draftWith = (name: string, edit: (row: Row) => Row): Draft => ({
  ...REFERENCE,
  name,
  written: { from: 'reference', rules: [], machines: { child: { ...CHILD, rows: CHILD.rows.map(edit) } } },
});

const without =
  (piece: string) =>
  (row: Row): Row => [row[0], row[1], row[2].filter((output) => pieceOf(row, output) !== piece)];

const [, RELEASED, RELEASING] = CHILD.rows.find(
  ([row]) =>
    stateName(stateOfRow(CHILD, row)) === 'PREPARED.reading' &&
    CHILD.alphabet[eventOfRow(CHILD, row)]?.type === 'READ.ABORT',
) as Row;

/** A child that has promised releases in place of the piece. Before its promise, it has nothing to release. */
const givingUpAt =
  (piece: string) =>
  (row: Row): Row => {
    const hasPromised = stateName(stateOfRow(CHILD, row[0])).startsWith('PREPARED');
    return hasPromised && row[2].some((output) => pieceOf(row, output) === piece)
      ? [row[0], RELEASED, RELEASING]
      : without(piece)(row);
  };

test('the child has timers and calls', () => {
  expect(PIECES).toEqual(
    expect.arrayContaining(['the timer retry in PREPARED.HOLD.waiting', 'the cas in PREPARED.casing']),
  );
});

test.each(PIECES.filter((piece) => !isInvisible(piece)))('a sink without %s differs in some vector', KNOWN, (piece) => {
  const { list } = changeVectors([draftWith('baseline', givingUpAt(piece)), REFERENCE], { transitions: [], rules: [] });
  const sink = new SituationSets(new ExactChild(new ChildMachine(draftWith('sink', without(piece)), 'any')));
  const differing = list.filter(({ steps, allowed: [, ofChanged] }) =>
    sink.endingOf(sink.afterScript(steps)).outcomes.some((outcome) => !isOutcomeAmong(outcome, ofChanged)),
  );
  expect(differing).not.toEqual([]);
});
