/**
 * A claim may return a row whether or not it has taken a job, such as one with an empty list. Its transaction then has the statements
 * of a poll, and only the response tells them apart. So it is a poll only if it gets the response that the idle program usually gets.
 *
 * A heartbeat that returns the time has no usual response, and one that returns its process's id has another in each run. Those
 * are known by their statements alone.
 */
import { hasResponses, withoutResponses } from '../../../conformance/harness/stores/transactions.ts';

export class IdleResponses {
  /** By the fingerprint of each transaction that has come while no request was open, how often it has. */
  private readonly counts = new Map<string, number>();
  private readonly known: readonly string[];

  /** `knownPolls` has the fingerprints that earlier runs have found. */
  constructor(knownPolls: readonly string[]) {
    this.known = knownPolls.filter(hasResponses);
  }

  /** The fingerprints with responses that most rounds of a poll have had in this run. */
  get usual(): readonly string[] {
    const roundsOf = (fingerprint: string) =>
      alike(fingerprint, [...this.counts.keys()]).reduce((sum, each) => sum + (this.counts.get(each) ?? 0), 0);
    return [...this.counts].flatMap(([each, count]) => (count > 1 && count > roundsOf(each) / 2 ? each : []));
  }

  count(fingerprint: string): void {
    if (hasResponses(fingerprint)) this.counts.set(fingerprint, (this.counts.get(fingerprint) ?? 0) + 1);
  }

  /** Earlier runs agree on the usual responses to these statements, and this transaction has got others. */
  isUnusual(fingerprint: string): boolean {
    const usual = alike(fingerprint, this.known);
    return usual.length === 1 && usual[0] !== fingerprint;
  }
}

const alike = (fingerprint: string, others: readonly string[]): readonly string[] =>
  others.filter((each) => withoutResponses(each) === withoutResponses(fingerprint));
