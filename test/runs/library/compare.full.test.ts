/** A comparison passes only with a proof of each claim, whichever engines its drafts need. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { type CompareOptions, type Comparison, compare, verify } from '../../../index.ts';
import { comparisonReport } from '../../../reports/comparison-report.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';

const input = (name: string) => fileURLToPath(new URL(`../../drafts/author/${name}.ts`, import.meta.url));

const verdictsOf = ({ result }: Comparison) =>
  Object.fromEntries(
    (result.claims ?? []).map(({ claim, verdict, lostProof }) => [claim, lostProof ? 'proof lost' : verdict]),
  );

const headlineOf = ({ record }: Comparison) => record && comparisonReport(record.about, record.checks)?.headline;

/** Ends the comparison once this part of its report is known. The parts come back as one text. */
async function until(isEnough: RegExp | 'run', draft: string, options: CompareOptions = {}) {
  const end = new AbortController();
  const parts: string[] = [];
  const onText: CompareOptions['onText'] = (text, part) => {
    parts.push(text);
    if (isEnough === 'run' ? part === 'run' : isEnough.test(text)) end.abort();
  };
  const outcome = await compare('reference', draft, { ...options, signal: end.signal, onText });
  return { outcome, text: parts.join('\n') };
}

test('a commit on two votes of three is broken, although the draft has a role', async () => {
  const { outcome } = await until(/^broken +No split/, input('two-votes-audited'));
  expect(verdictsOf(outcome)).toMatchObject({ 'No split': 'broken' });
});

/** On the generic engine, a draft's own property is only searched. */
test.each([
  [pathInPackage('examples/drafts/ask-the-peers.ts'), ['passed']],
  [input('last-agent-asked-last'), []],
])('%s gets five proofs', async (draft, ofOwnProperties) => {
  const { outcome } = await until('run', draft);
  expect(Object.values(verdictsOf(outcome))).toEqual([...Array(5).fill('proved'), ...ofOwnProperties]);
});

test('a role can count to the number of children', async () => {
  const options = { draft: input('votes-in-log'), children: 3, allow: 'refusal', runs: 0, closure: false };
  const { result } = await verify(STRICT_EXAMPLE_PATH, options);
  expect(result.properties).toContainEqual(expect.objectContaining({ property: 'NoSplit', verdict: 'held' }));
});

test('a proof that cannot be attempted is lost, and fails the comparison until that is accepted', async () => {
  const outcome = await compare('reference', input('votes-in-log'), { allow: 'none', maxStates: 20_000 });
  expect(verdictsOf(outcome)).toMatchObject({ 'Theorem 1': 'proof lost', 'No split': 'proof lost' });
  expect(outcome.text).toMatch(/^proof lost +Theorem 1 .*the prover does not take/m);
  expect(outcome.result.remarks).toContainEqual(expect.objectContaining({ id: 'lost-proof:T1' }));
  expect(outcome.ok).toBe(false);
  expect(headlineOf(outcome)).toMatch(/^The change loses the proof of Theorem 1/);
});

test('a proof settles its property, although a search of all properties is cut off', async () => {
  const outcome = await compare('reference', input('grace'), { accept: 'TB' });
  expect(outcome.result.settings.some(({ upTo }) => upTo[1] !== null)).toBe(true);
  expect([outcome.exitCode, headlineOf(outcome)]).toEqual([0, expect.stringMatching(/^The change keeps all 5 claims/)]);
});

test('a double post is a broken claim with its run', async () => {
  const outcome = await compare('reference', input('sink-forgets'), { allow: 'none' });
  expect(outcome.text).toMatch(/^broken +No double post .*violates DUP.*^> +\d+ .*POSTS.*A claim is broken/ms);
  expect([outcome.exitCode, headlineOf(outcome)]).toEqual([
    1,
    expect.stringMatching(/^The change breaks .*No double post/),
  ]);
  const run = outcome.result.claims?.find(({ property }) => property === 'DUP')?.run;
  const check = outcome.record?.checks.find(({ name }) => name.startsWith('DUP '));
  expect(check?.why).toContain(`breaks "No double post" in ${run?.schedule.length} steps`);
});

test('an edited transition without an observation is a step of the run', async () => {
  const on = pathInPackage('examples/a2a/purchase.task.json');
  const { text } = await compare('gate-reference', input('gate-not-found'), { on });
  expect(text).toMatch(/^[> ] +\d+ +organization hears CANCEL, and sends NOT_FOUND/m);
});

test('of the traffic between a log client and a role, a run shows only what changes the role', async () => {
  const { text } = await until(/^broken/, input('abort-collected'), { allow: 'second-coordinator,reply-loss' });
  expect(text).toMatch(/^ +1 +child 1 answers PREPARED +the same$/m);
  expect(text).toMatch(/register receives OFFER \{value: "ABORT"\} from logClient \d: value = "ABORT" /);
  expect(text).not.toMatch(/(sends|receives) HOLDS|register starts/);
});
