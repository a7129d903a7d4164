/** A rerun of only the failed attempt gives no verdict on the replicas, unless the hooks break a rule in it. */
import { expect, test, vi } from 'vitest';
import { type CaseRunSetup, PLAIN_RUN_SETUP } from '../../../../conformance/hooks/fixture/case-run-setup.ts';
import { rerunOnOneProcess, rerunUnlessPassIsFinal } from '../../../../conformance/hooks/trial/one-process.ts';

type Trial = Parameters<typeof rerunUnlessPassIsFinal>[0];

const ATTEMPT = { hook: 'post', rows: ['rival-copy'], kind: 'statement', label: 'COMMIT', nth: 1 } as const;
const VIOLATION = { saw: 'post has paid twice', rule: 'HOOK-POST', isOfStart: false };

/** Returns a trial without a failure, whose case has had a violation on two replicas before. */
function rerunWith(changes: Partial<CaseRunSetup>): Trial {
  const parts = {
    runSetup: { ...PLAIN_RUN_SETUP, ...changes },
    setup: { replicas: { asked: { ofHooks: 1, ofService: 1 } }, advice: { howToSetReplicas: String } },
    driver: { fixture: { replicas: { ofHooks: 2, ofService: 1 }, withoutSecrets: String } },
    findings: { troubleOnReplicas: VIOLATION, gaps: new Set() },
    remark: vi.fn(),
    rerun: vi.fn(),
  };
  return parts as unknown as Trial;
}

test('an error without the other attempts does not count as a second failure on the replicas', () => {
  const trial = rerunWith({ replicaStage: 'again', onlyAttempt: ATTEMPT });
  rerunOnOneProcess(trial, new Error('no call was held'));
  expect(trial.rerun).not.toHaveBeenCalled();
  expect(trial.findings.troubleOnReplicas).toBe(VIOLATION);
});

test('an error with all attempts counts', () => {
  const trial = rerunWith({ replicaStage: 'all again' });
  rerunOnOneProcess(trial, new Error('the service has ended'));
  expect(trial.rerun).toHaveBeenCalledWith(expect.anything(), expect.objectContaining({ replicaStage: 'last' }));
});

test('the replicas are blamed only once all attempts have passed on one process', () => {
  const [partial, whole] = [
    rerunWith({ replicaStage: 'last', onlyAttempt: ATTEMPT }),
    rerunWith({ replicaStage: 'last' }),
  ];
  rerunUnlessPassIsFinal(partial);
  rerunUnlessPassIsFinal(whole);
  expect(partial.remark).not.toHaveBeenCalled();
  expect(whole.remark).toHaveBeenCalledWith('needs-one-replica', expect.stringContaining(VIOLATION.saw));
});
