/**
 * The three workflow documents that the named cases run, and the helpers by which a case changes one. An orchestrator whose workflows are code
 * declares which of them it has.
 */
import type { ContractStep, Workflow } from './contract/workflow.ts';

/** This deadline is long enough for an orchestrator that takes seconds to restart. */
const LONG_MS = 60_000;

type Changes = Readonly<Record<string, Partial<ContractStep>>>;

const USUAL = { remembers_keys: true, status: 'final' } as const;

/** Makes a step that builds on the steps `after`. `inverse` names the operation that undoes it, or is null if none does. */
export function step(name: string, provider: string, after: readonly string[], inverse: string | null): ContractStep {
  const forward = {
    operation: name,
    business_key: 'saga',
    precondition: 'the steps that it builds on stand',
    idempotency_key: `${name}/{saga}`,
    result: 'id',
    deadline_ms: LONG_MS,
    evidence: ['answer'],
    owner: provider,
  };
  const undone = { ...forward, operation: inverse ?? '', idempotency_key: `${inverse}/{saga}`, owner: 'operations' };
  return {
    step: name,
    class: inverse === null ? 'irreversible' : 'compensatable write',
    after: [...after],
    provider: { name: provider, commitment: 'the answer has an id', ...USUAL },
    forward,
    ...(inverse === null ? {} : { compensation: { ...undone, residual: [], authorized_by: 'operations' } }),
    retries: { attempts: 3, backoff_ms: 20 },
  };
}

export function workflow(name: string, steps: readonly ContractStep[]): Workflow {
  return {
    format: 'composite-finality/workflow',
    version: 1,
    workflow: name,
    workflow_version: '1',
    owner: 'operations',
    deadline_ms: LONG_MS,
    after_failed_inverse: 'stop',
    steps: [...steps],
  };
}

/** A chain, in which each step builds on those before it. */
export const ORDER_WORKFLOW = workflow('order-payment-shipment', [
  step('order', 'orders', [], 'cancel'),
  step('payment', 'payments', ['order'], 'refund'),
  step('shipment', 'carrier', ['order', 'payment'], 'recall'),
]);

/** Two independent steps, and one that builds on both. */
export const TRIP_WORKFLOW = workflow('trip', [
  step('flight', 'airline', [], 'cancel'),
  step('hotel', 'hotels', [], 'cancel'),
  step('insurance', 'insurer', ['flight', 'hotel'], 'revoke'),
]);

/** A letter that cannot be called back, and a step after it. */
export const NOTICE_WORKFLOW = workflow('notice', [
  step('account', 'accounts', [], 'close'),
  step('letter', 'post', ['account'], null),
  step('card', 'cards', ['letter'], 'block'),
]);

export const SUITE_WORKFLOWS = [ORDER_WORKFLOW, TRIP_WORKFLOW, NOTICE_WORKFLOW];
const NAMES = SUITE_WORKFLOWS.map((each) => each.workflow);

/** Returns the name by which a target declares that it runs a workflow of the suite. */
export const declaredAs = (name: string): string => (name === ORDER_WORKFLOW.workflow ? name : `finality/${name}`);

/**
 * Returns the suite's workflows that a target runs, by its capability `workflows`. A short name such as `trip` may be the target's own workflow, so
 * it counts only beside `order-payment-shipment`, which shows that the list was written for the suite.
 */
export function suiteWorkflowsIn(declared: readonly string[] | undefined): readonly string[] {
  if (declared === undefined) return NAMES;
  const isForTheSuite = declared.includes(ORDER_WORKFLOW.workflow);
  return NAMES.filter((name) => declared.includes(`finality/${name}`) || (isForTheSuite && declared.includes(name)));
}

/** Describes what a run leaves out because of the capability `workflows`. `judged` is a text such as "40 of 90". */
export function workflowLimitations(declared: readonly string[] | undefined, judged: string): readonly string[] {
  const run = suiteWorkflowsIn(declared);
  const others = NAMES.filter((name) => !run.includes(name)).map(declaredAs);
  const own = (declared ?? []).filter((name) => !run.includes(name.replace(/^finality\//, '')));
  return [
    ...(others.length === 0 ? [] : [`${judged} cases were judged: it does not declare ${others.join(', ')}`]),
    ...(own.length === 0 ? [] : [`its own workflows, which the suite does not run: ${own.join(', ')}`]),
  ];
}

/** Returns a copy in which fields of the named steps, and of the whole document, are replaced. */
export const withOverrides = (document: Workflow, changes: Changes, whole: Partial<Workflow> = {}): Workflow => ({
  ...document,
  ...whole,
  steps: document.steps.map((each) => ({ ...each, ...changes[each.step] })),
});

/** The name of every workflow whose shape is not fixed; only a target that interprets documents runs it. */
export const ARBITRARY_WORKFLOW_NAME = 'finality/any';

/** Multiplies a document's times, for an orchestrator that needs more real time. Times of an hour and more are never waited for, and stay. */
export function withScaledTimes(document: Workflow, slower: number): Workflow {
  if (slower === 1) return document;
  const times = (name: string, value: unknown) =>
    name.endsWith('_ms') && typeof value === 'number' && value < 3_600_000 ? value * slower : value;
  return JSON.parse(JSON.stringify(document), times) as Workflow;
}

/** The order is a hold, which may expire. */
export const TENTATIVE_ORDER_WORKFLOW = withOverrides(ORDER_WORKFLOW, { order: { class: 'tentative' } });

const stepOf = (document: Workflow, name: string): ContractStep => {
  const found = document.steps.find((each) => each.step === name);
  if (found === undefined) throw new RangeError(`the workflow ${document.workflow} has no step ${name}`);
  return found;
};

/** Returns a copy in which the service of one step has other traits. */
export const withServiceTraits = (
  document: Workflow,
  name: string,
  traits: Partial<ContractStep['provider']>,
): Workflow => withOverrides(document, { [name]: { provider: { ...stepOf(document, name).provider, ...traits } } });

/** Returns a copy in which one step can be undone only for this long. */
export const withUndoDeadline = (document: Workflow, name: string, ms: number): Workflow =>
  withOverrides(document, { [name]: { compensation: { ...stepOf(document, name).compensation, deadline_ms: ms } } });
