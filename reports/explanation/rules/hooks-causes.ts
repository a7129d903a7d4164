/**
 * The cause of a failure of hooks, which says only what a control run or a recorded fact has shown. It names the interruption that the
 * failure came with, and what has passed without that. The steps of the report show the mistake itself. For example:
 *
 *     it fails if a statement or write during post gets an error. The same calls pass without that
 */
import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';

type Facts = Circumstances & { readonly hook: string };

const SAME_CALLS = 'The same calls pass without that';
const ONE_BY_ONE = 'The same calls pass one after the other';
const PLAIN = 'these steps have no fault and no concurrent call';

/** The harness interrupts a job only after that job has run without harm. */
const NAMES_OF_JOBS = {
  'of the call': 'the job that finishes a call',
  timed: 'a job that runs as time passes',
} as const;

/** Returns what has been interrupted: a hook or a job. */
function victimOf({ job, interrupted = 'a call', stopped = interrupted }: Facts): string {
  return job === undefined || job === 'not interrupted' ? stopped.toLowerCase() : NAMES_OF_JOBS[job];
}

function killedOf({ killed }: Facts): string {
  if (killed === undefined) return 'the hooks are';
  return killed === 'service' ? 'the service is' : 'one replica is';
}

/** Returns the interruption as it continues "it fails if", or undefined if the run has shown none. */
function interruptionOf(facts: Facts): string | undefined {
  const [victim, killed] = [victimOf(facts), killedOf(facts)];
  /** A statement without a key, such as BEGIN, may be that of a job which runs beside the call. */
  const step = facts.at === 'store' ? `a statement or write during ${victim}` : `a request of ${victim}`;
  const isOfJob = facts.job === 'of the call' || facts.job === 'timed';
  const texts: Partial<Record<Circumstances['after'], string>> = {
    'concurrent copy': `two copies of ${victim} run at once`,
    'rival of its key': `another call for the same key runs during ${victim}`,
    'rival of another key': isOfJob
      ? `another process of the service runs its jobs during ${victim}`
      : `a call for another order runs during ${victim}`,
    'top-up':
      facts.stopped === 'top-up'
        ? `${facts.interrupted} runs during a top-up of its account`
        : `the account is topped up during ${victim}`,
    'lagging reads': `the read replica lacks the last write during ${victim}`,
    kill: `${killed} killed during ${victim}`,
    /** The service may have got SIGTERM, and the steps say so. */
    restart: `${killed} ${facts.killed === 'service' ? 'ended' : 'killed'} and started again between two calls`,
    'lost request': `${step} is lost on its way`,
    'late request': `${step} arrives only after later calls`,
    'lost reply': `${step} takes effect, and its reply is lost`,
    error: `${step} gets an error`,
    'unusual reply': `${step} gets a reply that is pending or has failed`,
    'slow call': `minutes pass during ${victim}`,
    'pending operation': `the operation that ${victim} polls stays pending`,
  };
  return texts[facts.after];
}

function comparisonOf({ after, job }: Facts): string {
  if (job === 'of the call' || job === 'timed') return 'The same job has passed without that';
  return after.startsWith('rival') || after === 'concurrent copy' ? ONE_BY_ONE : SAME_CALLS;
}

function findingOf(facts: Facts): string | undefined {
  const { after, control, hook } = facts;
  switch (after) {
    case 'plain call':
      return PLAIN;
    case 'repeat':
      return `${hook.toLowerCase()} is called again for the same key, and ${PLAIN}`;
    case 'late reserve':
      return `reserve is called for a key that has ended, and ${PLAIN}`;
    case 'release without reservation':
      return `release is called for a key without a reservation, and ${PLAIN}`;
    case 'open transaction':
      return `${hook.toLowerCase()} has responded while its transaction was open, without COMMIT or ROLLBACK`;
    case 'crowd':
      return 'it fails if many calls come to one process at once. One such call has passed alone';
    case 'wait':
      /** The control run leaves out the faults and kills of the trace too. */
      return control === 'passed'
        ? 'it fails once time has passed. The same calls pass without a wait, a fault or a kill'
        : undefined;
    case 'many orders':
      return control === 'passed'
        ? 'it fails on an account with many orders. The same calls pass without those orders'
        : undefined;
    case 'concurrent lookups':
      return control === 'passed'
        ? 'it fails if several lookups of the key run at once. The same calls pass with one lookup at a time'
        : undefined;
    default: {
      const interruption = control === 'none' ? undefined : interruptionOf(facts);
      return interruption && `it fails if ${interruption}. ${comparisonOf(facts)}`;
    }
  }
}

/** `recorded` are the facts of a reason, which a record of an earlier release may lack. Returns null if nothing was shown. */
export function causeOfHooks(recorded: Readonly<Record<string, unknown>>): string | null {
  const facts = { ...recorded, hook: String(recorded.hook) } as Facts;
  const finding = facts.after === undefined ? undefined : findingOf(facts);
  if (facts.needs === undefined) return finding ?? null;
  const ofReplicas = 'fails with two processes of the service, and passes with one';
  return finding === undefined ? `it ${ofReplicas}` : `${finding}. It ${ofReplicas}`;
}
