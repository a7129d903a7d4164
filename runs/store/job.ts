/**
 * Identifies the CI job of this process from the environment, and says whether a gate follows. `FINALITY_JOB` overrides the detection. Users set it for an
 * unknown CI system, or to join a job that tests with a job that gates.
 */
import { existsSync } from 'node:fs';
import type { Job } from '../../reports/index.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The environment variables of each CI system. The first of `pipeline` shows that the system is present. `pipeline`
 * identifies one run of a pipeline, and `job` one attempt at one job in it.
 */
const SYSTEMS: readonly { readonly pipeline: readonly string[]; readonly job: readonly string[] }[] = [
  /** Each entry of a matrix has the same GITHUB_JOB. The runner gives every job a tracking id. */
  {
    pipeline: ['GITHUB_RUN_ID'],
    job: ['GITHUB_JOB', 'GITHUB_RUN_ATTEMPT', 'RUNNER_TRACKING_ID', 'RUNNER_NAME'],
  },
  { pipeline: ['GITLAB_CI', 'CI_PIPELINE_ID'], job: ['CI_JOB_ID'] },
  { pipeline: ['CIRCLE_WORKFLOW_ID'], job: ['CIRCLE_JOB', 'CIRCLE_BUILD_NUM', 'CIRCLE_NODE_INDEX'] },
  { pipeline: ['BUILDKITE_BUILD_ID'], job: ['BUILDKITE_JOB_ID', 'BUILDKITE_RETRY_COUNT'] },
  { pipeline: ['TF_BUILD', 'BUILD_BUILDID'], job: ['SYSTEM_JOBID', 'SYSTEM_JOBATTEMPT'] },
  { pipeline: ['BITBUCKET_PIPELINE_UUID'], job: ['BITBUCKET_STEP_UUID', 'BITBUCKET_PARALLEL_STEP'] },
  { pipeline: ['TRAVIS_BUILD_ID'], job: ['TRAVIS_JOB_ID'] },
  { pipeline: ['APPVEYOR_BUILD_ID'], job: ['APPVEYOR_JOB_ID'] },
  { pipeline: ['CIRRUS_BUILD_ID'], job: ['CIRRUS_TASK_ID'] },
  { pipeline: ['SEMAPHORE_WORKFLOW_ID'], job: ['SEMAPHORE_JOB_ID'] },
  { pipeline: ['DRONE_BUILD_NUMBER', 'DRONE_REPO'], job: ['DRONE_STAGE_NUMBER', 'DRONE_STAGE_NAME'] },
  { pipeline: ['TEAMCITY_VERSION', 'BUILD_NUMBER'], job: ['TEAMCITY_BUILDCONF_NAME'] },
  { pipeline: ['CODEBUILD_BUILD_ID'], job: ['CODEBUILD_BUILD_ID'] },
  /** The stages on one agent share a workspace, so they are one job: one may test, and the next one gate. */
  { pipeline: ['JENKINS_URL', 'BUILD_TAG'], job: ['BUILD_TAG', 'NODE_NAME', 'EXECUTOR_NUMBER'] },
];

export function jobOf(environment: Environment): Job | null {
  const named = environment.FINALITY_JOB?.trim() ?? '';
  if (named !== '') return { pipeline: named, name: named };
  const system = SYSTEMS.find(({ pipeline: [first = ''] }) => (environment[first] ?? '') !== '');
  if (system === undefined) return null;
  const values = (names: readonly string[]) => names.flatMap((name) => environment[name] || []).join(' ');
  const pipeline = values(system.pipeline);
  return { pipeline, name: `${pipeline} ${values(system.job)}`.trim() };
}

export const currentJob = (): Job | null => jobOf(process.env);

/** The paths of the policy and the baseline that the gate will use. */
export interface GateFiles {
  readonly policy: string | undefined;
  readonly baseline: string | undefined;
}

/** Undefined if no gate follows: the test was given neither file, or `FINALITY_GATED=false` sets both aside. */
export function gateFiles(): GateFiles | undefined {
  const { FINALITY_GATE_POLICY: policy, FINALITY_GATE_BASELINE: baseline, FINALITY_VERDICTS: ofAction } = process.env;
  if (process.env.FINALITY_GATED === 'false') return undefined;
  /** A container may get the variables of the action without its files. */
  if (ofAction && !existsSync(ofAction)) return undefined;
  return policy || baseline ? { policy: policy || undefined, baseline: baseline || undefined } : undefined;
}

/** Whether a later `finality gate` judges the record of this test. */
export const isGated = (): boolean => gateFiles() !== undefined;
