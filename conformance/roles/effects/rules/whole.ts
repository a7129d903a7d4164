/** The rules about a program as a whole. */
import { keyClashIn } from '../advice/evidence.ts';
import { advise, UNEXPLAINED } from '../advice/reasons.ts';
import { whyRefused } from '../advice/why-refused.ts';
import { whyLocked, whyStuck } from '../advice/why-stuck.ts';
import type { Heard } from '../verdict/events.ts';
import { countsOf } from '../verdict/monitors.ts';
import { type CallerRun, CLAIMS } from '../verdict/runs.ts';
import type { RuleRecord } from './rule.ts';

const failsWithoutFaults = ({ expected, outcome }: CallerRun): boolean =>
  expected === undefined && outcome !== 'done' && outcome !== 'ended';

export const ALL_OR_NONE: RuleRecord = {
  statement: 'Of the effects that the file lists under allOrNone, all stand or none does.',
  appliesToFile: ({ allOrNone }) => allOrNone !== undefined,
  judgeCaller(run, accounts) {
    if (CLAIMS[run.outcome] === 'open' || failsWithoutFaults(run)) return undefined;
    const members = accounts.filter(({ effect }) => run.spec.allOrNone?.includes(effect));
    /** Orders of different effects belong together only if they have the same value. */
    for (const order of new Set(members.map((account) => account.order))) {
      const own = members.filter((account) => account.order === order || account.order === null);
      const names = (stand: boolean) =>
        own.filter(({ changes }) => countsOf(changes).stands > 0 === stand).map(({ effect }) => effect);
      if (names(true).length === 0 || names(false).length === 0) continue;
      const harm = `${names(true).join(' and ')} stands without ${names(false).join(' and ')}`;
      return { harm: order === null ? harm : `${harm} (${order})`, ...UNEXPLAINED };
    }
    return undefined;
  },
};

/** A server that is ended at a limit has no order to judge, so `subjects/server.ts` reports that itself. */
export const ENDS: RuleRecord = {
  statement: 'Once the faults are over, the program comes to an outcome.',
  appliesToFile: () => true,
  judgeCaller(run) {
    const { spec, events, outcome, said, limit } = run;
    if (outcome !== 'unknown' || failsWithoutFaults(run)) return undefined;
    const harm = limit?.kind === 'time' ? 'the program hangs' : 'the program never comes to an outcome';
    return { harm, ...whyStuck(events, spec, limit, said) };
  },
  judgeOrder({ spec, events, heard, effect }, evidence) {
    const isOpen = Object.values(heard).some((answer) => answer === 'unknown' || answer === 'busy');
    const advice = whyLocked(events.slice(evidence.indexOf(evidence.requests.at(-1))));
    if (!isOpen || advice === undefined || spec.recover !== undefined) return undefined;
    return { harm: `${effect.name} never comes to an outcome`, ...advice };
  },
};

export const WORKS: RuleRecord = {
  statement: 'Without faults the program succeeds.',
  appliesToFile: () => true,
  judgeCaller(run) {
    const { spec, events, said, limit } = run;
    if (!failsWithoutFaults(run)) return undefined;
    const advice =
      limit?.kind === 'calls'
        ? advise('works/many-calls', spec.limits)
        : (keyClashIn(events) ?? advise('works/exit', { said }));
    return { harm: 'the program does not succeed even without faults', ...advice };
  },
  judgeOrder({ isFaultless, heard, effect, events, spec }, evidence) {
    const isRight = (answer: Heard) =>
      answer === 'ok' || (answer === 'refused' && 'atMost' in effect && effect.atMost === 0);
    if (!isFaultless || Object.values(heard).every(isRight)) return undefined;
    const failed = evidence.requests.findLast((call) => call.heard !== 'ok');
    const advice = keyClashIn(events) ?? whyRefused(spec, evidence, failed);
    return { harm: `${effect.name} does not succeed even without faults`, ...advice };
  },
};
