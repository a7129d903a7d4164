/** A report names a start-up routine, or a job that gives a hold back, only if the run has seen that. */
import { expect, test } from 'vitest';
import { startUpEvidenceOf } from '../../../../conformance/hooks/record/circumstances.ts';
import type { StartOfService } from '../../../../conformance/hooks/record/facts.ts';
import { reasonFor, type Violation } from '../../../../conformance/hooks/record/violation.ts';
import type { Circumstances } from '../../../../properties/results/reasons/hooks.ts';
import { explain } from '../../../../reports/explanation/index.ts';

function causeOf(violation: Omit<Violation, 'saw' | 'hook'>, circumstances: Circumstances): string | null {
  const reason = reasonFor({ hook: 'post', saw: '', ...violation }, circumstances, []);
  return explain({
    id: null,
    label: 'a-case',
    rule: 'a title',
    clauses: ['HOOK-POST'],
    where: { name: 'case', value: 'a-case' },
    seen: ['HOOK-POST: something'],
    schedule: [],
    fix: '',
    file: null,
    replay: '',
    reasons: [{ rule: 'HOOK-POST', ...reason }],
  }).cause;
}

function afterStart(start: StartOfService | undefined): Pick<Circumstances, 'killed' | 'startUp'> {
  const kill = { type: 'note', kind: 'crash', text: '', order: undefined, isOfService: true, start, at: 0 } as const;
  const evidence = startUpEvidenceOf({ events: [kill] });
  return { killed: 'service', ...(evidence && { startUp: evidence.startUp }) };
}

const RECOUNT = { changes: ['UPDATE accounts SET held = ?'], areAllStoresRead: false };
const PURGE = { changes: ['DELETE FROM holds WHERE state = ?'], areAllStoresRead: false };
const NOTHING = { changes: [], areAllStoresRead: true };
const NOTHING_IN_SQL = { changes: [], areAllStoresRead: false };

test.each([
  [PURGE, 'its start-up routine deletes the records'],
  [NOTHING, 'between two calls, and a hold, a key or a job was only in its memory'],
  [RECOUNT, 'Either'],
  [NOTHING_IN_SQL, 'Either'],
  [undefined, 'Either'],
])('a mark is lost after the start %j', (start, cause) => {
  expect(causeOf({ code: 'hooks/overtaken' }, { after: 'restart', ...afterStart(start) })).toContain(cause);
});

test.each([
  [RECOUNT, 'is at work, and its start-up routine frees or books money'],
  [NOTHING, 'killed between two writes of the job'],
  [NOTHING_IN_SQL, 'Either'],
])('a balance is wrong after a kill in a job and the start %j', (start, cause) => {
  const circumstances = { after: 'kill', job: 'of the call', ...afterStart(start) } as const;
  expect(causeOf({ code: 'hooks/wrong-balance' }, circumstances)).toContain(cause);
});

test.each([
  [RECOUNT, 'Either its start-up routine frees or books money'],
  [NOTHING, 'was only in its memory'],
])('a balance is wrong after a kill in a call and the start %j', (start, cause) => {
  const circumstances = { after: 'kill', interrupted: 'post', ...afterStart(start) } as const;
  expect(causeOf({ code: 'hooks/wrong-balance' }, circumstances)).toContain(cause);
});

test.each([
  [true, 'gives the held money back'],
  [false, 'is lost after an error'],
])('a payment is missing after an error in its job, and its hold is given back: %s', (isHoldGivenBack, cause) => {
  const violation = { code: 'hooks/wrong-balance', moved: 'too little', isHoldGivenBack } as const;
  expect(causeOf(violation, { after: 'lost request', job: 'of the call' })).toContain(cause);
});
