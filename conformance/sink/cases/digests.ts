/** Digests first: a sink that canonicalises otherwise would fail everything else for a reason that is not its own. */
import { type Act, DIFFICULTIES, difficultPayment, falseHintOf, payment } from '../../harness/played/acts.ts';
import type { IssuedChild } from '../../harness/played/issuer.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { answerOf, codeOf, type TestContext } from './test-context.ts';

/** What implementations of RFC 8785 get wrong first. Characters that an editor could change stand as escapes. */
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

interface Vector {
  readonly what: string;
  readonly act: Act;
}

/** A payment without any difficulty comes first: a sink that gets its digest wrong gets all of them wrong. */
const VECTORS: readonly Vector[] = [
  { what: 'a payment', act: payment(1, 0) },
  ...DIGEST_ACTS.map((act) => ({ what: JSON.stringify(act), act })),
  ...DIFFICULTIES.map(({ what }, turn) => ({ what: `a payment with ${what}`, act: difficultPayment(1, 0, turn) })),
  /** It comes in several pieces, and some of them end in the middle of a character. */
  { what: 'a payment with 80,000 euro signs', act: { ...payment(1, 0), text: '\u20ac'.repeat(80_000) } },
];

interface Promised {
  readonly what: string;
  readonly child: IssuedChild;
}

/** Prepared under the right handle, and committed at once; or the code with which it is refused. */
async function committed(
  context: TestContext,
  clause: 'CEF-DIG-08' | 'CEF-PRE-02',
  { what, act }: Vector,
  hint: Act,
): Promise<Promised | string> {
  const { trial } = context;
  const child = trial.driver.issue({ acts: [act] }).children[0] as IssuedChild;
  await trial.driver.stage(child);
  const answer = await trial.driver.prepare(child, { hint });
  const isPrepared = answerOf(answer) === 'PREPARED';
  const code = codeOf(answer) ?? '';
  const said = `${answerOf(answer)} ${code}`.trim();
  context.check(clause, isPrepared, `${what} gets ${said}; its digest is ${child.handle.actDigest}`);
  if (!isPrepared) return code;
  trial.driver.decide(child, 'COMMIT');
  await trial.driver.commit(child);
  return { what, child };
}

/** What took effect is what was prepared, to the last character. */
async function tookEffect(context: TestContext, { what, child }: Promised): Promise<boolean> {
  if (context.effects(child).length === 0) await context.settle(child);
  const [effect] = context.effects(child);
  if (effect === undefined) return true;
  const isSame = effect.actDigest === child.handle.actDigest;
  const saw = isSame
    ? `${what} took effect as it was prepared`
    : `${what} was prepared, and something else took effect`;
  for (const clause of ['CEF-DIG-08', 'CEF-DIG-11'] as const) context.check(clause, isSame, saw);
  return isSame;
}

/** Every act that differs from this one in one place, with what was done to it. */
export function editsOf(act: Act): readonly Vector[] {
  return edited(act, 'the act').map(({ what, value }) => ({ what, act: value as Act }));
}

interface Edit {
  readonly what: string;
  readonly value: unknown;
}

function edited(value: unknown, path: string): readonly Edit[] {
  if (Array.isArray(value)) {
    const inside = value.flatMap((item, at) =>
      edited(item, `${path}[${at}]`).map((edit) => ({ ...edit, value: value.with(at, edit.value) })),
    );
    return [
      ...inside,
      { what: `${path} in another order`, value: value.toReversed() },
      { what: `${path} without its last item`, value: value.slice(0, -1) },
    ];
  }
  if (typeof value === 'object' && value !== null) {
    const members = Object.entries(value);
    return [
      ...members.flatMap(([name, member]) =>
        edited(member, `${path}.${name}`).map((edit) => ({ ...edit, value: { ...value, [name]: edit.value } })),
      ),
      ...members.map(([name]) => ({
        what: `${path} without ${name}`,
        value: Object.fromEntries(members.filter(([each]) => each !== name)),
      })),
      { what: `${path} with one more member`, value: { ...value, added: null } },
    ];
  }
  return changed(value).map((other) => ({
    what: `${path}: ${JSON.stringify(other)} for ${JSON.stringify(value)}`,
    value: other,
  }));
}

/** What is taken for the same too easily. */
function changed(value: unknown): readonly unknown[] {
  if (typeof value === 'string')
    return [`${value} `, value === value.toUpperCase() ? value.toLowerCase() : value.toUpperCase()].filter(
      (other) => other !== value,
    );
  if (typeof value === 'number') return [String(value), value + 0.001];
  if (typeof value === 'boolean') return [!value, Number(value)];
  return [''];
}

/** Of every kind of member one. */
const RICH: Act = {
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
    steps: async (context) => {
      const promised: Promised[] = [];
      for (const [index, vector] of VECTORS.entries()) {
        const one = await committed(context, 'CEF-DIG-08', vector, vector.act);
        if (typeof one !== 'string') promised.push(one);
        else if (one === 'EF-023') context.trial.needsPlainActs = true;
        if (index > 0 || one !== 'EF-023') continue;
        context.trial.fatalReason = 'its digests are wrong, so nothing else could be told';
        return;
      }
      for (const each of promised) if (!(await tookEffect(context, each))) context.trial.needsPlainActs = true;
      const act = payment(1, 0);
      const hinted = await committed(
        context,
        'CEF-PRE-02',
        { what: 'a payment with a false hint', act },
        falseHintOf(act),
      );
      if (typeof hinted !== 'string') await context.settle(hinted.child);
      if (typeof hinted === 'string' || !context.checkPostedAct(hinted.child)) context.trial.needsPlainActs = true;
    },
  },
  {
    id: 'one-member-changed',
    title:
      'the act of the handle is staged, and then another one that differs from it in one place; every place in turn',
    clauses: ['CEF-DIG-08', 'CEF-DIG-09', 'CEF-PRE-03', 'CEF-PRE-01'],
    hint: 'digest the whole act, fields included that you do not know; a text is not a number, and null is not absent',
    steps: async (context) => {
      const { trial } = context;
      const issued = () => trial.driver.issue({ acts: [RICH] }).children[0] as IssuedChild;
      let child = issued();
      const edits = editsOf(RICH);
      let taken = 0;
      for (const { what, act } of edits) {
        await trial.driver.stage(child);
        await trial.driver.stage(child, act);
        /** Other cases report a sink that believes a hint. */
        const answer = await trial.driver.prepare(child, { hint: falseHintOf(RICH) });
        const isRefused = answerOf(answer) !== 'PREPARED';
        for (const clause of ['CEF-DIG-08', 'CEF-DIG-09'] as const)
          context.check(clause, isRefused, `${what}: it is taken for the act of the handle`);
        if (isRefused)
          context.check(
            'CEF-PRE-03',
            codeOf(answer) === 'EF-023',
            `${what}: it gets ${codeOf(answer) ?? 'no code'}, not EF-023`,
          );
        else {
          taken++;
          child = issued();
        }
      }
      const saw =
        taken < edits.length
          ? 'it goes by what is staged'
          : 'whatever is staged last, it goes by what was staged first';
      context.check('CEF-PRE-01', taken < edits.length, saw);
    },
  },
];
