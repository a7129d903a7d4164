/** The harms of one effect and one order: what is wrong in the world, with the advice that its calls give. */
import { type Context, Evidence, replyOf, requestText, undoes } from '../advice/evidence.ts';
import { type Advice, advise, UNEXPLAINED } from '../advice/reasons.ts';
import { whyLeft } from '../advice/why-left.ts';
import { whyMisread } from '../advice/why-misread.ts';
import { whyMissing, whyPhantom } from '../advice/why-missing.ts';
import { whyTwice } from '../advice/why-twice.ts';
import type { Harm } from '../rules/index.ts';
import { brokenRules, type Counts, countsOf, type MonitoredRule, type Tally } from './monitors.ts';

/** The worst first. */
export function harmsIn(tally: Tally, context: Context): readonly Harm[] {
  const counts = countsOf(tally.changes);
  return brokenRules(tally).map((rule) => ({
    rule,
    effect: tally.effect,
    isAtProvider: context.service !== undefined,
    harm: harmText(rule, tally, counts, context),
    ...(whyMisread(rule, new Evidence(context)) ?? adviceOf(rule, counts, new Evidence(context))),
  }));
}

function harmText(rule: MonitoredRule, { effect }: Tally, { held, stands }: Counts, { said }: Context): string {
  const often = held + stands === 2 ? 'twice' : `${held + stands} times`;
  switch (rule) {
    case 'SAGA-DOUBLE':
      if (held + stands < 2) return `${effect} was undone twice`;
      return stands > 1 ? `${effect} took effect ${often}` : `${effect} was held ${often}, and a hold is left`;
    case 'SAGA-PHANTOM':
      return `${effect} was undone although it never happened`;
    case 'SAGA-LEAK':
      return `${effect} is left ${stands > 0 ? 'standing' : 'held'} although ${said}`;
    case 'SAGA-SUCCESS':
      return `${effect} ${held > 0 ? 'is only held' : 'is missing'} although ${said}`;
  }
}

function adviceOf(rule: MonitoredRule, { held, stands }: Counts, evidence: Evidence): Advice {
  if (evidence.context.service === undefined) {
    const last = evidence.requests.at(-1);
    const isAccepted = rule === 'SAGA-SUCCESS' && evidence.isFaultless && last?.status === 202;
    return isAccepted ? advise('served/accepted', { request: requestText(last), reply: replyOf(last) }) : UNEXPLAINED;
  }
  switch (rule) {
    case 'SAGA-DOUBLE':
      return held + stands < 2 ? whyTwice(evidence, undoes) : whyTwice(evidence);
    case 'SAGA-PHANTOM':
      return whyPhantom(evidence);
    case 'SAGA-LEAK':
      return whyLeft(evidence);
    case 'SAGA-SUCCESS':
      return whyMissing(evidence);
  }
}
