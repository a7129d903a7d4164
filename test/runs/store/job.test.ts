import { expect, onTestFinished, test, vi } from 'vitest';
import { isGated, jobOf } from '../../../runs/store/job.ts';

const github = { GITHUB_RUN_ID: '7', GITHUB_JOB: 'sinks', GITHUB_RUN_ATTEMPT: '1', RUNNER_TRACKING_ID: 'github_a' };
const gitlab = { GITLAB_CI: 'true', CI_PIPELINE_ID: '7', CI_JOB_ID: '70' };
const jenkins = { JENKINS_URL: 'http://ci', BUILD_TAG: 'jenkins-pay-7', NODE_NAME: 'a', EXECUTOR_NUMBER: '0' };

test.each([
  ['an entry of a matrix', github, { RUNNER_TRACKING_ID: 'github_b' }],
  ['a second attempt', github, { GITHUB_RUN_ATTEMPT: '2' }],
  ['a parallel job of GitLab', gitlab, { CI_JOB_ID: '71' }],
  ['another agent of Jenkins', jenkins, { NODE_NAME: 'b' }],
])('%s is a job of its own, in the same pipeline', (_, environment, change) => {
  const [one, other] = [jobOf(environment), jobOf({ ...environment, ...change })];
  expect(one).not.toBeNull();
  expect(other?.name).not.toBe(one?.name);
  expect(other?.pipeline).toBe(one?.pipeline);
  expect(jobOf({ ...environment, HOME: '/elsewhere' }), 'other variables do not count').toEqual(one);
});

test('on Jenkins the stage that gates is in the job of the stage that tested', () => {
  expect(jobOf({ ...jenkins, STAGE_NAME: 'gate' })).toEqual(jobOf({ ...jenkins, STAGE_NAME: 'test' }));
});

test('FINALITY_JOB is stronger than the variables of the system, and without either there is no job', () => {
  expect(jobOf({ ...github, FINALITY_JOB: 'nightly' })).toEqual({ pipeline: 'nightly', name: 'nightly' });
  expect([jobOf({}), jobOf({ FINALITY_JOB: ' ', GITHUB_RUN_ID: '' })]).toEqual([null, null]);
});

test('a gate follows if the test has its policy, unless FINALITY_GATED is false', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const follows = (policy: string, gated: string) =>
    vi.stubEnv('FINALITY_GATE_POLICY', policy).stubEnv('FINALITY_GATED', gated) && isGated();
  expect([follows('policy.json', ''), follows('policy.json', 'false'), follows('', 'true')]).toEqual([
    true,
    false,
    false,
  ]);
});
