/** What `--vectors` and `--sink` add to `finality compare`. The command loads this module only for those flags. */

import type { Draft } from '../../model/composite/draft.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import type { RunHeader } from '../../reports/index.ts';
import { classified } from '../../reports/policy/plan-members.ts';
import { changeVectorLines } from '../../reports/text/change-vectors.ts';
import { changeVectors } from '../../runs/authors/change-vectors/change-vectors.ts';
import type { DraftChange } from '../../runs/authors/comparison/comparison.ts';
import type { Pair } from '../../runs/authors/comparison/options.ts';
import { headerWithSink, type SinkOptions, sinkOnVectors } from '../../runs/library/sink-on-vectors.ts';
import { attended } from '../output/attended.ts';
import { note, paint } from '../output/terminal.ts';

export interface VectorOptions extends SinkOptions {
  readonly vectors?: boolean;
  readonly sink?: string;
}

/** What the record, the result and the text of the comparison gain. */
export interface WithVectors {
  readonly header: RunHeader;
  readonly result: Pick<ComparisonResult, 'vectors' | 'sink'>;
  readonly lines: readonly string[];
  /** Ctrl-C has ended the run on the sink. */
  readonly interrupted: boolean;
}

export async function compareVectors(
  drafts: Pair<Draft>,
  change: DraftChange,
  ofComparison: RunHeader,
  { sink: target, yesSandbox, startCmd, killCmd, probe, callTimeout, sources }: VectorOptions,
  openRecord: (header: RunHeader) => void,
): Promise<WithVectors> {
  const plan = { ...Object(ofComparison.plan), ...classified('comparison', { vectors: true }) };
  const header = { ...ofComparison, plan };
  if (target === undefined) {
    const vectors = changeVectors(drafts, change);
    return { header, result: { vectors }, lines: changeVectorLines(vectors, undefined, paint()), interrupted: false };
  }
  const given = Object.entries({ yesSandbox, startCmd, killCmd, probe, callTimeout, sources });
  const options: SinkOptions = Object.fromEntries(given.filter(([, value]) => value !== undefined));
  const withSink = headerWithSink(header, target, options);
  const vectors = changeVectors(drafts, change);
  const { sink, interrupted } = await attended(async (control) => ({
    sink: await sinkOnVectors(vectors, target, { ...options, ...control }, () => openRecord(withSink)),
    interrupted: control.signal?.aborted === true,
  }));
  /** An author who edits a sink need not wait for the claims each time. */
  if (!interrupted) note(`note: ${sink.summary} The report ends with the vectors, also after Ctrl-C.`);
  return { header: withSink, result: { vectors, sink }, lines: changeVectorLines(vectors, sink, paint()), interrupted };
}
