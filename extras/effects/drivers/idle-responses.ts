/**
 * Tells a worker's empty polls from the transactions that took a job, for `polls.ts`. A query such as `select take_job()` may return a row whether
 * or not it has taken a job. Its transaction then has the statements of a poll, and only the response tells them apart. So it is a poll only if it
 * gets the response that the idle program usually gets.
 *
 * A *fingerprint* is a text that identifies a transaction by its statements, and may also have their responses, which `withoutResponses` removes. A
 * heartbeat that returns the time has no usual response, and one that returns its process's id has another in each run. Those are known by their
 * statements alone.
 */
import { hasResponses, withoutResponses } from '../../../conformance/harness/stores/transactions.ts';

export class IdleResponses {
  /** Counts the transactions that have come while no request was open, by their fingerprints. */
  private readonly counts = new Map<string, number>();
  private readonly known: readonly string[];

  /** `knownPolls` has the fingerprints that earlier runs have found. */
  constructor(knownPolls: readonly string[]) {
    this.known = knownPolls.filter(hasResponses);
  }

  /** The fingerprints with responses that most rounds of a poll have had in this run. */
  get usual(): readonly string[] {
    const roundsOf = (fingerprint: string) =>
      withSameStatements(fingerprint, [...this.counts.keys()]).reduce(
        (sum, each) => sum + (this.counts.get(each) ?? 0),
        0,
      );
    return [...this.counts].flatMap(([each, count]) => (count > 1 && count > roundsOf(each) / 2 ? each : []));
  }

  count(fingerprint: string): void {
    if (hasResponses(fingerprint)) this.counts.set(fingerprint, (this.counts.get(fingerprint) ?? 0) + 1);
  }

  /** Whether earlier runs agree on the usual responses to these statements, and this transaction has got others. */
  isUnusual(fingerprint: string): boolean {
    const usual = withSameStatements(fingerprint, this.known);
    return usual.length === 1 && usual[0] !== fingerprint;
  }
}

const withSameStatements = (fingerprint: string, others: readonly string[]): readonly string[] =>
  others.filter((each) => withoutResponses(each) === withoutResponses(fingerprint));
