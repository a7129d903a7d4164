/**
 * Chooses the reason code when a composite of a system has not closed (`whyOpen`) or has not taken effect (`whyNoEffect`): which process stopped, and after
 * what. `steps` are the observations of that one composite. The first reason that fits is returned, and its last argument has the trace indexes that the report
 * highlights. The observation `dropped` is a release, and `log.effective` a decision that the log has recorded.
 */
import type { Observation } from '../../../../model/observation.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { SystemScenario } from './scenario.ts';

const seqOf = (...steps: readonly (Observation | undefined)[]): number[] => steps.flatMap((each) => each?.seq ?? []);

/** Returns the sinks that have promised, and have neither posted nor released. */
export function sinksWithOpenPromise(steps: readonly Observation[]): readonly string[] {
  const did = (...types: readonly string[]) => steps.flatMap((each) => (types.includes(each.type) ? each.party : []));
  const ended = did('posted', 'dropped');
  return did('prepared').filter((sink) => !ended.includes(sink));
}

/** Blames the first sink that still holds a reservation, or else the coordinator. `crowd` is the number of composites that had ended before. */
export function whyOpen(steps: readonly Observation[], crowd: number): Reason {
  const [party = 'coordinator'] = sinksWithOpenPromise(steps);
  const own = steps.filter((each) => each.party === party);
  const crash = own.findLast(({ type }) => type === 'crashed');
  const since = own.filter(({ seq }) => seq > (crash?.seq ?? own.find(({ type }) => type === 'prepared')?.seq ?? -1));
  const last = since.findLast((each) => each.type === 'log.answered');
  if (crash !== undefined && crowd > 0)
    return reason('system/restart-after-crowd', { party, count: crowd }, [crash.seq]);
  const isSilent = !since.some(({ type }) => type === 'log.invoked' || type === 'decision.sent');
  if (crash !== undefined && isSilent) return reason('system/silent-after-restart', { party }, [crash.seq]);
  if (last !== undefined && (last.value === undefined || last.value === 'EMPTY')) {
    const code = last.value === undefined ? 'system/stops-after-log-error' : 'system/stops-at-empty';
    return reason(code, { party }, [last.seq]);
  }
  if (party === 'coordinator') {
    const isAborted = steps.some((each) => each.type === 'log.effective' && each.value === 'ABORT');
    if (last === undefined) return reason('system/no-decision', {});
    return reason(isAborted ? 'system/abort-unreported' : 'system/commit-unreported', {}, [last.seq]);
  }
  if (last === undefined) return reason('system/never-asks-log', { party });
  return reason('system/decision-not-followed', { party, value: last.value ?? '' }, [last.seq]);
}

/** The composite met no fault, and is not EFFECTUATED. The result is undefined if the observations do not say why. */
export function whyNoEffect(steps: readonly Observation[], { isFar, hanging = 0 }: SystemScenario): Reason | undefined {
  const refusal = steps.find((each) => each.type === 'rejected');
  const abort = steps.find((each) => each.type === 'log.invoked' && each.value === 'ABORT');
  const first = refusal !== undefined && refusal.seq < (abort?.seq ?? Number.POSITIVE_INFINITY) ? refusal : abort;
  if (isFar === true) return reason('system/far-times', { party: first?.party ?? 'a process' }, seqOf(first));
  if (hanging > 0) return reason('system/behind-hanging', { party: first?.party ?? 'coordinator', count: hanging });
  if (first?.type === 'rejected')
    return reason('system/right-act-refused', { party: first.party, code: first.code }, [first.seq]);
  return first && reason('system/aborted-without-fault', { party: first.party }, [first.seq]);
}
