/**
 * Turns the evidence of one failure into an explanation: harm, steps, cause, fix, and the command that replays it.
 *
 * A *reason* is a code with facts, by which a check says what it has seen. A *timeline* has all events of the failing schedule, and the steps are
 * printed from it.
 */
import type { RuleReason } from '../../properties/results/reasons/index.ts';
import { stepText } from '../../properties/results/step-grammar.ts';
import type { SourceLine, Timeline } from '../../properties/results/timeline.ts';
import { type PrintedStep, stepNumbers } from '../../properties/results/timeline-steps.ts';
import type { Evidence } from '../check.ts';
import { withProviderLane } from '../html/page/provider.ts';
import { wrapped } from '../text/layout.ts';
import { type Diagnosis, diagnose, RULE_ID } from './diagnosis.ts';
import {
  isLabelledWithCase,
  isLintFinding,
  isModelViolation,
  isTestCaseFailure,
  isUserModelViolation,
} from './origin.ts';
import { causeOfHooks } from './rules/hooks-causes.ts';
import { HARMS } from './rules/index.ts';
import { keySteps, stepsOf } from './steps.ts';

export interface Explanation {
  readonly harm: string;
  /** The place of the harm in the table of harms: the lower, the worse. */
  readonly rank: number;
  /** The broken properties and clauses, those of the harm and the cause first. */
  readonly rules: readonly string[];
  /** The root causes among the broken rules: those that `cause` and `fix` follow from. */
  readonly roots: readonly string[];
  /** The reason code that `cause` and `fix` follow from. It is undefined if they follow from the rules alone. */
  readonly code: string | undefined;
  readonly steps: readonly PrintedStep[];
  /** The few of `steps` that a report shows without --verbose. */
  readonly keySteps: readonly PrintedStep[];
  /** The cause is null if it is not known. A cause that was inferred begins with `likely`. */
  readonly cause: string | null;
  readonly fix: string | null;
  /** What was observed, with its values. */
  readonly seen: readonly string[];
  /** Labelled sentences: the case or draft, the faults, what a correct draft does. */
  readonly notes: readonly { readonly label: string; readonly text: string }[];
  /** The line of the user's code at which the run has gone wrong, if that is known. */
  readonly codeFrame?: Timeline['codeFrame'];
  readonly replay: string;
}

/** A format asks several times for the same evidence, which never changes. */
const explained = new WeakMap<Evidence, Explanation>();

export function explain(evidence: Evidence): Explanation {
  const explanation = explained.get(evidence) ?? explanationOf(evidence);
  explained.set(evidence, explanation);
  return explanation;
}

function explanationOf(evidence: Evidence): Explanation {
  const diagnosis = diagnose(evidence);
  const { broken, harm, advice } = diagnosis;
  const headline = headlineOf(evidence, diagnosis);
  const rules = rulesOf(evidence, diagnosis);
  const cause = causeOf(evidence, diagnosis);
  const { fix, hint } = fixOf(evidence, diagnosis);
  const steps = allStepsOf(evidence, broken);
  const linesOfWords = linesOf(`${headline} (${rules.join(', ')})`) + linesOf(cause) + linesOf(fix);
  const shown = shownSteps(evidence, diagnosis, steps, SCREEN.lines - linesOfWords);
  const stack = String(harm?.reason?.facts.stack ?? '');
  const statesRule = isModelViolation(evidence) && harm !== undefined;
  return {
    harm: headline,
    rank: harm === undefined ? HARMS.length : HARMS.indexOf(harm.row),
    rules,
    roots: advice?.rules ?? [],
    code: advice?.reason?.code,
    steps,
    keySteps: shown,
    cause,
    fix,
    seen: stepsTellAll(evidence, steps) ? [] : observationsOf(evidence, broken, shown),
    notes: [
      ...(headline.includes(stack) ? [] : [{ label: 'Stack', text: stack }]),
      ...(hint === null ? [] : [{ label: 'Hint', text: hint }]),
      ...(statesRule ? [{ label: 'Rule', text: `${evidence.label}: ${evidence.rule}` }] : []),
      ...notesOnCorrectDraft(evidence),
      ...(evidence.finding?.notes ?? [noteOnOrigin(evidence)]),
    ],
    ...(evidence.timeline?.codeFrame && { codeFrame: evidence.timeline.codeFrame }),
    replay: evidence.replay,
  };
}

/** Returns the line at which a CI system shows the failure. Such a system knows no file outside the project. */
export function lineInProject({ codeFrame }: Explanation): SourceLine | undefined {
  return codeFrame === undefined || /^(\.\.|[a-z]:)?[/\\]/i.test(codeFrame.file) ? undefined : codeFrame;
}

// Harm, cause and fix.

function headlineOf(evidence: Evidence, { harm }: Diagnosis): string {
  const { finding, rule, seen } = evidence;
  if (finding !== undefined) return finding.harm;
  if (harm !== undefined) return withFacts(harm.row.harm, harm.reason);
  if (isLintFinding(evidence)) return rule;
  /** The `rule` of a case is only its title, so the first observation says more. */
  return isTestCaseFailure(evidence) ? (seen[0]?.replace(RULE_ID, '') ?? rule) : `this rule is broken: ${rule}`;
}

function rulesOf(evidence: Evidence, { broken, harm, advice }: Diagnosis): readonly string[] {
  if (evidence.finding !== undefined) return [evidence.label];
  /** A violated property breaks its first clause. The property checks further clauses, which need not be broken. */
  const clauses = isModelViolation(evidence) ? evidence.clauses.slice(0, 1) : evidence.clauses;
  return [...new Set([...(harm?.rules ?? []), ...(advice?.rules ?? []), ...broken, ...clauses])];
}

function causeOf({ finding, reasons }: Evidence, { advice }: Diagnosis): string | null {
  const ofHooks = reasons?.find(({ code }) => code.startsWith('hooks/'));
  if (advice === undefined || advice.row.cause === null)
    return ofHooks ? causeOfHooks(ofHooks.facts) : (finding?.cause ?? null);
  const cause = withFacts(advice.row.cause, advice.reason);
  return advice.row.isCertain === true ? cause : `likely: ${cause}`;
}

/**
 * A case of a test suite brings the fix for its usual bug, and that may have nothing to do with the rule that broke. So
 * it is shown only as a hint, unless a row with a reason code and no fix of its own makes it the fix.
 */
function fixOf(evidence: Evidence, { advice }: Diagnosis): Record<'fix' | 'hint', string | null> {
  const given = evidence.fix || null;
  const hint = isTestCaseFailure(evidence) && evidence.finding === undefined ? given : null;
  if (advice === undefined) return { fix: hint === null ? given : null, hint };
  const fix = advice.row.fix === null ? null : withFacts(advice.row.fix, advice.reason);
  if (advice.row.codes !== undefined) return { fix: fix ?? hint, hint: null };
  return { fix, hint: hint === fix ? null : hint };
}

/** Replaces each `{name}` in the text of a row by that fact of the reason. */
function withFacts(text: string, reason: RuleReason | undefined): string {
  return text.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = String(reason?.facts[name] ?? '?');
    /** These two facts name a hook. Records spell it `lookUp`, and the manual spells it `lookup`. */
    return name === 'hook' || name === 'interrupted' ? value.toLowerCase() : value;
  });
}

// The steps.

/** The property DUP is violated by a second payment. Only the messages to the provider have the keys of the two. */
function allStepsOf(evidence: Evidence, broken: readonly string[]): readonly PrintedStep[] {
  const { timeline, messages } = evidence;
  if (timeline === undefined || !broken.includes('DUP')) return stepsOf(evidence);
  return stepsOf({ ...evidence, timeline: withProviderLane(timeline, messages) });
}

/** The failure of a program is to fit on one screen, with its harm, steps, cause and fix. */
const SCREEN = { lines: 10, width: 110, minLinesOfSteps: 3 };
const MAX_LINES_OF_STEPS = { ofCase: 5, ofFinding: 12 };
/** Every call in a finding may matter, so this many essential steps are shown even if they do not fit. */
const MAX_ESSENTIAL_STEPS_OF_FINDING = 20;
/** The schedule of a model has been shrunk, so nearly every step matters, however long its text is. */
const MAX_STEPS_OF_MODEL = { builtIn: 12, ofUser: 30 };

const linesOf = (text: string | null): number => (text === null ? 0 : wrapped(text, SCREEN.width).length);

function shownSteps(
  evidence: Evidence,
  { harm, advice }: Diagnosis,
  steps: readonly PrintedStep[],
  freeLines: number,
): readonly PrintedStep[] {
  const isFinding = evidence.finding !== undefined;
  const reasons = isFinding ? (evidence.reasons ?? []) : [advice?.reason, harm?.reason];
  const citedEvents = reasons.flatMap((reason) => reason?.events ?? []);
  const cited = steps.filter(({ events }) => events.some((seq) => citedEvents.includes(seq)));
  /** A reason of hooks cites every step of the payment that failed. Any other step belongs to an unrelated payment. */
  if (cited.length > 0 && reasons.some((reason) => reason?.code.startsWith('hooks/'))) return cited;
  if (isModelViolation(evidence)) {
    const room = isUserModelViolation(evidence) ? MAX_STEPS_OF_MODEL.ofUser : MAX_STEPS_OF_MODEL.builtIn;
    return keySteps(steps, { room, sizeOf: () => 1, cited });
  }
  const maxLines = isFinding ? MAX_LINES_OF_STEPS.ofFinding : MAX_LINES_OF_STEPS.ofCase;
  return keySteps(steps, {
    room: Math.max(SCREEN.minLinesOfSteps, Math.min(freeLines, maxLines)),
    sizeOf: (step) => linesOf(step.text),
    cited,
    maxEssential: isFinding ? MAX_ESSENTIAL_STEPS_OF_FINDING : undefined,
  });
}

// What was seen, and the notes.

/** The marked steps of a model show its violation, unless that lies in what happens after the last step (`goesOn`). */
function stepsTellAll(evidence: Evidence, steps: readonly PrintedStep[]): boolean {
  if (evidence.finding !== undefined) return true;
  return isModelViolation(evidence) && evidence.timeline?.goesOn !== true && steps.some(({ isMarked }) => isMarked);
}

/** The lines of `seen`, without their ids, that add something to the broken rules and the shown steps. */
function observationsOf(
  evidence: Evidence,
  broken: readonly string[],
  shown: readonly PrintedStep[],
): readonly string[] {
  const { seen, clauses, label, rule } = evidence;
  const texts = seen.flatMap((line): readonly string[] => {
    const id = RULE_ID.exec(line)?.[1] ?? '';
    if (!broken.includes(id)) return [line];
    /** The line of a clause says what the program did. The line of a property only states the property. */
    const statesProperty = clauses.length > 0 && !clauses.includes(id) && id !== label;
    return statesProperty ? [] : [line.replace(RULE_ID, '')];
  });
  return [...new Set(texts)].filter((text) => text !== rule && !shown.some((step) => step.text === text));
}

/** `parting` is the first event at which a correct draft, under the same schedule, does something else. */
function notesOnCorrectDraft({ timeline }: Evidence): Explanation['notes'] {
  if (timeline?.parting === undefined) return [];
  const { draft, event, instead, isMissing } = timeline.parting;
  const wrong = timeline.events[event];
  const numbers = stepNumbers(timeline);
  /** An implied event has no step of its own, and the next event stands for it. */
  const number = numbers.get(event) ?? (wrong?.isImplied === true ? numbers.get(event + 1) : undefined);
  const party = timeline.parties[wrong?.party ?? -1]?.name ?? '';
  const step = number === undefined ? `"${stepText(party, wrong?.text ?? '', wrong?.form)}"` : `step ${number}`;
  const difference =
    instead === null
      ? `${step} does not happen`
      : `${isMissing === true ? 'after' : 'in place of'} ${step}, ${instead.party} ${instead.text}`;
  return [{ label: 'Right', text: `under the draft ${draft} the same schedule is safe: ${difference}` }];
}

/** An example is `Case  timer-log-away: The timer fires while the log is away.` */
function noteOnOrigin(evidence: Evidence): Explanation['notes'][number] {
  const { name, value } = evidence.where;
  const label = name.slice(0, 1).toUpperCase() + name.slice(1);
  return { label, text: isLabelledWithCase(evidence) ? `${value}: ${evidence.rule}` : value };
}
