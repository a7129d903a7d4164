/**
 * The sink must compute the digest of an act as the issuer of the handle does. These cases run first, because a sink with other
 * digests refuses every handle, and would fail all later cases for that one reason.
 */
import { type Act, falseHintOf, JSON_EDGE_CASES, payment, paymentWithEdgeCase } from '../../harness/simulated/acts.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { answerWithCode, decisionOrErrorOf, reasonCodeOfResponse, type TestContext } from './test-context.ts';

/** The acts that libraries for canonical JSON (RFC 8785) most often get wrong. Characters that an editor could change are escaped. */
export const DIGEST_ACTS: readonly Act[] = [
  { operation: 'pay', amount: '1.00' },
  { number: 1.0, other: 10 },
  { small: 1e-7, zero: -0 },
  { large: 1e21, precise: 0.1 },
  { b: 1, a: { d: 2, c: [3, { f: 4, e: 5 }] } },
  { '\u20ac': 'euro', '\u00f6': 'umlaut', '\u{1f600}': 'smile', '\ufb33': 'last' },
  { control: '\u0000\u001f\u007f\n\t"\\/' },
  { nested: [[[[{ deep: [] }]]], {}] },
  { text: 'M\u00fcller & S\u00f6hne <b>', newline: 'a\r\nb' },
  { big: 9007199254740991, bool: true, nothing: null },
  { spaces: '  as they are ', empty: '' },
  { date: '2026-03-01T10:00:00Z', offset: '2026-03-01T10:00:00.100+01:00', day: '2026-03-01' },
  { lines: { 0: 'first', 1: 'second' }, numbers: { 9: 'nine', 10: 'ten' } },
];

/** A test vector. `what` describes the act in messages. */
interface Vector {
  readonly what: string;
  readonly act: Act;
}

/** A sink that gets the digest of this act wrong gets all digests wrong. */
const PLAIN_PAYMENT: Vector = { what: 'a payment', act: payment(1, 0) };

/** A *difficulty* is an edge case of JSON that the issuer puts into the payments of all later cases. */
const VECTORS: readonly Vector[] = [
  PLAIN_PAYMENT,
  ...DIGEST_ACTS.map((act) => ({ what: JSON.stringify(act), act })),
  ...JSON_EDGE_CASES.map(({ what }, index) => ({
    what: `a payment with ${what}`,
    act: paymentWithEdgeCase(1, 0, index),
  })),
  // This act arrives in several chunks, and some of them end in the middle of a character.
  { what: 'a payment with 80,000 euro signs', act: { ...PLAIN_PAYMENT.act, text: '\u20ac'.repeat(80_000) } },
];

/** The code with which a sink says that the staged act does not have the digest of the handle. */
const DIGEST_MISMATCH = 'EF-023';

interface Attempt {
  readonly what: string;
  readonly child: IssuedChild;
  readonly outcome: 'committed' | 'digest mismatch' | 'other refusal';
}

/** Prepares the act with a good handle, which must succeed, and commits it. `hint` is the coordinator's untrusted copy of the act. */
async function prepareAndCommit(
  context: TestContext,
  clause: 'CEF-DIG-08' | 'CEF-PRE-02',
  { what, act }: Vector,
  hint: Act,
): Promise<Attempt> {
  const { driver } = context.trial;
  const child = context.issueChild({ acts: [act] });
  await driver.stage(child);
  const response = await driver.prepare(child, { hint });
  const isPrepared = decisionOrErrorOf(response) === 'PREPARED';
  const message = `${what} gets ${answerWithCode(response)}; its digest is ${child.handle.actDigest}`;
  context.check(clause, isPrepared, message);
  if (!isPrepared)
    return {
      what,
      child,
      outcome: reasonCodeOfResponse(response) === DIGEST_MISMATCH ? 'digest mismatch' : 'other refusal',
    };
  driver.decide(child, 'COMMIT');
  await driver.commit(child);
  return { what, child, outcome: 'committed' };
}

/** Checks that the effect is the act that was prepared, and returns false if it is not. Other cases report a missing effect. */
async function checkEffectUnchanged(context: TestContext, { what, child }: Attempt): Promise<boolean> {
  if (context.effects(child).length === 0) await context.settle(child);
  const [effect] = context.effects(child);
  if (effect === undefined) return true;
  const isSame = effect.actDigest === child.handle.actDigest;
  const message = isSame
    ? `${what} took effect as it was prepared`
    : `${what} was prepared, and something else took effect`;
  for (const clause of ['CEF-DIG-08', 'CEF-DIG-11'] as const) context.check(clause, isSame, message);
  return isSame;
}

/**
 * Commits every vector, and then a payment with a false hint. After a failure it sets `needsPlainActs`, so that later cases use neither
 * difficult acts nor false hints, and do not all fail for the same bug. If even the plain payment is refused, `fatalReason` stops the run.
 */
async function checkVectors(context: TestContext): Promise<void> {
  const { trial } = context;
  const committed: Attempt[] = [];
  for (const vector of VECTORS) {
    const attempt = await prepareAndCommit(context, 'CEF-DIG-08', vector, vector.act);
    if (attempt.outcome === 'committed') committed.push(attempt);
    if (attempt.outcome !== 'digest mismatch') continue;
    trial.needsPlainActs = true;
    if (vector === PLAIN_PAYMENT) {
      trial.fatalReason = 'its digests are wrong, so nothing else could be told';
      return;
    }
  }
  for (const attempt of committed) if (!(await checkEffectUnchanged(context, attempt))) trial.needsPlainActs = true;

  const act = payment(1, 0);
  const vector = { what: 'a payment with a false hint', act };
  const { child, outcome } = await prepareAndCommit(context, 'CEF-PRE-02', vector, falseHintOf(act));
  if (outcome === 'committed') await context.settle(child);
  const ignoresHint = outcome === 'committed' && context.checkPostedAct(child);
  if (!ignoresHint) trial.needsPlainActs = true;
}

/** Returns acts that differ from this one in one place, each with a description. Every place gets one or two edits. */
export function editsOf(act: Act): readonly Vector[] {
  return editsOfValue(act, 'the act').map(({ what, value }) => ({ what, act: value as Act }));
}

interface Edit {
  readonly what: string;
  readonly value: unknown;
}

/** Returns the edits of a value and of all values inside it. `path` names the value in the descriptions. */
function editsOfValue(value: unknown, path: string): readonly Edit[] {
  if (Array.isArray(value)) {
    const inside = value.flatMap((item, at) =>
      editsOfValue(item, `${path}[${at}]`).map((edit) => ({ ...edit, value: value.with(at, edit.value) })),
    );
    return [
      ...inside,
      { what: `${path} in another order`, value: value.toReversed() },
      { what: `${path} without its last item`, value: value.slice(0, -1) },
    ];
  }
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value);
    return [
      ...fields.flatMap(([name, field]) =>
        editsOfValue(field, `${path}.${name}`).map((edit) => ({ ...edit, value: { ...value, [name]: edit.value } })),
      ),
      ...fields.map(([name]) => ({
        what: `${path} without ${name}`,
        value: Object.fromEntries(fields.filter(([each]) => each !== name)),
      })),
      { what: `${path} with one more member`, value: { ...value, added: null } },
    ];
  }
  return lookAlikesOf(value).map((other) => ({
    what: `${path}: ${JSON.stringify(other)} for ${JSON.stringify(value)}`,
    value: other,
  }));
}

/** Returns values that a careless comparison takes for this one. */
function lookAlikesOf(value: unknown): readonly unknown[] {
  if (typeof value === 'string')
    return [`${value} `, value === value.toUpperCase() ? value.toLowerCase() : value.toUpperCase()].filter(
      (other) => other !== value,
    );
  if (typeof value === 'number') return [String(value), value + 0.001];
  if (typeof value === 'boolean') return [!value, Number(value)];
  return [''];
}

/** An act with a field of every JSON type. */
const ACT_WITH_ALL_TYPES: Act = {
  ...payment(1, 0),
  memo: null,
  urgent: false,
  parts: [1, 2.5, { of: 'it' }],
  about: { order: { id: 'a-1', lines: ['x', 'y'] } },
};

export const DIGEST_CASES: readonly SinkCase[] = [
  {
    id: 'digest-vectors',
    title:
      'acts that are easily changed on the way, and one with a false hint, are prepared and committed; what took effect is compared with what was prepared',
    clauses: ['CEF-DIG-08', 'CEF-DIG-11', 'CEF-PRE-02'],
    hint: 'digest by RFC 8785: sort names by UTF-16 code units, print numbers as ECMAScript does, escape only what must be. Keep and post the act as it came: no text trimmed, cut or normalised, no other type for a number, no field left out, and nothing of the hint',
    steps: checkVectors,
  },
  {
    id: 'one-member-changed',
    title:
      'the act of the handle is staged, and then another one that differs from it in one place; every place in turn',
    clauses: ['CEF-DIG-08', 'CEF-DIG-09', 'CEF-PRE-03', 'CEF-PRE-01'],
    hint: 'digest the whole act, fields included that you do not know; a text is not a number, and null is not absent',
    steps: async (context) => {
      const { trial } = context;
      const issueChildWithAct = () => context.issueChild({ acts: [ACT_WITH_ALL_TYPES] });
      let child = issueChildWithAct();
      const edits = editsOf(ACT_WITH_ALL_TYPES);
      let acceptedEdits = 0;
      for (const { what, act } of edits) {
        await trial.driver.stage(child);
        await trial.driver.stage(child, act);
        // The hint has nothing to do with the act, since other cases report a sink that believes a hint.
        const answer = await trial.driver.prepare(child, { hint: falseHintOf(ACT_WITH_ALL_TYPES) });
        const isRefused = decisionOrErrorOf(answer) !== 'PREPARED';
        for (const clause of ['CEF-DIG-08', 'CEF-DIG-09'] as const)
          context.check(clause, isRefused, `${what}: it is taken for the act of the handle`);
        if (isRefused)
          context.check(
            'CEF-PRE-03',
            reasonCodeOfResponse(answer) === 'EF-023',
            `${what}: it gets ${reasonCodeOfResponse(answer) ?? 'no code'}, not EF-023`,
          );
        else {
          acceptedEdits++;
          child = issueChildWithAct();
        }
      }
      const message =
        acceptedEdits < edits.length
          ? 'it goes by what is staged'
          : 'whatever is staged last, it goes by what was staged first';
      context.check('CEF-PRE-01', acceptedEdits < edits.length, message);
    },
  },
];
