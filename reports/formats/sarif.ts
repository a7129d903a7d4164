/**
 * SARIF 2.1.0 for code scanning. Violations are findings that point at their line of code, or else at the run's own file. Checks that could not be
 * judged are not findings: each makes the invocation unsuccessful and adds a notification, so that an empty list is
 * never taken for a pass.
 */

import { isWarning } from '../../properties/results/remarks/index.ts';
import { countWithNoun, sanitizedLine, truncated } from '../characters.ts';
import type { Check, Evidence } from '../check.ts';
import { causesOf, duplicateFailures } from '../explanation/causes.ts';
import { type Explanation, lineInProject } from '../explanation/index.ts';
import { warningText } from '../remarks.ts';
import { remarksOfRun } from '../run/about.ts';
import type { RunRecord } from '../run/record.ts';
import { withMiddleOmitted } from '../text/layout.ts';
import { causesNotInEarlierRuns } from './earlier-causes.ts';
import { fingerprint } from './fingerprint.ts';
import { checksToReport } from './judged-checks.ts';

const SCHEMA = 'https://json.schemastore.org/sarif-2.1.0.json';
/** GitHub shows this many, and refuses a file with more than 25,000. */
const MOST_FINDINGS = 5_000;
/** GitHub shows this many per rule, and refuses a file with more than 20. */
const MOST_TAGS = 10;
/** GitHub refuses a file with more. */
const MOST_RUNS = 20;
const STEPS = 15;
const LONGEST_LINE = 1_000;
/** GitHub refuses the whole file if one finding has no location. A run without a file points to the folder of runs. */
const RUNS = '.finality/runs';

interface Finding {
  readonly rule: string;
  readonly check: Check;
  /** Null if there is no evidence. */
  readonly evidence: Evidence | null;
  readonly explanation?: Explanation;
}

/** Looks up the text of a clause in the draft. */
export type ClauseText = (id: string) => string | undefined;

export const sarif = (run: RunRecord, clauseText: ClauseText): string => sarifOfRuns([run], clauseText);

/** Ends with a line break. */
export function sarifOfRuns(records: readonly RunRecord[], clauseText: ClauseText): string {
  const categories = categoriesOf(records);
  const runs = records.map((record, index) =>
    sarifRun(record, records.slice(0, index), clauseText, categories[index] ?? ''),
  );
  return `${JSON.stringify({ $schema: SCHEMA, version: '2.1.0', runs: withinLimit(runs) }, null, 2)}\n`;
}

type SarifRun = ReturnType<typeof sarifRun>;

/** The runs for which there is no room become one, which has all their findings and invocations. */
function withinLimit(runs: readonly SarifRun[]): readonly SarifRun[] {
  const rest = runs.slice(MOST_RUNS - 1);
  const [first] = rest;
  if (first === undefined || runs.length === MOST_RUNS) return runs;
  const rules = new Map(rest.flatMap(({ tool }) => tool.driver.rules).map((rule) => [rule.id, rule]));
  const ids = [...rules.keys()];
  const joined = {
    tool: { driver: { ...first.tool.driver, rules: [...rules.values()] } },
    automationDetails: { id: 'composite-finality/further-runs/' },
    invocations: rest.flatMap(({ invocations }) => invocations),
    results: rest.flatMap(({ results }) => results).map((each) => ({ ...each, ruleIndex: ids.indexOf(each.ruleId) })),
  };
  return [...runs.slice(0, MOST_RUNS - 1), joined];
}

const uriOfRun = ({ header: { artifact, folder = '.' } }: RunRecord): string =>
  uriOf(artifact ?? '') || uriOf(`${folder}/${RUNS}`);

/**
 * A category identifies an upload; without one, each would replace the last. GitHub refuses a file in which two runs have the same. So
 * runs of one file are told apart by what they test, and only repeats by their order.
 */
function categoriesOf(records: readonly RunRecord[]): readonly string[] {
  const usualOf = (run: RunRecord): string => `composite-finality/${run.header.kind}/${uriOfRun(run)}/`;
  const categories = records.map((run) => {
    const isShared = records.some((other) => other !== run && usualOf(other) === usualOf(run));
    const { role, target, suiteId, only, draft } = Object(run.header.plan);
    const test = JSON.stringify([run.header.folder, role, target, suiteId, only, draft]);
    return isShared ? `${usualOf(run)}${fingerprint([test])}/` : usualOf(run);
  });
  return categories.map((category, index) => {
    const repeats = categories.slice(0, index).filter((other) => other === category).length;
    return repeats === 0 ? category : `${category}${repeats + 1}/`;
  });
}

function sarifRun(run: RunRecord, earlier: readonly RunRecord[], clauseText: ClauseText, id: string) {
  const { kind, release } = run.header;
  const checks = checksToReport(run);
  const all = kind === 'conformance' ? oneForEachBug(run, earlier) : findingsOf(checks);
  const findings = all.slice(0, MOST_FINDINGS);
  /** One entry per rule, made from its first finding. */
  const rules = new Map<string, { readonly index: number; readonly finding: Finding }>();
  for (const finding of findings) if (!rules.has(finding.rule)) rules.set(finding.rule, { index: rules.size, finding });
  const uri = uriOfRun(run);
  const identify = fingerprints();
  const driver = {
    name: 'composite-finality',
    version: release,
    rules: [...rules.values()].map(({ finding }) => ruleOf(finding, clauseText)),
  };
  const results = findings.map((finding) => ({
    ruleId: finding.rule,
    ruleIndex: rules.get(finding.rule)?.index,
    level: finding.check.required ? 'error' : 'warning',
    message: { text: messageOf(finding) },
    locations: [locationOf(finding, uri)],
    partialFingerprints: { primaryLocationLineHash: identify(finding) },
  }));
  return {
    tool: { driver },
    automationDetails: { id },
    invocations: [invocationOf(run, checks, all.length - findings.length)],
    results,
  };
}

/** Errors first. A case is left out if each clause that it breaks has its own finding of the same weight. */
function findingsOf(checks: readonly Check[]): readonly Finding[] {
  const findings = checks
    .filter(({ verdict }) => verdict === 'violated')
    .toSorted((a, b) => Number(b.required) - Number(a.required))
    .flatMap((check): readonly Finding[] =>
      check.shows.length === 0
        ? [{ rule: check.suite, check, evidence: null }]
        : check.shows.map((evidence) => ({ rule: evidence.label || check.suite, check, evidence })),
    );
  const key = ({ required }: Check, clause: string): string => `${required} ${clause}`;
  const isOfClause = (evidence: Evidence): boolean => evidence.clauses.includes(evidence.label);
  const found = new Set(
    findings.flatMap(({ check, evidence }) =>
      evidence !== null && isOfClause(evidence) ? [key(check, evidence.label)] : [],
    ),
  );
  return findings.filter(({ check, evidence }) => {
    if (check.suite !== 'cases' || evidence === null || isOfClause(evidence)) return true;
    return evidence.clauses.length === 0 || !evidence.clauses.every((clause) => found.has(key(check, clause)));
  });
}

/**
 * One bug breaks many cases and clauses. It keeps the finding of its first rule, so that its fingerprint does not depend on the case
 * that shows it best, and gets the explanation of that case.
 */
function oneForEachBug(run: RunRecord, earlier: readonly RunRecord[]): readonly Finding[] {
  const checks = checksToReport(run);
  const findings = findingsOf(checks);
  const causes = causesOf(checks);
  const bugs = causesNotInEarlierRuns(causes, run, earlier).map(
    ({ example: { check, evidence, explanation } }): Finding => {
      const isOfRule = (rule: string) => (each: Finding) =>
        each.check.suite === 'clauses' && each.check.required && each.rule === rule;
      const [ofClause] = explanation.rules.flatMap((rule) => findings.filter(isOfRule(rule)));
      return { ...(ofClause ?? { rule: evidence.label || check.suite, check, evidence }), explanation };
    },
  );
  const covered = new Set([...duplicateFailures(checks).keys(), ...causes.map(({ example }) => example.check)]);
  return [...bugs, ...findings.filter(({ check }) => !covered.has(check) && check.followsFrom === undefined)];
}

/** `left` is the number of findings for which the file has no room. */
function invocationOf(run: RunRecord, checks: readonly Check[], left: number): object {
  const { end } = run;
  const warnings = remarksOfRun(run).filter(isWarning);
  const unjudged = checks.filter(
    ({ required, verdict }) => required && (verdict === 'not judged' || verdict === 'not exercised'),
  );
  return {
    executionSuccessful: unjudged.length === 0,
    ...(end === null ? {} : { exitCode: end.exitCode }),
    toolExecutionNotifications: [
      ...unjudged.map(({ name, verdict, why }) => ({
        level: 'error',
        message: { text: plain(`${name}: ${verdict}: ${why}`) },
      })),
      ...warnings.map((each) => ({ level: 'warning', message: { text: plain(warningText(each)) } })),
      ...(left === 0
        ? []
        : [{ level: 'warning', message: { text: `${countWithNoun(left, 'more finding')} left out` } }]),
    ],
  };
}

/** Returns the SARIF entry of a rule. Lint findings describe one document, so the rule is described by its clauses instead. */
function ruleOf({ rule, check, evidence }: Finding, clauseText: ClauseText) {
  const clauses = [...new Set(evidence?.clauses ?? [])];
  const statements = clauses.map((id) => ({ id, statement: clauseText(id) }));
  const own = evidence === null || check.suite === 'lint' ? '' : evidence.rule;
  const text = plain(
    own || (statements.find(({ statement }) => statement !== undefined)?.statement ?? `${rule} (${check.suite})`),
  );
  const help = statements.map(({ id, statement }) => plain(statement === undefined ? id : `${id}: ${statement}`));
  const more = clauses.slice(0, 1).map((id) => plain(`finality explain ${id} says what else there is to know.`));
  return {
    id: rule,
    shortDescription: { text },
    fullDescription: { text },
    help: { text: [...(help.length === 0 ? [text] : help), ...more].join('\n') },
    properties: { tags: clauses.slice(0, MOST_TAGS) },
  };
}

function explainedMessage({ harm, keySteps, seen, cause, fix, replay }: Explanation): string {
  const steps = keySteps.slice(-STEPS).map(({ number, text }) => `${number}. ${text}`);
  const fields = Object.entries({ Seen: seen.join('; '), Cause: cause, Fix: fix, Repeat: replay });
  return [harm, ...steps, ...fields.flatMap(([label, text]) => (text ? `${label}: ${text}` : []))]
    .map(plain)
    .join('\n');
}

function messageOf({ check, evidence, explanation }: Finding): string {
  if (explanation !== undefined) return explainedMessage(explanation);
  const name = `${check.name}: ${check.why}`;
  if (evidence === null) return plain(name);
  const { seen, schedule, fix, replay } = evidence;
  const steps = withMiddleOmitted(
    schedule.map(({ text }, index) => `${index + 1}. ${text}`),
    STEPS,
    (count) => `${count} more steps`,
  );
  const lines = [
    seen.length === 0 ? name : seen.join('; '),
    `Check: ${name}`,
    ...steps,
    ...(fix === null ? [] : [`Fix: ${fix}`]),
    `Repeat: ${replay}`,
  ];
  return lines.map(plain).join('\n');
}

/** GitHub requires a line. A finding without one is about the behaviour of the whole file, so it has the first. */
function locationOf({ evidence, explanation }: Finding, uri: string): object {
  const { file = evidence?.file ?? '', line = 1 } = (explanation && lineInProject(explanation)) ?? {};
  const pointer =
    evidence?.where.name === 'pointer' && evidence.where.value.startsWith('/') ? evidence.where.value : '';
  return {
    physicalLocation: { artifactLocation: { uri: uriOf(file) || uri }, region: { startLine: line } },
    ...(pointer === '' ? {} : { logicalLocations: [{ fullyQualifiedName: pointer }] }),
  };
}

/**
 * Identifies a finding across runs with different seeds: by rule, check and place in a document. Without it, GitHub
 * would treat all findings of one rule in a file as one.
 */
function fingerprints(): (finding: Finding) => string {
  const times = new Map<string, number>();
  return ({ rule, check, evidence }) => {
    const place = evidence?.where.name === 'pointer' ? evidence.where.value : '';
    const hash = fingerprint([rule, check.suite, check.subject, check.name, place]);
    const time = (times.get(hash) ?? 0) + 1;
    times.set(hash, time);
    return `${hash}:${time}`;
  };
}

/** One line without anything that SARIF readers turn into a link. */
function plain(text: string): string {
  return truncated(sanitizedLine(text), LONGEST_LINE).replaceAll('](', '] (');
}

/** Relative to the root of the repository, as the command named it. */
function uriOf(path: string): string {
  const segments = sanitizedLine(path)
    .replaceAll('\\', '/')
    .replace(/^(\.\/)+/, '')
    .split('/');
  const encoded = segments.map(encodeURIComponent).join('/');
  return encoded.startsWith('/') ? `file://${encoded}` : encoded;
}
