/** For tests that write a policy, edit a file in place, and ask the gate. */
import { decideGate, EMPTY_BASELINE, policyOf, policySchema, type RunRecord } from '../../reports/index.ts';
import { fileChangesSince } from '../../runs/fingerprints/asked-files.ts';

export type Run = { readonly record: RunRecord | null };

/** The answer to `now` and its reasons, under the policy of `before` as it is stored. */
export function gate({ record: before }: Run, { record }: Run): string {
  if (before === null || record === null) throw new Error('a shard has no record');
  const policy = policySchema.parse(JSON.parse(JSON.stringify(policyOf([before]))));
  const given = {
    path: 'now',
    record,
    ...fileChangesSince('now', record),
    repository: { changed: [], namesTrackedFile: true },
  };
  const { answer, reasons } = decideGate(policy, EMPTY_BASELINE, [given], '2027-01-01');
  return `${answer}: ${reasons.map(({ why }) => why).join('; ')}`;
}

/** A run as a release recorded it that knew no normal form. */
export const withoutForm = ({ record }: Run): Run => ({
  record: record && { ...record, header: { ...record.header, test: undefined } },
});
