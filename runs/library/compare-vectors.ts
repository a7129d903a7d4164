/** What `--vectors` and `--sink` add to `compare`, which loads this module only for those options. */

import type { Draft } from '../../model/composite/draft.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import type { Paint, RunHeader } from '../../reports/index.ts';
import { classified } from '../../reports/policy/plan-members.ts';
import { changeVectorLines } from '../../reports/text/change-vectors.ts';
import { changeVectors } from '../authors/change-vectors/change-vectors.ts';
import type { DraftChange } from '../authors/comparison/comparison.ts';
import type { Pair } from '../authors/comparison/options.ts';
import { notice } from '../notices.ts';
import type { CompareOptions } from './compare-options.ts';
import { headerWithSink, type SinkOptions, sinkOnVectors } from './sink-on-vectors.ts';

/** What the record, the result and the text of the comparison gain. */
export interface WithVectors {
  readonly header: RunHeader;
  readonly result: Pick<ComparisonResult, 'vectors' | 'sink'>;
  lines(paint: Paint): readonly string[];
}

export async function compareVectors(
  drafts: Pair<Draft>,
  change: DraftChange,
  ofComparison: RunHeader,
  {
    sink: target,
    yesSandbox,
    startCmd,
    killCmd,
    probe,
    callTimeout,
    sources,
    signal,
    onStart,
    onProgress,
  }: CompareOptions,
  openRecord: (header: RunHeader) => void,
): Promise<WithVectors> {
  const plan = { ...Object(ofComparison.plan), ...classified('comparison', { vectors: true }) };
  const header = { ...ofComparison, plan };
  if (target === undefined) {
    const vectors = changeVectors(drafts, change);
    return { header, result: { vectors }, lines: (paint) => changeVectorLines(vectors, undefined, paint) };
  }
  const given = Object.entries({ yesSandbox, startCmd, killCmd, probe, callTimeout, sources });
  const options: SinkOptions = Object.fromEntries(given.filter(([, value]) => value !== undefined));
  const withSink = headerWithSink(header, target, options);
  const vectors = changeVectors(drafts, change);
  const control = { ...(signal && { signal }), ...(onStart && { onStart }), ...(onProgress && { onProgress }) };
  const sink = await sinkOnVectors(vectors, target, { ...options, ...control }, () => openRecord(withSink));
  // An author who edits a sink need not wait for the claims each time.
  if (signal?.aborted !== true) notice(`note: ${sink.summary} The report ends with the vectors, also after Ctrl-C.`);
  return { header: withSink, result: { vectors, sink }, lines: (paint) => changeVectorLines(vectors, sink, paint) };
}
