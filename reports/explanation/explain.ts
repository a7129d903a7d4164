/** The evidence of one failure as an explanation: harm, steps, cause, fix, and the command that replays it. */
import type { RuleReason } from '../../properties/results/reasons/index.ts';
import { stepText } from '../../properties/results/step-grammar.ts';
import { type Step, stepNumbers } from '../../properties/results/timeline-steps.ts';
import type { Evidence } from '../check.ts';
import { withProvider } from '../html/page/provider.ts';
import { wrapped } from '../text/layout.ts';
import { ADVICE, HARMS, type Row } from './rules/index.ts';
import { POWER_ADVICE } from './rules/power.ts';
import { keySteps, stepsOf } from './steps.ts';

export interface Explanation {
  readonly harm: string;
  /** Its place in the table of harms: the lower, the worse. */
  readonly rank: number;
  /** The broken properties and clauses, those of the harm and the cause first. */
  readonly rules: readonly string[];
  /** The broken rules that cause and fix follow from. */
  readonly roots: readonly string[];
  /** The reason code that they follow from; undefined if they follow from the rules alone. */
  readonly code: string | undefined;
  readonly steps: readonly Step[];
  /** The few of `steps` that a first screen shows. */
  readonly keySteps: readonly Step[];
  /** Null if it is not known. One that is inferred says that it is likely. */
  readonly cause: string | null;
  readonly fix: string | null;
  /** What was observed, with its values. */
  readonly seen: readonly string[];
  /** Labelled sentences: the case or draft, the faults, what a right draft does. */
  readonly notes: readonly { readonly label: string; readonly text: string }[];
  readonly replay: string;
}

/** Every step of a model's shortest schedule matters, and so does every call of a program that is searched for effects. */
const MAX_STEPS = { own: 30, effects: 20, shortest: 12, program: 5 };
/** For a program, harm, steps, cause and fix fit into these lines of the terminal, each with this room for text. */
const FIRST_SCREEN = { lines: 10, width: 110, minSteps: 3 };
const linesOf = (text: string | null): number => (text === null ? 0 : wrapped(text, FIRST_SCREEN.width).length);

const FACT = /\{(\w+)\}/g;
const RULE_ID = /^([A-Za-z][\w.-]*): /;

/** A format asks several times for the same evidence, which never changes. */
const explained = new WeakMap<Evidence, Explanation>();

export function explain(evidence: Evidence): Explanation {
  const explanation = explained.get(evidence) ?? explanationOf(evidence);
  explained.set(evidence, explanation);
  return explanation;
}

function explanationOf(evidence: Evidence): Explanation {
  const { label, rule, where, finding, replay } = evidence;
  const isModel = where.name === 'draft' || where.name === 'trace';
  const broken = isModel ? violatedAt(evidence, evidence.timeline?.witnesses) : brokenInCase(evidence);
  /** Two posts are told apart by their keys, which only the messages have. */
  const timeline =
    evidence.timeline && broken.includes('DUP') ? withProvider(evidence.timeline, evidence.messages) : undefined;
  const steps = stepsOf(timeline === undefined ? evidence : { ...evidence, timeline });
  /** The cause is often another rule, which was broken earlier in the same schedule. */
  const earlier = isModel ? violatedAt(evidence, evidence.timeline?.events.keys()) : broken;
  /** Without the title of the case and the rules of properties: they do not say what the target did wrong. */
  const observed = evidence.seen.filter((line) => !statesProperty(line, evidence, broken));
  /** A protocol of one's own names no clauses, and its names may be the same as ours. */
  const isOwn = where.name === 'draft' && evidence.clauses.length === 0;
  const rowFor = <R extends Row>(table: readonly R[], ids: readonly string[]): R | undefined =>
    table.find(
      (row) =>
        !isOwn &&
        (row.rules.length === 0 || row.rules.some((each) => ids.includes(each))) &&
        (row.codes === undefined || reasonFor(row, evidence) !== undefined) &&
        (row.when === undefined || evidence.reasons?.some((reason) => hasFactsOf(row, reason))),
    );
  const filled = (text: string | null | undefined, row: Row | undefined): string | null =>
    text?.replace(FACT, (_, name: string) => factText(reasonFor(row, evidence), name)) ?? null;
  const harm = rowFor(HARMS, broken);
  /** A finding brings its own cause and fix, which only a missing sync replaces. */
  const advice = rowFor(finding === undefined ? ADVICE : POWER_ADVICE, earlier);
  const brokenOf = (row: Row | undefined): readonly string[] =>
    earlier.filter(
      (each) =>
        row?.rules.includes(each) ||
        (row?.rules.length === 0 && reasonsFor(row, evidence).some((one) => one.rule === each)),
    );
  /** The hint of a named case may have nothing to do with the rule that broke, so it is the fix only if a row says so. */
  const isNamedCase = where.name === 'case' && finding === undefined;
  const [hint, ownFix] = isNamedCase ? [evidence.fix || null, null] : [null, evidence.fix || null];
  /** A property stands for its first clause; it judges the others too, which need not be broken. */
  const clauses = evidence.clauses.slice(0, isModel ? 1 : undefined);
  const isInSteps = isModel && evidence.timeline?.goesOn !== true && steps.some(({ isMarked }) => isMarked);
  const headline =
    finding?.harm ?? filled(harm?.harm, harm) ?? (where.name === 'pointer' ? rule : fallbackHarm(evidence));
  const rules = [
    ...new Set(finding !== undefined ? [label] : [...brokenOf(harm), ...brokenOf(advice), ...broken, ...clauses]),
  ];
  const why = filled(advice?.cause, advice);
  const advised = why === null || advice?.isCertain === true ? why : `likely: ${why}`;
  const cause = advised ?? finding?.cause ?? null;

  const fix =
    advice === undefined ? ownFix : (filled(advice.fix, advice) ?? (advice.codes === undefined ? null : hint));
  const isHinted = hint !== null && hint !== fix && advice?.codes === undefined;
  const room = FIRST_SCREEN.lines - linesOf(`${headline} (${rules.join(', ')})`) - linesOf(cause) - linesOf(fix);
  const maxSteps = Math.max(
    FIRST_SCREEN.minSteps,
    Math.min(room, MAX_STEPS[finding === undefined ? 'program' : 'shortest']),
  );
  const used = finding === undefined ? [advice, harm].map((row) => reasonFor(row, evidence)) : evidence.reasons;
  const needed = used?.flatMap((each) => each?.events ?? []) ?? [];
  const grounds = steps.filter(({ events }) => events.some((seq) => needed.includes(seq)));
  const chosen = isModel
    ? keySteps(steps, isOwn ? MAX_STEPS.own : MAX_STEPS.shortest, () => 1, grounds)
    : keySteps(steps, maxSteps, (step) => linesOf(step.text), grounds, finding && MAX_STEPS.effects);
  /** The trial of hooks names all steps of the key that failed, and any other would be of an innocent key. */
  const shown = grounds.length > 0 && used?.some((each) => each?.code.startsWith('hooks/')) ? grounds : chosen;
  const stack = String(reasonFor(harm, evidence)?.facts.stack ?? '');
  const isNew = (line: string): boolean => !isInSteps && !shown.some((step) => step.text === line);
  return {
    harm: headline,
    rank: harm === undefined ? HARMS.length : HARMS.indexOf(harm),
    rules,
    roots: brokenOf(advice),

    code: reasonFor(advice, evidence)?.code,
    steps,
    keySteps: shown,
    cause,
    fix,
    seen: finding === undefined ? seenIn(observed, rule, broken).filter(isNew) : [],
    notes: [
      ...(headline.includes(stack) ? [] : [{ label: 'Stack', text: stack }]),
      ...(isHinted ? [{ label: 'Hint', text: hint }] : []),
      ...(isModel && harm !== undefined ? [{ label: 'Rule', text: `${label}: ${rule}` }] : []),
      ...rightStep(evidence),
      ...(finding?.notes ?? [{ label: capitalized(where.name), text: placeOf(evidence) }]),
    ],
    replay,
  };
}

const hasFactsOf = ({ when = {} }: Row, { facts }: RuleReason): boolean =>
  Object.entries(when).every(([name, values]) => values.includes(String(facts[name])));

/** Those that a trial has given, then those of the properties that were judged on its trace. */
const reasonsFor = (row: Row | undefined, { reasons = [], timeline }: Evidence): readonly RuleReason[] =>
  [...reasons, ...(timeline?.reasons ?? [])].filter(
    ({ rule, code }) =>
      row?.codes?.some((each) => each === code) && (row.rules.length === 0 || row.rules.includes(rule)),
  );

const reasonFor = (row: Row | undefined, evidence: Evidence): RuleReason | undefined => reasonsFor(row, evidence)[0];

/** Records spell a hook as the kit does, and reports as the manual does. */
function factText(reason: RuleReason | undefined, name: string): string {
  const text = String(reason?.facts[name] ?? '?');
  return name === 'hook' || name === 'interrupted' ? text.toLowerCase() : text;
}

const capitalized = (word: string): string => word.slice(0, 1).toUpperCase() + word.slice(1);

const placeOf = ({ where, label, rule }: Evidence): string =>
  where.name === 'case' && label === where.value ? `${where.value}: ${rule}` : where.value;

/** The rule of a case is its title, so what was seen says more. */
const fallbackHarm = ({ where, rule, seen }: Evidence): string =>
  where.name === 'case' ? (seen[0]?.replace(RULE_ID, '') ?? rule) : `this rule is broken: ${rule}`;

/** The property of a model's evidence, and the others that these events violate. */
function violatedAt({ label, timeline }: Evidence, events: Iterable<number> = []): readonly string[] {
  const others = [...events]
    .flatMap((index) => timeline?.events[index]?.verdicts ?? [])
    .flatMap(([index, verdict]) => (verdict === 'violated' ? (timeline?.properties[index] ?? []) : []));
  return [...new Set([label, ...others])];
}

/** Each line of what was seen begins with the rule that it breaks. The label of a whole case is its id, and no rule. */
function brokenInCase({ label, where, seen }: Evidence): readonly string[] {
  const rules = seen.flatMap((line) => RULE_ID.exec(line)?.[1] ?? []);
  const isCase = where.name === 'case' && label === where.value && rules.length > 0;
  return [...new Set([...(isCase ? [] : [label]), ...rules])];
}

function statesProperty(line: string, { clauses, label }: Evidence, broken: readonly string[]): boolean {
  const id = RULE_ID.exec(line)?.[1] ?? '';
  return broken.includes(id) && clauses.length > 0 && !clauses.includes(id) && id !== label;
}

/** Without the ids, and without lines that only state a rule. */
function seenIn(lines: readonly string[], rule: string, broken: readonly string[]): readonly string[] {
  const texts = lines.map((line) =>
    broken.includes(RULE_ID.exec(line)?.[1] ?? '') ? line.replace(RULE_ID, '') : line,
  );
  return [...new Set(texts.filter((text) => text !== rule))];
}

function rightStep({ timeline }: Evidence): Explanation['notes'] {
  if (timeline?.parting === undefined) return [];
  const { draft, event, instead, isMissing } = timeline.parting;
  const wrong = timeline.events[event];
  const numbers = stepNumbers(timeline);
  const number = numbers.get(event) ?? (wrong?.isImplied === true ? numbers.get(event + 1) : undefined);
  const party = timeline.parties[wrong?.party ?? -1]?.name ?? '';
  const step = number === undefined ? `"${stepText(party, wrong?.text ?? '', wrong?.form)}"` : `step ${number}`;
  const right =
    instead === null
      ? `${step} does not happen`
      : `${isMissing === true ? 'after' : 'in place of'} ${step}, ${instead.party} ${instead.text}`;
  return [{ label: 'Right', text: `under the draft ${draft} the same schedule is safe: ${right}` }];
}

/** The worst harm that follows from these rules alone. */
export const harmOfRules = (broken: readonly string[]): string | undefined =>
  HARMS.find(({ rules, codes }) => codes === undefined && rules.some((each) => broken.includes(each)))?.harm;
