/** What is kept of a stage that was played. */
import { createHash } from 'node:crypto';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { passedIn } from '../clock/telling.ts';
import { type Harm, labelOf, RULES } from '../rules/index.ts';
import { callsIn, changesIn, staysUnknown } from '../verdict/events.ts';
import { usualAnswersIn } from '../verdict/meanings.ts';
import type { Judged } from './play.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';
import { tellingOf } from './telling.ts';

const UNKNOWABLE = 'the outcome stays unknown after a stored error: a person or a webhook must settle it';

/** Whatever else goes wrong in a run without faults follows from a handshake that failed. */
function distrustIn(stage: Stage, found: readonly Harm[]): CouldNotRun | undefined {
  const host = stage.site.distrusted;
  if (host === undefined || !stage.isFaultless || (found.length === 0 && stage.problem === undefined)) return undefined;
  const said = stage.victim?.said ? ` It said: ${stage.victim.said}` : '';
  return new CouldNotRun(
    'target',
    `the program began TLS with ${host}, and sent no request: likely its SDK trusts only a CA bundle of its own. Give it the file that SSL_CERT_FILE names (stripe-python: stripe.ca_bundle_path), or an http:// base URL by "env".${said}`,
  );
}

/** A server that answers, but never as `ready` asks, does not hang. */
function unreadinessIn({ lookups, problem, victim, spec }: Stage): CouldNotRun | undefined {
  const miss = lookups.all.missed.find(({ id }) => id === `/${spec.kind}/ready`);
  if (miss === undefined || problem === undefined || victim === undefined || victim.exit !== undefined)
    return undefined;
  return new CouldNotRun(
    problem.fault,
    `${miss.text}; name a request that succeeds once the server is up, or remove it`,
  );
}

/** A client or a webhook that gets no success sees only a 500 or a closed connection. The server has printed why. */
function explained({ problem, victim, isFaultless, spec }: Stage): CouldNotRun | undefined {
  const error = isFaultless && spec.server !== undefined ? victim?.error : undefined;
  if (problem === undefined || error === undefined || problem.message.includes(error)) return problem;
  return new CouldNotRun(problem.fault, `${problem.message}. The server has on stderr: ${error}`);
}

function unpaidIn({ isFaultless, provider }: Stage, found: readonly Harm[]): CouldNotRun | undefined {
  if (!isFaultless || found.length === 0 || !provider.pages.isUnpaidAfterStep) return undefined;
  const why = 'the payment page that a step of "given" has made stays unpaid: write that step as an action';
  return new CouldNotRun('adapter', `${found[0]?.harm}, but ${why}`);
}

/** A harm is not held against a program that was refused something or got a wrong answer to a read. */
export function summaryOf(
  stage: Stage,
  {
    harms: found,
    consequences = [],
    warnings,
    ending,
    shown = stage.events,
    orders = {},
    spared: [sparedFrom, sparedTo] = [0, 0],
  }: Judged,
): Run {
  const { time } = stage;
  const hidden = stage.deployment.credentials.hiding(stage.nonce);
  const scrubbed = (text: string) => stage.scrubbed(hidden(text));
  const [unanswered] = stage.provider.unknownReads;
  const names = stage.lookups.all;
  const unread = `the program read ${unanswered}: add it as "read" or "list" of an effect, or to the "routes" of the service`;
  const problem =
    distrustIn(stage, found) ??
    unreadinessIn(stage) ??
    explained(stage) ??
    unpaidIn(stage, found) ??
    (unanswered !== undefined && found.length > 0 ? new CouldNotRun('adapter', unread) : undefined);
  const isExcused = ({ rule }: Harm) => rule === 'EFFECT-ENDS' && staysUnknown(stage.events);
  const harms = (problem === undefined ? found : [])
    .filter((harm) => !isExcused(harm))
    .filter((harm, index, all) => all.findIndex((other) => labelOf(other) === labelOf(harm)) === index)
    .sort((a, b) => RULES.indexOf(a.rule) - RULES.indexOf(b.rule));
  const broken = harms.map(labelOf);
  const tries = (time?.told(stage.events) ?? stage.events)
    .filter((event) => passedIn(event) === 0)
    .map((event) => [
      event.type === 'call' ? [event.from, event.effect, event.verb, event.heard === 'refused'] : event.type,
      changesIn(event).map(({ to }) => to),
    ]);
  const polled = stage.injector.points.filter(({ call }) => stage.isPolled(call));
  const isWriteSpared =
    stage.isFaultless &&
    stage.injector.points
      .slice(sparedFrom, sparedTo)
      .some(
        (point) => /\/(sql|redis)\(/.test(point.call) && point.faults.includes('reply-lost') && !polled.includes(point),
      );
  const spared = [
    ...(polled.length === 0 ? [] : ['reads and statements that the idle program repeats got no faults']),
    ...(isWriteSpared
      ? ['writes after the last answer got no faults: they get them only beside a "worker" or a change at a provider']
      : []),
  ];
  const oddities = [
    ...stage.deployment.takeDeaths(),
    ...stage.provider.pages.warnings,
    ...warnings,
    ...spared,
    ...[...stage.provider.lapsed].map((effect) => `a hold of ${effect} ended only because it expired at its provider`),
    ...found.filter(isExcused).map(() => UNKNOWABLE),
    ...(unanswered === undefined ? [] : [unread]),
  ];
  const isLate = callsIn(stage.events).some(({ fault }) => fault === 'late');
  return {
    points: stage.injector.points.map((point, index) => ({
      ...point,
      faults: polled.includes(point) || (index >= sparedFrom && index < sparedTo) ? [] : [...point.faults],
    })),
    struck: stage.injector.struck,
    broken,
    alsoBroken:
      harms.length === 0 ? [] : [...new Set(consequences.map(labelOf))].filter((each) => !broken.includes(each)),
    hasHung: stage.limit?.kind === 'time' && harms.length > 0 && harms.every(({ rule }) => rule === 'EFFECT-ENDS'),
    hasBackground: callsIn(stage.events).some(({ phase }) => phase === 'background'),
    answers: stage.isFaultless ? usualAnswersIn(stage.events) : [],
    tables: stage.schedule.length === 0 ? Object.fromEntries(stage.database?.tables ?? []) : {},
    names: { ...names, missed: names.missed.map((miss) => ({ ...miss, text: scrubbed(miss.text) })) },
    unjudged: problem === undefined ? null : scrubbed(problem.message),
    ending,
    history: createHash('sha256')
      .update(JSON.stringify([tries, ending, isLate]))
      .digest('hex')
      .slice(0, 16),
    blame: problem?.fault ?? null,
    warnings: [...new Set([...(stage.database?.warnings ?? []), ...(harms.length > 0 ? [] : oddities)])].map(scrubbed),
    ...tellingOf(stage, harms, time?.told(shown) ?? shown, scrubbed),
    orders,
    pollingTransactions: [...stage.polls.pollingTransactions],
    ...(stage.isFaultless && { commandMs: stage.commandMs }),
    ...(time && { time: { jumpMs: time.jumpMs, turnMs: time.turnMs, hasSkipped: time.keeper.hasSkipped } }),
  };
}
