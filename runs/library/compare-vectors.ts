/**
 * Implements `--vectors` and `--sink` of `compare`, which loads this module only for those options. A *vector* is a shortest script of steps
 * after which the children of the two drafts behave differently. With `--sink`, the vectors also run on a real sink, to show which draft that
 * sink follows.
 */

import type { Draft } from '../../model/composite/draft.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import type { RunHeader, TextColours } from '../../reports/index.ts';
import { classified } from '../../reports/policy/plan-members.ts';
import { changeVectorLines } from '../../reports/text/change-vectors.ts';
import { changeVectors } from '../authors/change-vectors/change-vectors.ts';
import type { DraftChange } from '../authors/comparison/comparison.ts';
import type { Pair } from '../authors/comparison/options.ts';
import { notice } from '../notices.ts';
import type { CompareOptions } from './compare-options.ts';
import { headerWithSink, type SinkOptions, sinkOnVectors } from './sink-on-vectors.ts';

/** The new header of the record, and the fields and the lines that the comparison adds to its result and its text. */
export interface WithVectors {
  readonly header: RunHeader;
  readonly result: Pick<ComparisonResult, 'vectors' | 'sink'>;
  lines(paint: TextColours): readonly string[];
}

/** `ofComparison` is the header without vectors. `openRecord` is called before any code of the sink runs, and not at all without a sink. */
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
  /** `classified` only checks by its type that the CI gate knows how to compare these fields of a plan. */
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
