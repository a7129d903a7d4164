import { fileURLToPath } from 'node:url';
import { defineDraft, verify } from 'composite-finality';
import { describe, expect, it } from 'vitest';
import abd from '../corpus/drafts/blind/abd-no-write-back.ts';
import askSiblings from '../corpus/drafts/blind/ask-siblings.ts';
import boundedHold from '../corpus/drafts/blind/bounded-hold.ts';
import chandyLamport from '../corpus/drafts/blind/chandy-lamport.ts';
import compensateWithCancel from '../corpus/drafts/blind/compensate-with-cancel.ts';
import kState from '../corpus/drafts/blind/dijkstra-k-state.ts';
import ewd840 from '../corpus/drafts/blind/ewd840-asynchronous.ts';
import logRetention from '../corpus/drafts/blind/log-retention.ts';
import ricartAgrawala from '../corpus/drafts/blind/ricart-agrawala.ts';
import timerCasOnly from '../corpus/drafts/blind/timer-cas-only.ts';
import { KNOWN } from '../known.ts';
import { searchRows } from '../search.ts';

const example = (name: string) => fileURLToPath(new URL(`../../examples/${name}`, import.meta.url));
const invoice = example('invoice-strict.composite.json');
const task = example('a2a/report-upload.task.json');
const children = 2;
/** The search finds these violations, so they need few seeded runs. */
const short = { children, runs: 100, closure: false };

type Run = () => ReturnType<typeof verify>;
const violatedIn = ({ result }: Awaited<ReturnType<Run>>) =>
  result.properties.filter((each) => each.required && each.verdict === 'violated').map((each) => each.property);

describe('the blind trial of specifications', { timeout: 600_000 }, () => {
  it.each<[string, string, Run]>([
    ['abd-no-write-back', 'atomic', () => verify(abd)],
    ['ewd840-asynchronous', 'terminated', () => verify(ewd840)],
    ['bounded-hold', 'T1', () => verify(invoice, { ...short, draft: boundedHold, allow: 'log-outage' })],
    ['log-retention', 'T1', () => verify(invoice, { ...short, draft: logRetention, allow: 'collect' })],
    ['compensate-with-cancel', 'GATE-LEAK', () => verify(task, { draft: compensateWithCancel })],
  ])('drafts/blind/%s violates %s', KNOWN, async (_, property, run) => {
    const outcome = await run();
    expect(outcome.exitCode, outcome.text).toBe(1);
    expect(violatedIn(outcome)).toContain(property);
  });

  it.each<[string, Run]>([
    ['chandy-lamport', () => verify(chandyLamport)],
    ['ricart-agrawala', () => verify(ricartAgrawala)],
    // The ring shares memory, and some machine has a privilege in every state that can be written down.
    ['dijkstra-k-state', () => verify(kState, { acceptWarnings: ['reads-others', 'vacuous-property:alive'] })],
    ...searchRows<[string, Run]>([
      ['timer-cas-only', () => verify(invoice, { children, draft: timerCasOnly })],
      ['ask-siblings', () => verify(invoice, { children, draft: askSiblings })],
    ]),
  ])('%s holds', async (_, run) => {
    const { ok, text } = await run();
    expect(ok, text).toBe(true);
  });

  it('ask-siblings, which its first run blamed, violates nothing', KNOWN, async () => {
    expect(violatedIn(await verify(invoice, { ...short, draft: askSiblings, allow: 'log-outage' }))).toEqual([]);
  });

  it('ask-siblings breaks the claim `proof`, which it leaves out', async () => {
    const { claims: _, ...claimsAll } = askSiblings;
    const outcome = await verify(invoice, { ...short, draft: defineDraft(claimsAll), allow: 'log-outage' });
    expect(violatedIn(outcome)).toContain('I2');
  });
});
