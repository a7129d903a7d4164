/**
 * A part of the table in `causes.ts`: the reasons that lie in how a worker handles its queue. `lost-jobs.ts` chooses the code, and writes the cause `{seen}`
 * from the trace. The *horizon* is the time that the harness lets pass at the end of a run. `follows` names a more basic reason: if another schedule fails for
 * that one, the report shows that schedule instead.
 */

const IF_IT_COMES_BACK =
  'If the job comes back only after the horizon, lengthen that: by "clock", or in real time by "limits": { "repairMs": … }';
const ACKNOWLEDGE_LAST = 'remove or acknowledge a job only after its work is done, so that it is delivered again';

export const JOB_REASONS = {
  'job/removed-early': {
    cause: '{seen}',
    fix: `the job was removed before its work was done: ${ACKNOWLEDGE_LAST}. If the queue cannot do that, keep a record of the order, and queue again what is unfinished`,
  },
  'job/not-redelivered': {
    cause: '{seen}',
    fix: `${ACKNOWLEDGE_LAST}, and let the claim of a worker that has died expire. ${IF_IT_COMES_BACK}`,
  },
  'job/dropped': {
    cause: '{seen}',
    fix: `let a job whose call has failed fail too, so that it is retried: ${ACKNOWLEDGE_LAST}. ${IF_IT_COMES_BACK}`,
    follows: 'job/removed-early',
  },
  'job/vanished': {
    cause: '{seen}',
    fix: `keep an accepted job in a store until its work is done, and take it up again after an error or a restart. ${IF_IT_COMES_BACK}`,
  },
  'job/before-commit': {
    cause: '{seen}',
    fix: 'queue the job only after the commit, or in the same transaction. A job that does not find its row must fail, so that it is retried',
  },
  'job/never-begun': {
    cause: 'no fault was injected, and the worker made no call for a job while the harness waited',
    fix: 'check that the worker reads the queue that the request fills. If it polls only after the horizon, lengthen that: by "clock", or in real time by "limits": { "repairMs": … }',
  },
} as const;
