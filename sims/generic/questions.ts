/**
 * Interns the inputs of a condition, for the test of symmetry in `renamed-answers.ts`. A *question* is the states of all parties, with the party that
 * the condition gets as `self`. Its *image* under a swap is the same question with two symmetric parties exchanged. Each image is computed once, and
 * shared by all conditions that read the same parties.
 */
import { ABSENT, IntLists } from '../../properties/int-tables.ts';
import { grownIntArray } from '../model-checker/state/int-arrays.ts';
import type { PartyStates } from './conditions.ts';
import type { Swap } from './renaming.ts';

const NO_PARTY = -1;
/** A row of `rows` has the party `self`, then from this offset the state of each party, and then the image under each swap, or `ABSENT`. */
const FIRST_STATE = 1;

export class Questions {
  size = 0;
  private readonly swaps: readonly Swap[];
  /** The parties that the conditions read. Questions that differ only in other parties count as one. */
  private readonly read: readonly number[];
  private readonly numbers = new IntLists();
  private readonly scratch: PartyStates;
  private readonly width: number;
  private rows: Int32Array = new Int32Array(0);

  constructor(swaps: readonly Swap[], read: readonly number[], parties: number) {
    this.swaps = swaps;
    this.read = read;
    this.scratch = new Int32Array(parties);
    this.width = FIRST_STATE + parties + swaps.length;
  }

  get bytes(): number {
    return this.rows.byteLength;
  }

  /** Returns the number of a question, and adds a row if the question is new. */
  number(partyStates: PartyStates, party = NO_PARTY): number {
    const { numbers, read, width } = this;
    numbers.add(party);
    for (let index = 0; index < read.length; index++) numbers.add(partyStates[read[index] as number] as number);
    const question = numbers.number();
    if (question < this.size) return question;
    const at = this.size++ * width;
    if (at + width > this.rows.length) this.rows = grownIntArray(this.rows, at + width).fill(ABSENT, at);
    const { rows } = this;
    rows[at] = party;
    for (let each = 0; each < partyStates.length; each++) rows[at + FIRST_STATE + each] = partyStates[each] as number;
    return question;
  }

  partyOf(question: number): number | undefined {
    const party = this.rows[question * this.width] as number;
    return party === NO_PARTY ? undefined : party;
  }

  /** The result is a shared buffer, which the next call of this method or of `image` overwrites. */
  partyStatesOf(question: number): PartyStates {
    const { scratch, rows } = this;
    const at = question * this.width + FIRST_STATE;
    for (let each = 0; each < scratch.length; each++) scratch[each] = rows[at + each] as number;
    return scratch;
  }

  /** `swap` is an index in the list of swaps. */
  image(question: number, swap: number): number {
    const column = FIRST_STATE + this.scratch.length + swap;
    const known = this.rows[question * this.width + column] as number;
    if (known !== ABSENT) return known;
    const renaming = this.swaps[swap] as Swap;
    const party = this.partyOf(question);
    const partyStates = this.partyStatesOf(question);
    renaming.renamePartyStates(partyStates);
    const image = this.number(partyStates, party === undefined ? NO_PARTY : renaming.party(party));
    this.rows[question * this.width + column] = image;
    /** A swap is its own inverse. */
    this.rows[image * this.width + column] = question;
    return image;
  }
}
