/** The rules that the answers of a server decide by themselves. */
import { begins } from '../advice/evidence.ts';
import { advise, UNEXPLAINED } from '../advice/reasons.ts';
import { decisionsOn } from '../file/decisions.ts';
import { EVENTS_PATH, routeOf, type Spec } from '../file/spec.ts';
import { conflictOn } from '../verdict/conflicts.ts';
import type { Judgeable, RuleRecord } from './rule.ts';

const hasKey = ({ isServed, spec }: Judgeable): boolean => isServed && spec.key !== undefined;

const keyedActions = ({ key, actions }: Spec): Spec['actions'] => (key === undefined ? [] : actions);

const decidedEffects = (spec: Spec) => [...spec.effects, ...spec.books].filter(({ name }) => decisionsOn(name, spec));

export const EXCLUSIVE: RuleRecord = {
  statement: 'Commit and abort of one hold never both succeed.',
  appliesToEffect: ({ isServed, effect }) =>
    isServed && routeOf(effect, 'abort') !== undefined && routeOf(effect, 'abort')?.event !== true,
  casesOfActions: decidedEffects,
  judgeActions: (run) =>
    run.customers.flatMap((customer) =>
      decidedEffects(run.spec).flatMap(({ name }) => {
        const names = conflictOn(name, run, customer)?.map(({ effect }) => effect.name);
        const harm = `${names?.join(' and ')} of one hold of ${name} both succeeded`;
        return names === undefined ? [] : [{ effect: name, subject: customer.name, harm, ...UNEXPLAINED }];
      }),
    ),
  needs: ['race', 'opposite', 'followed', 'rival', 'together'],
  judgeOrder({ heard, effect }) {
    if (heard.commit !== 'ok' || heard.abort !== 'ok') return undefined;
    const paths = [routeOf(effect, 'commit')?.path ?? '', routeOf(effect, 'abort')?.path ?? ''];
    const mayBeEvents = paths[0] === paths[1] || paths.some((path) => EVENTS_PATH.test(path));
    const fix = mayBeEvents ? 'if the two are events, give the abort "event": true' : '';
    return { harm: `commit and abort of ${effect.name} both succeeded`, ...UNEXPLAINED, fix };
  },
};

export const PAYLOAD: RuleRecord = {
  statement: 'A key that comes again with another payload is not answered with a success.',
  appliesToEffect: hasKey,
  casesOfActions: keyedActions,
  needs: ['other-payload'],
  judgeOrder({ acceptedOtherPayload, effect }) {
    if (!acceptedOtherPayload) return undefined;
    const harm = `a request for ${effect.name} with a used key and another payload got a success`;
    return { harm, ...advise('served/payload', {}) };
  },
};

export const REPLAY: RuleRecord = {
  statement: 'A request that is repeated under its key gets the id of the first answer.',
  appliesToEffect: hasKey,
  casesOfActions: keyedActions,
  judgeOrder({ ids, spec, effect }, { requests }) {
    if (ids.length < 2 || spec.key === undefined || !requests.some(begins)) return undefined;
    return { harm: `one request for ${effect.name} got ${ids.length} different ids`, ...advise('served/new-id', {}) };
  },
};
