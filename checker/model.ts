// `modelOf` prepares the tables for a proof. It throws `NoProof` if they use anything that the checker does not cover. It then gives each
// message between a child and its leg a bit, finds the events as which that message can arrive, and minimizes the head's table.
import { isDeepStrictEqual } from 'node:util';
import { minimize } from './minimize.ts';
import { isAboutPhase } from './monitors.ts';
import {
  DamagedFile,
  type Machine,
  type ParsedTables,
  type Table,
  type TableOutput,
  type TableState,
  type TypedRecord,
} from './tables.ts';

/** The checker has no proof, for the reason in the message. */
export class NoProof extends Error {}

/** Returns a counter that gives up the proof as soon as its sum exceeds `most`. */
export function limitedCounter(most: number, things: string): (amount: number) => void {
  let spent = 0;
  return (amount) => {
    spent += amount;
    if (spent > most) throw new NoProof(`The search has reached its limit of ${most} ${things}.`);
  };
}

/** The checker covers these features of a draft. The text of each is printed as an assumption of the proof. */
export const FEATURES = {
  'dishonest coordinator': 'The head and its legs may get any ROGUE event, which counts as a fault.',
  sweeper: 'An operator that never crashes is asked to abort again and again.',
  'mitigation profile': 'The draft claims neither NoSplit nor closure.',
  'no A7': "Fairness never owes the head's start or restart.",
  'no A6 for children': 'In a fair run, a child may go without an answer of the log infinitely often.',
} as const;

type Feature = keyof typeof FEATURES;

/** This is a set of messages, with one bit for each. */
export type Messages = bigint;

export interface Model extends ParsedTables {
  readonly features: readonly Feature[];
  /** This maps each output `send` to the bit of its message. */
  readonly bits: ReadonlyMap<TableOutput, Messages>;
  /** For each receiver and message, these are the events as which the message may arrive. */
  readonly arrivals: Readonly<Record<'child' | 'leg', ReadonlyMap<Messages, readonly TypedRecord[]>>>;
}

const ALLOWED_OUTPUTS: Readonly<Record<Machine, readonly TableOutput['type'][]>> = {
  head: ['call', 'arm', 'disarm', 'tell', 'observe'],
  leg: ['send', 'observe'],
  child: ['send', 'call', 'arm', 'disarm', 'observe'],
  log: ['answer', 'observe'],
  operator: ['call', 'observe'],
};

export function stateOf(table: Table, index: number): TableState {
  const state = table.states[index];
  if (!state) throw new RangeError(`The table has no state ${index}.`);
  return state;
}

/** Returns the events that have the type of `pattern`, and the same value in every field that both have. */
export function eventsLike(table: Table, pattern: TypedRecord): TypedRecord[] {
  const fields = Object.keys(pattern);
  return table.events.filter((event) =>
    fields.every((field) => !Object.hasOwn(event, field) || isDeepStrictEqual(event[field], pattern[field])),
  );
}

/** Says why an output has no meaning, if it has none. */
function flawOf(tables: ParsedTables, machine: Machine, event: TypedRecord, output: TableOutput): string | undefined {
  if (output.type === 'unknown') return `the output "${output.name}"`;
  if (!ALLOWED_OUTPUTS[machine].includes(output.type)) return `the output "${output.type}" in this machine`;
  if (event.type === 'CRASH' && ['arm', 'call'].includes(output.type)) return `"${output.type}" in a crash`;
  if (output.type === 'tell' && eventsLike(tables.machines.leg, { type: output.order }).length > 1) {
    return `the order "${output.order}", for which the leg has several events`;
  }
  if (output.type !== 'observe') return undefined;

  const { observation } = output;
  const isAboutAnother = ['handle', 'child', 'foreign'].some((field) => field in observation);
  if (isAboutPhase(observation) && (machine !== 'child' || isAboutAnother)) {
    return `an observation "${observation.type}" that is not a child's own`;
  }
  const isCertificate = observation.type === 'certificate.accepted';
  if (isCertificate && (machine === 'leg' || machine === 'log')) return `a certificate that the ${machine} accepts`;
  const hasValue = observation.value === 'COMMIT' || observation.value === 'ABORT';
  return isCertificate && !hasValue ? 'a certificate whose value is neither COMMIT nor ABORT' : undefined;
}

function demandMeaning(tables: ParsedTables, machine: Machine): void {
  for (const state of tables.machines[machine].states) {
    for (const [event, { where, outputs }] of state.on) {
      const flaws = outputs.flatMap((output) => flawOf(tables, machine, event, output) ?? []);
      if (outputs.filter((output) => output.type === 'call').length > 1) flaws.push('two calls in one reaction');
      if (flaws.length > 0) throw new NoProof(`Not covered: ${where} has ${flaws[0]}. The model does not define that.`);
    }
  }
}

/** Gives each message of `sender` a bit, from `firstBit` on, enters it in `bits`, and returns how it can arrive. */
function route(
  sender: Table,
  receiver: Table,
  firstBit: number,
  bits: Map<TableOutput, Messages>,
): Map<Messages, TypedRecord[]> {
  const countMessage = limitedCounter(200, 'different messages');
  const known = new Map<string, Messages>();
  const arrivals = new Map<Messages, TypedRecord[]>();
  for (const { where, outputs } of sender.states.flatMap((state) => [...state.on.values()])) {
    for (const output of outputs) {
      if (output.type !== 'send') continue;
      const { message } = output;
      const key = JSON.stringify(message);
      const bit = known.get(key) ?? 1n << BigInt(firstBit + known.size);
      bits.set(output, bit);
      if (known.has(key)) continue;
      countMessage(1);
      // A vote may arrive with any further fields, which is the cautious reading of the network.
      const events = eventsLike(receiver, message.type === 'VOTE' ? { type: `VOTE.${message.vote}` } : message);
      if (events.length === 0) throw new DamagedFile(where, `sends ${key}, which no event can receive`);
      known.set(key, bit);
      arrivals.set(bit, events);
    }
  }
  return arrivals;
}

function coveredFeature(feature: string): Feature {
  if (Object.hasOwn(FEATURES, feature)) return feature as Feature;
  throw new NoProof(`Not covered: the feature "${feature}".`);
}

export function modelOf(tables: ParsedTables): Model {
  const features = tables.features.map(coveredFeature);
  // The field `starts` gives the first or the last child an initial state of its own.
  if (tables.hasStarts) throw new NoProof('Not covered: the field "starts".');
  for (const machine of ['head', 'leg', 'child', 'log'] as const) demandMeaning(tables, machine);
  // Without a sweeper the operator never runs, so its table does not matter.
  if (features.includes('sweeper')) demandMeaning(tables, 'operator');

  const bits = new Map<TableOutput, Messages>();
  const toChild = route(tables.machines.leg, tables.machines.child, 0, bits);
  const toLeg = route(tables.machines.child, tables.machines.leg, toChild.size, bits);
  // Only the head has enough equivalent states to repay their merging.
  const head = minimize(tables.machines.head, limitedCounter(10_000_000, 'comparisons of transitions'));
  return {
    ...tables,
    machines: { ...tables.machines, head },
    features,
    bits,
    arrivals: { child: toChild, leg: toLeg },
  };
}
