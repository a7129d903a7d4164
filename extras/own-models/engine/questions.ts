/**
 * What conditions are asked about, as numbers: the standings of the parties, and the party that a condition is told. The image of a
 * question under a swap is computed once, for all conditions that read the same parties.
 */
import { ABSENT, IntLists } from '../../../properties/int-tables.ts';
import { grown } from '../../../sims/model-checker/state/int-arrays.ts';
import type { Standings } from './conditions.ts';
import type { Swap } from './renaming.ts';

const NO_PARTY = -1;
/** A row has the party that is told, then the standings, then the image under each swap. */
const STANDINGS = 1;

export class Questions {
  size = 0;
  private readonly swaps: readonly Swap[];
  /** Questions that differ only in other parties count as one. */
  private readonly read: readonly number[];
  private readonly numbers = new IntLists();
  private readonly scratch: Standings;
  private readonly width: number;
  private rows: Int32Array = new Int32Array(0);

  constructor(swaps: readonly Swap[], read: readonly number[], parties: number) {
    this.swaps = swaps;
    this.read = read;
    this.scratch = new Int32Array(parties);
    this.width = STANDINGS + parties + swaps.length;
  }

  get bytes(): number {
    return this.rows.byteLength;
  }

  number(standings: Standings, party = NO_PARTY): number {
    const { numbers, read, width } = this;
    numbers.add(party);
    for (let index = 0; index < read.length; index++) numbers.add(standings[read[index] as number] as number);
    const question = numbers.number();
    if (question < this.size) return question;
    const at = this.size++ * width;
    if (at + width > this.rows.length) this.rows = grown(this.rows, at + width).fill(ABSENT, at);
    const { rows } = this;
    rows[at] = party;
    for (let each = 0; each < standings.length; each++) rows[at + STANDINGS + each] = standings[each] as number;
    return question;
  }

  partyOf(question: number): number | undefined {
    const party = this.rows[question * this.width] as number;
    return party === NO_PARTY ? undefined : party;
  }

  /** Valid until the next call of this or of `image`. */
  standingsOf(question: number): Standings {
    const { scratch, rows } = this;
    const at = question * this.width + STANDINGS;
    for (let each = 0; each < scratch.length; each++) scratch[each] = rows[at + each] as number;
    return scratch;
  }

  /** `swap`: its place in the list of swaps. */
  image(question: number, swap: number): number {
    const column = STANDINGS + this.scratch.length + swap;
    const known = this.rows[question * this.width + column] as number;
    if (known !== ABSENT) return known;
    const renaming = this.swaps[swap] as Swap;
    const party = this.partyOf(question);
    const standings = this.standingsOf(question);
    renaming.renameStandings(standings);
    const image = this.number(standings, party === undefined ? NO_PARTY : renaming.party(party));
    this.rows[question * this.width + column] = image;
    /** The same swap leads back. */
    this.rows[image * this.width + column] = question;
    return image;
  }
}
