/**
 * Mutation testing for a user's protocol or system (`finality mutate FILE`). Each mutant lacks one *piece*: a handler, a branch or an output. The mutant is
 * model-checked, and is killed if a property fails or can no longer come up. `whole` is the complete model. `InterruptibleWork` is a generator that yields its progress.
 * In a row, `falls` lists the properties that the mutant violates, and `bounded` says why a search is incomplete. A search that has found a violation ends at
 * `ample` states.
 */

import { PARTS } from '../../../extras/own-models/protocol/model/parts.ts';
import type { ProtocolMutant } from '../../../extras/own-models/protocol/model/pieces.ts';
import { ProtocolSystem } from '../../../extras/own-models/protocol/system.ts';
import {
  type ProtocolVerificationOptions,
  verifyingProtocol,
} from '../../../extras/own-models/protocol/verification.ts';
import type { CompleteTable } from '../../../model/machine/complete-table.ts';
import { eventKey } from '../../../model/machine/setup.ts';
import { MachineRefused } from '../../../model/machine/table.ts';
import { dataText } from '../../../model/system/data.ts';
import { GrowsWithoutEnd } from '../../../model/system/model.ts';
import type { MatrixRow, MutationMatrixResult } from '../../../properties/results/matrix-result.ts';
import type { VerificationResult } from '../../../properties/results/result.ts';
import { matrixOf, matrixRowWithDefaults, type RowOutcome } from '../../../runs/authors/mutations/matrix-rows.ts';
import type { GenericSystem } from '../../../sims/generic/system.ts';
import { type GenericVerificationOptions, verifyingGeneric } from '../../../sims/generic/verification.ts';
import { type InterruptibleWork, withReportsConverted } from '../../../sims/model-checker/slices.ts';
import type { VerificationOutput } from '../../../sims/model-checker/verification-result.ts';

/**
 * The result of searching the complete model or a mutant. `reactionsText` describes all reactions of the parties, since equal counts alone do not show equal
 * behaviour.
 */
interface Searched extends VerificationOutput {
  readonly reactionsText?: string;
}

/** `search` gets the result of the complete model. It returns the row's outcome directly if there is nothing to search. */
interface Mutant {
  readonly piece: string;
  readonly search: (before: VerificationResult) => InterruptibleWork<Searched | RowOutcome>;
}

export interface Mutants {
  readonly whole: InterruptibleWork<Searched>;
  readonly mutants: readonly Mutant[];
}

export interface JudgedOmissions {
  readonly result: MutationMatrixResult;
  /** The properties that the complete model already violates. They cannot kill a mutant. */
  readonly violated: readonly string[];
}

/** Yields the number of pieces that are judged so far. If the caller sends `true` back, it returns the rows that it has. */
export function* judgingOmissions({ whole, mutants }: Mutants): InterruptibleWork<JudgedOmissions, number> {
  const rows: MatrixRow[] = [];
  const counted = <Result>(slices: InterruptibleWork<Result>) => withReportsConverted(slices, () => rows.length);
  const before = yield* counted(whole);
  for (const { piece, search } of before.interrupted ? [] : mutants) {
    if ((yield rows.length) === true) break;
    const found = yield* counted(search(before.result));
    if ('result' in found && found.interrupted) break;
    rows.push(
      matrixRowWithDefaults({
        mutation: piece,
        judgedBy: 'explorer',
        ...('result' in found ? outcomeOf(found, before) : found),
      }),
    );
  }
  const { draft, properties } = before.result;
  const ids = properties.map(({ property }) => property);
  return {
    result: matrixOf(draft, ids, rows),
    violated: properties.flatMap(({ property, verdict }) => (verdict === 'violated' ? property : [])),
  };
}

function outcomeOf(
  { result, reactionsText }: Searched,
  { result: before, reactionsText: earlier }: Searched,
): RowOutcome {
  const { states, failures } = result;
  const become = (wanted: string) =>
    result.properties.filter(
      ({ verdict }, index) => verdict === wanted && before.properties[index]?.verdict !== wanted,
    );
  const falls = become('violated').map(({ property }) => ({
    by: property,
    steps: failures.find((each) => each.property === property)?.steps ?? null,
  }));
  if (falls.length > 0) return { outcome: 'killed', states, falls };
  const bounded = result.bounded ?? before.bounded ?? become('not judged')[0]?.excuse ?? null;
  if (bounded !== null) return { outcome: 'not judged', states, bounded };
  const noLongerExercised = become('not exercised').find(
    (each) => before.properties[result.properties.indexOf(each)]?.verdict === 'held',
  );
  if (noLongerExercised !== undefined)
    return { outcome: 'killed', states, why: `${noLongerExercised.property} cannot come up any more` };
  const hasNoEffect = reactionsText === earlier && COUNTS_OF_SEARCH.every((count) => result[count] === before[count]);
  return { outcome: hasNoEffect ? 'did nothing' : 'survived', states };
}

export function protocolMutants(
  whole: ProtocolSystem,
  incomplete: readonly ProtocolMutant[],
  options: ProtocolVerificationOptions,
): Mutants {
  const { charts } = whole.sent.protocol;
  const mutants = incomplete.map(({ piece, protocol }) => ({
    piece,
    *search(): ReturnType<Mutant['search']> {
      if (
        !piece.startsWith('when ') &&
        PARTS.every((part) => behaviourTextOf(charts[part]) === behaviourTextOf(protocol.charts[part]))
      )
        return { outcome: 'equivalent', why: 'the chart does the same without it' };
      return yield* verifyingProtocol(new ProtocolSystem({ name: `${whole.name}+omit=${piece}`, protocol }), options);
    },
  }));
  return { whole: verifyingProtocol(whole, options), mutants };
}

/** A mutant with so many times the states of the whole, and at least so many, is taken for one that grows without end. */
const GROWTH = { times: 30, least: 30_000 };

/** `without` builds a mutant, and may throw `SystemRefused`. If `isPatient` is true, a mutant may have as many states as the options allow. */
export function systemMutants(
  whole: GenericSystem,
  pieces: readonly string[],
  without: (piece: string) => GenericSystem,
  { isPatient, ...options }: GenericVerificationOptions & { readonly isPatient: boolean },
): Mutants {
  function* searched(system: GenericSystem, limit: number, ample?: number): InterruptibleWork<Searched> {
    const safe = yield* verifyingGeneric(system, {
      ...options,
      mostStates: limit,
      liveness: false,
      ...(ample && { ample }),
    });
    const reactionsText = reactionsOf(system);
    const checksLiveness = safe.result.bounded === null && system.properties.some(({ kind }) => kind === 'liveness');
    return { ...(checksLiveness ? yield* verifyingGeneric(system, options) : safe), reactionsText };
  }
  const mutants = pieces.map((piece) => ({
    piece,
    *search({ states }: VerificationResult): ReturnType<Mutant['search']> {
      const usual = Math.max(GROWTH.least, states * GROWTH.times);
      const limit = isPatient ? options.mostStates : Math.min(usual, options.mostStates);
      try {
        const found = yield* searched(without(piece), limit, Math.ceil(usual / 6));
        const bounded = `more than ${limit} states, against ${states} with it: it may grow without end (--max-states)`;
        return found.result.states > limit ? { ...found, result: { ...found.result, bounded } } : found;
      } catch (error) {
        if (!(error instanceof MachineRefused)) throw error;
        return error instanceof GrowsWithoutEnd
          ? { outcome: 'not judged', bounded: error.message }
          : { outcome: 'killed', why: error.message };
      }
    },
  }));
  return { whole: searched(whole, options.mostStates), mutants };
}

/** Every reaction that was computed. Two systems that react alike have met them in the same order. */
function reactionsOf({ compiled: { tables } }: GenericSystem): string {
  const states = tables.parties.map(({ behaviour }, party) =>
    tables.states[party]?.all.map((each) => behaviour.key(each)),
  );
  const rows = tables.rows.map(({ next, ops }) => [next, ops]);
  return JSON.stringify([
    states,
    rows,
    tables.messages.all,
    tables.timers.all,
    tables.events.all.map((each) => dataText(each)),
  ]);
}

/** These counts stay the same if no schedule reaches the omitted piece. */
const COUNTS_OF_SEARCH = ['states', 'edges', 'changingEdges', 'depth'] as const;

/** Describes all transitions of a chart as text, except those that change no state and have no output. */
function behaviourTextOf({ alphabet, states, rows }: CompleteTable): string {
  const keyOf = (state: number) => states[state]?.key ?? '';
  const reactionsText = rows.flatMap(([row, next, outputs]) => {
    const from = Math.floor(row / alphabet.length);
    const event = alphabet[row % alphabet.length];
    if ((next === from && outputs.length === 0) || event === undefined) return [];
    return [JSON.stringify([keyOf(from), eventKey(event), keyOf(next), outputs])];
  });
  return reactionsText.sort().join('\n');
}
