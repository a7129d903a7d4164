/**
 * This file has the phrases of `finality saga`, which the terminal's output and the HTML page share. Each function words one part of the
 * result (`properties/results/recovery.ts`). An effect *stands* if it is applied and not reversed. The `clock` has the present time, and
 * says whether times are dates.
 *
 * A step's *inverse* is the call that undoes it, and `forward` lists the calls of the step itself. `timeText` words a time, and
 * `relativeTimeText` how far it is from the present.
 */
import type {
  RecoveryCommand,
  RecoveryDeadline,
  RecoverySaga,
  RecoveryStep,
} from '../../../properties/results/recovery.ts';
import { type ReportClock, relativeTimeText, timeText } from '../../../reports/text/moment.ts';

/** Says what is known of a step's effect. `left` is the percentage of one effect that remains at most. */
export function effectWords({ effect, left, acceptance }: RecoveryStep): string {
  switch (effect) {
    case 'none':
      return 'no effect';
    case 'unknown':
      return 'UNKNOWN, may stand';
    case 'stands':
      return left > 100 ? 'stands, more than once' : 'stands';
    case 'reversal unknown':
      return 'UNKNOWN, may be undone';
    case 'reversal unconfirmed':
      return 'not confirmed as undone';
    case 'partly reversed':
      return `${left} % of it stands`;
    case 'reversed':
      return 'undone';
    case 'accepted':
      return `may stay, says ${acceptance?.by ?? 'its owner'}`;
    default:
      return effect satisfies never;
  }
}

/** Describes the tries under each key, such as "done 02:11:08" or "no answer 02:14:07, 3 calls". */
export function callsWords(calls: RecoveryStep['forward'], clock: ReportClock): string {
  return calls
    .map(({ times, lastAt, outcome, reason }) => {
      const result = `${outcome === 'not done' ? 'failed' : outcome}${reason === undefined ? '' : ` (${reason})`}`;
      if (times === 0 && outcome === 'no answer') return `intended ${timeText(lastAt, clock)}`;
      return `${result} ${timeText(lastAt, clock)}${times > 1 ? `, ${times} calls` : ''}`;
    })
    .join('; ');
}

/** Says which proofs of a reversal other parties have given (`contained` or `discharged`), and which are missing. */
export const reversalProofWords = ({ closures = [] }: RecoveryStep, clock: ReportClock): string =>
  closures.map(({ closure, at }) => (at === null ? `not ${closure}` : `${closure} ${timeText(at, clock)}`)).join('; ');

const STATUS = { committed: 'it stands', absent: 'no effect', unknown: 'cannot say' } as const;

/** Says what the last status query has returned. */
export function statusQueryWords(checks: RecoveryStep['checks'], clock: ReportClock): string {
  const last = checks.at(-1);
  if (last === undefined) return '';
  return `${STATUS[last.status]} ${timeText(last.at, clock)}${checks.length > 1 ? `, ${checks.length} checks` : ''}`;
}

export function commandWords(each: RecoveryCommand): string {
  const { command, step = 'it', key, by } = each;
  const under = key === undefined ? '' : ` (key ${key})`;
  switch (command) {
    case 'ask':
      return askWords(each);
    case 'call':
      return `call ${step} again${under}`;
    case 'reverse':
      return `undo ${step}${under}`;
    case 'accept':
      return `let ${by ?? 'the owner'} accept what is left of ${step}`;
    case 'reconcile':
      return 'read all systems again';
    case 'close':
      return 'close the saga';
    case 'hand over':
      return `hand it to ${by ?? 'its owner'}`;
    default:
      return command satisfies never;
  }
}

function askWords({ about, step = 'it', provider = 'its service', remoteId, key }: RecoveryCommand): string {
  const names = [remoteId, key && `key ${key}`].filter(Boolean).join(', ');
  const known = names === '' ? '' : ` (${names})`;
  if (about === 'contained') return `ask ${provider} for receipts that cover all of ${step}${known}`;
  if (about === 'discharged') return `ask ${provider} to acknowledge that ${step} is undone${known}`;
  const question = about === 'inverse' ? `${step} is undone` : `${step} took effect`;
  return `ask ${provider} whether ${question}${known}`;
}

export const deadlineWords = ({ of, step = '', at, owner }: RecoveryDeadline, clock: ReportClock): string => {
  const what = { saga: 'the whole saga', step: `the call of ${step}`, inverse: `undoing ${step}` }[of];
  return `${what}: ${timeText(at, clock)}, ${relativeTimeText(at, clock)}${owner === undefined ? '' : `, ${owner}`}`;
};

/** Lists what identifies the saga outside the journal, such as its order number and its workflow. */
export function identityWords({ businessKey, workflow, workflowVersion, initiator, riskTier }: RecoverySaga): string {
  return [
    businessKey,
    workflow && `${workflow}${workflowVersion === undefined ? '' : ` version ${workflowVersion}`}`,
    initiator && `begun by ${initiator}`,
    riskTier,
  ]
    .filter((part) => part !== undefined && part !== '')
    .join(', ');
}

export function stateWords({ state, closedAs }: RecoverySaga): string {
  if (state === 'settled') return `is settled: ${(closedAs ?? '').replace('_', ' ')}`;
  return state === 'running' ? 'is running' : 'needs a person';
}

/** These two commands give up on settling the saga by calls. */
const isLastResort = ({ command }: RecoveryCommand): boolean => command === 'accept' || command === 'hand over';

/** Groups the permitted commands under headings, so that a last resort is not read as the next step. */
export function permittedCommandGroups(
  commands: readonly RecoveryCommand[],
): readonly (readonly [title: string, commands: readonly RecoveryCommand[]])[] {
  const permitted = commands.filter(({ isPermitted }) => isPermitted);
  const first = permitted.filter((each) => !isLastResort(each));
  return [
    ['Do next', first],
    [first.length > 0 ? 'Instead, only if that cannot settle it' : 'Decide', permitted.filter(isLastResort)],
  ];
}
