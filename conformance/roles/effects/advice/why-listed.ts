/** Why the program's own store disagrees with what it said. Without a database no call shows its writes. */
import type { StatementFault } from '../database/statements.ts';
import { callsIn } from '../verdict/events.ts';
import type { MonitoredRule } from '../verdict/monitors.ts';
import { begins, type Evidence, isUnclear, replyOf, requestText } from './evidence.ts';
import { type Advice, advise } from './reasons.ts';
import { whyRepeated } from './why-twice.ts';

export function whyListed(rule: MonitoredRule, evidence: Evidence): Advice {
  const struck = callsIn(evidence.context.all).findLast(({ fault }) => fault !== null);
  if (struck?.isStatement === true && struck.to === 'redis' && struck.fault === 'reply-lost')
    return advise('redis/reply-lost', { statement: struck.label });
  if (struck?.isStatement === true)
    return advise(`statement/${struck.fault as StatementFault}`, { statement: struck.label });
  if (evidence.context.client !== undefined) return (rule === 'SAGA-DOUBLE' ? whyListedTwice : whyUntrue)(evidence);
  const isWrittenAgain = rule === 'SAGA-DOUBLE' && evidence.isRestartedAfter(undefined);
  return isWrittenAgain
    ? advise('twice/written-again', {})
    : advise('unexplained', { seen: 'it is in the program\'s own store, which only "list" shows' });
}

function whyListedTwice(evidence: Evidence): Advice {
  const { requests, clientFault, identity } = evidence;
  const [first, second] = requests.filter(begins);
  const facts = { request: requestText(first), reply: replyOf(first), identity };
  if (first === undefined || second === undefined) return evidence.interference() ?? evidence.unexplained();
  if (evidence.isFaultless) return advise('twice/no-fault-unclear', facts);
  if (first.heard !== 'ok' && first.life !== second.life) return advise('twice/kill-during', facts);
  if (clientFault === null && isUnclear(first)) return advise('twice/unclear-answer', facts);
  return whyRepeated(evidence, second) ?? evidence.unexplained();
}

function whyUntrue(evidence: Evidence): Advice {
  const { requests, clientFault, identity, context } = evidence;
  const last = requests.at(-1);
  /** The answer that the store is held to. */
  const decisive = requests.findLast((each, index) => {
    return (
      each.heard === 'ok' && !requests.slice(0, index).some(({ verb, heard }) => verb === each.verb && heard === 'ok')
    );
  });
  const facts = { request: requestText(decisive), reply: replyOf(decisive), identity };
  if (clientFault === 'repeat-late') return advise('twice/repeat-late', { request: requestText(last), identity });
  if (clientFault === 'race' || clientFault === 'opposite') return evidence.interference() ?? evidence.unexplained();
  if (last?.heard === 'refused' && last.verb !== decisive?.verb)
    return advise('served/kept-after-refusal', { request: requestText(last), reply: replyOf(last) });
  const isKilled = context.all
    .slice(evidence.indexOf(decisive))
    .some((event) => event.type === 'note' && event.kind === 'crash');
  if (isKilled) return advise('served/lost-in-kill', facts);
  if (clientFault === 'overlap' || clientFault === 'overlap-other') return advise('served/lost-update', {});
  const tries = requests.filter(({ verb }) => verb === decisive?.verb);
  if (tries[0] !== decisive) return advise('served/not-resumed', facts);
  if (tries.length > 1) return advise('served/changed-by-repeat', facts);
  const isAccepted = evidence.isFaultless && decisive?.status === 202;
  return advise(isAccepted ? 'served/accepted' : 'served/not-as-answered', facts);
}
