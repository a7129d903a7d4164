/** `finality compare --sink`: opens a target as `finality test sink` does, and runs the vectors of a change on it. */

import { randomBytes } from 'node:crypto';
import { CouldNotRun } from '../../conformance/io/could-not-run.ts';
import { runVectors } from '../../conformance/sink/change-vectors/run-vectors.ts';
import type { ChangeVectors, SinkOnVectors } from '../../properties/results/result.ts';
import type { RunHeader } from '../../reports/index.ts';
import { classified } from '../../reports/policy/plan-members.ts';
import { sinkVerdict, verdictOnHooks } from '../authors/change-vectors/sink-verdict.ts';
import { formOfScripts } from '../fingerprints/script-form.ts';
import { VERSION } from '../version.ts';
import { type ConformanceOptions, planned } from './conformance-plan.ts';
import { namingOf, roleFrom, type TargetInput, withTarget } from './target.ts';
import { limitsOf, untilEnded } from './test-run.ts';

export type SinkOptions = Pick<
  ConformanceOptions,
  'yesSandbox' | 'startCmd' | 'killCmd' | 'probe' | 'callTimeout' | 'sources' | 'signal' | 'onStart' | 'onProgress'
>;

/** The header of a comparison, with the target, its files and its options. The record stays one of a comparison, so no policy takes it for the sink suite. */
export function headerWithSink(ofComparison: RunHeader, input: string, options: SinkOptions): RunHeader {
  const role = roleFrom('sink', input);
  const naming = namingOf(role, input, options);
  const ofTest = planned(role, naming, null, options).header();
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
      test: formOfScripts({ probe: options.probe, run: options.startCmd ?? input }),
    }),
  };
}

/** Throws an `InputError` if the target cannot start. */
export async function sinkOnVectors(
  vectors: ChangeVectors,
  input: TargetInput,
  options: SinkOptions = {},
): Promise<SinkOnVectors> {
  const role = roleFrom('sink', input);
  const { shown } = namingOf(role, input, options);
  if (role.name === 'hooks') return verdictOnHooks(shown, vectors);
  const { patienceMs, jobs } = limitsOf(options);
  let folders = 0;
  return withTarget(role, input, options, (target, scratch, conceal) =>
    untilEnded(options, undefined, async ({ signal }) => {
      const seen = await runVectors(vectors, {
        target,
        level: 'MUST',
        version: VERSION,
        patienceMs,
        jobs,
        signal,
        nonce: randomBytes(4).toString('hex'),
        dataDir: () => (target.needsFolder ? scratch.folder() : `memory-${++folders}`),
        started: ({ title }) => options.onProgress?.(`Running the vectors on the sink (${title})`),
        ...(options.probe !== undefined && { probe: options.probe }),
      }).catch((error: unknown) => {
        if (!(error instanceof CouldNotRun)) throw error;
        throw new CouldNotRun(error.fault, `${shown}: could not run, by fault of the ${error.fault}: ${error.message}`);
      });
      return conceal(sinkVerdict(shown, vectors, seen));
    }),
  );
}
