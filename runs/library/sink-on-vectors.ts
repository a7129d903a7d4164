/**
 * Implements `finality compare --sink`. It opens a target as `finality test sink` does, and runs the *vectors* of a changed draft on it. A
 * vector is a script of steps after which the children of two drafts behave differently, so the result shows which draft the sink follows.
 */

import { randomBytes } from 'node:crypto';
import { CouldNotRun } from '../../conformance/io/could-not-run.ts';
import { runVectors } from '../../conformance/sink/change-vectors/run-vectors.ts';
import type { ChangeVectors, SinkOnVectors } from '../../properties/results/result.ts';
import type { RunHeader } from '../../reports/index.ts';
import { classified } from '../../reports/policy/plan-members.ts';
import { sinkVerdict, verdictOnError, verdictOnHooks } from '../authors/change-vectors/sink-verdict.ts';
import { normalFormOfScripts } from '../fingerprints/script-form.ts';
import { VERSION } from '../version.ts';
import { type ConformanceOptions, planConformance } from './conformance-plan.ts';
import { effortOfOptions } from './suite-options.ts';
import { roleFrom, type TargetInput, targetNamesOf, withTarget } from './target.ts';
import { parseTestLimits, runUntilSignalOrTimeout } from './test-run.ts';

export type SinkOptions = Pick<
  ConformanceOptions,
  'yesSandbox' | 'startCmd' | 'killCmd' | 'probe' | 'callTimeout' | 'sources' | 'signal' | 'onStart' | 'onProgress'
>;

/** The header of a comparison, with the target, its files and its options. The record stays one of a comparison, so no policy takes it for the sink suite. */
export function headerWithSink(ofComparison: RunHeader, input: string, options: SinkOptions): RunHeader {
  const role = roleFrom('sink', input);
  const naming = targetNamesOf(role, input, options);
  const ofTest = planConformance(role, naming, null, options).header(effortOfOptions(role.name, options));
  const { probe, effort } = Object(ofTest.plan);
  const isNew = ({ path }: RunHeader['files'][number]): boolean =>
    !ofComparison.files.some((each) => each.path === path);
  return {
    ...ofComparison,
    files: [...ofComparison.files, ...ofTest.files.filter(isNew)],
    build: ofComparison.build === 'files' ? ofTest.build : ofComparison.build,
    ...(ofTest.program?.length ? { program: ofTest.program } : {}),
    plan: {
      ...Object(ofComparison.plan),
      ...classified('comparison', { sink: { target: naming.shown, probe, effort } }),
    },
    ...(options.probe !== undefined && {
      test: normalFormOfScripts({ probe: options.probe, run: options.startCmd ?? input }),
    }),
  };
}

/**
 * A sink that cannot start gives a result with `errorOf`. `openRecord` is called before any code of the sink runs, so
 * that a sink which ends the process cannot leave an older record in place. It may be called twice.
 */
export async function sinkOnVectors(
  vectors: ChangeVectors,
  input: TargetInput,
  options: SinkOptions = {},
  openRecord: () => void = () => {},
): Promise<SinkOnVectors> {
  const role = roleFrom('sink', input);
  const { shown } = targetNamesOf(role, input, options);
  if (role.name === 'hooks') return verdictOnHooks(shown, vectors);
  const { responseTimeoutMs, jobs } = parseTestLimits(options);
  let folders = 0;
  return withTarget(role, input, { ...options, beforeLoading: openRecord }, (target, scratch, conceal) => {
    openRecord();
    return runUntilSignalOrTimeout(options, undefined, async ({ signal }) => {
      const running = runVectors(vectors, {
        target,
        level: 'MUST',
        version: VERSION,
        responseTimeoutMs,
        jobs,
        signal,
        nonce: randomBytes(4).toString('hex'),
        dataDir: () => (target.needsFolder ? scratch.folder() : `memory-${++folders}`),
        onCaseStart: ({ title }) => options.onProgress?.(`Running the vectors on the sink (${title})`),
        ...(options.probe !== undefined && { probe: options.probe }),
      });
      try {
        return conceal(sinkVerdict(shown, vectors, await running));
      } catch (error) {
        if (!(error instanceof CouldNotRun) || error.fault === 'limit') throw error;
        return conceal(verdictOnError(shown, vectors, error.fault, error.message));
      }
    });
  });
}
