/**
 * Tests the author's claim that parties are symmetric. Symmetry reduction is sound if every swap commutes with the machines and leaves the conditions
 * unchanged, and this file tests that on every reaction and answer that the search computes. `SystemRefused` means that the claim is wrong.
 * `PartlySymmetric` means that only a detail differs, such as an order, and the search is then repeated without symmetry.
 *
 * A *question* is one input of a condition. The ops ARM and DISARM start and cancel a timer. A *deferral* is one decision on whether a party lets a
 * message wait.
 */
import { dataText, eventText, withPartiesRenamed } from '../../model/system/data.ts';
import { type InternalEvent, PartlySymmetric, SystemRefused } from '../../model/system/model.ts';
import type { CachedCondition, PartyStates } from './conditions.ts';
import { Questions } from './questions.ts';
import { RenamedAnswers } from './renamed-answers.ts';
import type { Swap } from './renaming.ts';
import { ARM, CALL, DISARM, type ModelTables, type Op, type ReactionRow, START, WRITE_LINE } from './tables.ts';

type Effect = Pick<ReactionRow, 'next' | 'ops'>;
type Deferral = ModelTables['deferrals'][number];

/** When the interned inputs of a condition take more bytes than this, all tested inputs are forgotten. */
const MAX_BYTES_OF_QUESTIONS = 32 << 20;

export class SymmetryChecks {
  private readonly tables: ModelTables;
  private readonly swaps: readonly Swap[];
  /** Conditions that read the same parties share their interned inputs. The key lists those parties. */
  private readonly questions = new Map<string, Questions>();
  private readonly answers = new Map<CachedCondition, RenamedAnswers>();
  private testedRows = 0;
  private testedDeferrals = 0;

  constructor(tables: ModelTables, swaps: readonly Swap[]) {
    this.tables = tables;
    this.swaps = swaps;
    for (const swap of swaps) this.testInternalEvents(swap);
  }

  /** Tests the rows that are new. Their images are rows too, so each is tested under every renaming. */
  testRows(): void {
    const { rows, deferrals } = this.tables;
    for (; this.testedDeferrals < deferrals.length; this.testedDeferrals++)
      for (const swap of this.swaps) this.testDeferral(swap, ...(deferrals[this.testedDeferrals] as Deferral));
    for (; this.testedRows < rows.length; this.testedRows++) {
      const row = rows[this.testedRows] as ReactionRow;
      if (row.event !== START) for (const swap of this.swaps) this.testRow(swap, row);
    }
  }

  testCondition(condition: CachedCondition, partyStates: PartyStates, answer: boolean): void {
    const answers = this.answersOf(condition);
    const changing = answers.swapThatChanges(partyStates, answer);
    if (changing !== undefined)
      throw new SystemRefused(refusal(this.swaps[changing] as Swap, `${condition.name} has another answer`));
    /** The condition has read more parties during the test, so inputs that have counted as one may differ. */
    if (answers.read !== condition.read) this.testCondition(condition, partyStates, answer);
  }

  private answersOf(condition: CachedCondition): RenamedAnswers {
    const { swaps, tables } = this;
    const { read } = condition;
    const known = this.answers.get(condition);
    if (known !== undefined && known.questions.bytes > MAX_BYTES_OF_QUESTIONS) {
      this.questions.clear();
      this.answers.clear();
    } else if (known?.read === read) return known;
    const questions = this.questions.get(read.join()) ?? new Questions(swaps, read, tables.parties.length);
    const answers = new RenamedAnswers(condition, questions, swaps.length);
    this.questions.set(read.join(), questions);
    this.answers.set(condition, answers);
    return answers;
  }

  private testRow(swap: Swap, row: ReactionRow): void {
    const { tables } = this;
    const { party, state, event } = row;
    const image = tables.row(swap.party(party), swap.state(party, state), swap.event(event));
    /** The test of the earlier row has already compared these two rows. */
    if (image.number < row.number) return;
    const renamedEffect = ({ next, ops }: ReactionRow): Effect => ({
      next: swap.state(party, next),
      ops: ops.map((op) => swap.op(op)),
    });
    const expected = renamedEffect(row);
    if (image.isIgnored !== row.isIgnored || image.next !== expected.next || !haveSameOutputs(image, expected)) {
      const unobserved = ({ next, ops }: Effect): Effect => ({
        next,
        ops: ops.filter((op) => !tables.isCallToObserver(op)),
      });
      const isAlike = image.isIgnored === row.isIgnored && image.next === expected.next;
      if (tables.isObserver(party))
        throw new PartlySymmetric(difference(swap, `${tables.idOf(party)} does something else`));
      if (isAlike && haveSameOutputs(unobserved(image), unobserved(expected)))
        throw new PartlySymmetric(
          difference(swap, `${this.stepText(party, state, event)} is observed in another order`),
        );
      throw new SystemRefused(refusal(swap, `${this.stepText(party, state, event)} does something else`));
    }
    const isTorn = row.torn.length + image.torn.length > 0;
    if (!isTorn && (row.ops.length < 2 || !this.hasOrderThatCounts(row))) return;
    const textsOf = (whole: Effect, torn: readonly Effect[]): string =>
      [sequenceText(tables, whole), ...torn.map((each) => sequenceText(tables, each)).sort()].join('\n');
    if (textsOf(image, image.torn) !== textsOf(expected, row.torn.map(renamedEffect)))
      throw new PartlySymmetric(difference(swap, `${this.stepText(party, state, event)} acts in another order`));
  }

  private hasOrderThatCounts({ ops }: ReactionRow): boolean {
    return this.tables.model.network.order === 'fifo' || ops.some(({ kind }) => kind === ARM || kind === DISARM);
  }

  private testDeferral(swap: Swap, party: number, state: number, event: number): void {
    const { tables } = this;
    const imageWaits = tables.defers(swap.party(party), swap.state(party, state), swap.event(event));
    if (imageWaits !== tables.defers(party, state, event))
      throw new PartlySymmetric(difference(swap, `${this.stepText(party, state, event)} waits or does not`));
  }

  /** An event that names one of the parties must be able to happen for the other too. */
  private testInternalEvents(swap: Swap): void {
    const { happenings } = this.tables.model;
    const { names } = swap;
    for (const { name, party, what, when, fault } of happenings) {
      const image = dataText(withPartiesRenamed(what, names));
      const isImage = (other: InternalEvent): boolean =>
        other.party === (names.get(party) ?? party) &&
        other.when === when &&
        (other.fault === undefined) === (fault === undefined) &&
        dataText(other.what) === image;
      if (image !== dataText(what) && !happenings.some(isImage))
        throw new PartlySymmetric(difference(swap, `${name} has no counterpart`));
    }
  }

  private stepText(party: number, state: number, event: number): string {
    const { tables } = this;
    return `${tables.idOf(party)} in ${tables.stateText(party, state)}, on ${eventText(tables.events.at(event))},`;
  }
}

const difference = ({ members: [first, second] }: Swap, what: string): string =>
  `${first.parties[0]} and ${second.parties[0]} are declared symmetric, but ${what} when they change places`;

const refusal = (swap: Swap, what: string): string =>
  `${difference(swap, what)}; keep ids in a Set, do not sort them or name one, or leave \`symmetric\` out`;

/** Compares the outputs in any order, without the trace lines. `WRITE_LINE` is the highest kind, so `what * WRITE_LINE + kind` is a unique code. */
function haveSameOutputs(first: Effect, second: Effect): boolean {
  if (first.ops.length + second.ops.length === 0) return true;
  const codesOf = ({ ops }: Effect): readonly number[] =>
    ops
      .filter(({ kind }) => kind !== WRITE_LINE)
      .map(({ kind, what }) => what * WRITE_LINE + kind)
      .sort((a, b) => a - b);
  const [ours, theirs] = [codesOf(first), codesOf(second)];
  return ours.length === theirs.length && ours.every((code, index) => code === theirs[index]);
}

/** Returns a text of a reaction that keeps the order of its outputs only where that counts: on one FIFO link, and for one timer. */
function sequenceText({ messages, timers, model }: ModelTables, { next, ops }: Effect): string {
  const queueOf = ({ kind, what }: Op): number => {
    if (kind === ARM || kind === DISARM) return -1 - timers.at(what).slot;
    return model.network.order === 'fifo' ? messages.at(what).to : what;
  };
  const queued = ops
    .filter(({ kind }) => kind !== WRITE_LINE)
    .sort((a, b) => queueOf(a) - queueOf(b) || Number(a.kind === CALL) - Number(b.kind === CALL));
  return `${next}: ${queued.map(({ kind, what }) => `${kind} ${what}`)}`;
}
