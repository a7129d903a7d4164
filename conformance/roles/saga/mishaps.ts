/** What goes wrong at the services in a case: a list of rows, each for some calls of a step. */

/** Do the step, read how it is, or undo it. */
export type Verb = 'do' | 'read' | 'undo';

export type Mishap =
  /** The plain answer: for a row that is about something else. */
  | 'none'
  /** Nothing happens, and no answer comes. */
  | 'request lost'
  /** It happens, and no answer comes. */
  | 'reply lost'
  /** No answer comes, and it happens a little later. */
  | 'arrives late'
  /** It happens, and the answer takes its time. */
  | 'slow'
  /** Refused for good. */
  | 'refused'
  | 'refused late'
  /** Nothing happens, and it may be tried again. */
  | 'not now'
  /** Of an inverse: accepted, and carried out a little later. */
  | 'done later'
  /** Of an inverse: accepted, and never carried out. */
  | 'never done'
  /** The orchestrator is killed: when the call arrives, once it has taken effect, or on receipt of the answer. */
  | 'killed at the request'
  | 'killed at the effect'
  | 'killed at the answer';

export interface Planned {
  readonly at: Verb;
  /** Absent: any step. */
  readonly step?: string;
  /** The first of these calls that it is about, counted from 1; absent: the first. */
  readonly from?: number;
  /** How many calls; absent: one. */
  readonly times?: number;
  readonly what: Mishap;
  /** A right orchestrator may never make this call, and the case counts all the same. */
  readonly isOptional?: true;
  /** This `tentative` step expires in the same moment. */
  readonly expires?: string;
}

export class Script {
  private readonly rows: readonly Planned[];
  private readonly seen: number[];
  private readonly used: number[];

  constructor(rows: readonly Planned[]) {
    this.rows = rows;
    this.seen = rows.map(() => 0);
    this.used = rows.map(() => 0);
  }

  /** The row for this call, if there is one. */
  next(verb: Verb, step: string): Planned | undefined {
    let found: Planned | undefined;
    for (const [index, row] of this.rows.entries()) {
      if (row.at !== verb || (row.step !== undefined && row.step !== step)) continue;
      const count = (this.seen[index] ?? 0) + 1;
      this.seen[index] = count;
      const from = row.from ?? 1;
      if (found !== undefined || count < from || count >= from + (row.times ?? 1)) continue;
      found = row;
      this.used[index] = (this.used[index] ?? 0) + 1;
    }
    return found;
  }

  /** The first row that no call has come to: the case proves nothing then. */
  get unused(): Planned | undefined {
    return this.rows.find(({ isOptional }, index) => isOptional !== true && this.used[index] === 0);
  }
}
