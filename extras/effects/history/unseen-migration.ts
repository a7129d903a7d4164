/**
 * Has the lines of "Not seen" (what a pass does not cover) that only stored results contain, since they concern effects files of versions 1 and 2.
 * `unseen.ts` adds them to the current lines, so that an old result can still be printed. The keys are stored codes, and `{name}` stands for a
 * stored fact.
 */
export const LINES_OF_OLD_RESULTS = {
  'inner-port':
    'faults at calls between the processes of the program: one listens on {port}, which the file does not name. Version 3 of the file describes each as a service',
  'early-sequel':
    "an order's next action before the background work that follows a fault: only version 3 of the file tries that",
  'one-consumer':
    'a race between two consumers, which was not tried: the worker took one job at a time. If several instances may run, write "workers": 2',
  'older-version':
    'a refused commit, a vanished job, a slow message, and a webhook before a retry: version {version} of the file lacks these checks',
} as const;
