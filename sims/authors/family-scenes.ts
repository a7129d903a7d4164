/** The settings in which two drafts of the gate or of sagas are compared, and the search of one draft in one setting. */
import type { DelegationDraft } from '../../model/delegation/draft.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import type { SagaDraft } from '../../model/saga/draft.ts';
import type { PlannedStep, SagaPlan } from '../../model/saga/plan.ts';
import type { Property, PropertyId } from '../../properties/property.ts';
import { closingOf, openEnds } from '../explorer/closure.ts';
import { type Way, wayOf } from '../explorer/counterexample.ts';
import { BOUNDLESS } from '../explorer/explored.ts';
import { Rows } from '../explorer/rows.ts';
import { explore } from '../explorer/search.ts';
import type { Scene } from '../systems/composite/explored/scene.ts';
import { delegationAssembly } from '../systems/delegation/assembly.ts';
import { DELEGATION_BOUNDS, type DelegationBounds } from '../systems/delegation/bounds.ts';
import type { Delegation } from '../systems/delegation/delegation.ts';
import * as gate from '../systems/delegation/verification.ts';
import { sagaAssembly } from '../systems/saga/assembly.ts';
import { NO_MISHAPS, SAGA_MISHAPS, type SagaBounds } from '../systems/saga/bounds.ts';
import { CompiledSaga } from '../systems/saga/compiled-saga.ts';
import * as saga from '../systems/saga/verification.ts';

/** `isClosure`: it is judged whether everything ends, and not each step. */
export type FamilySetting = { readonly name: string; readonly isClosure: boolean } & (
  | { readonly task: Delegation; readonly bounds: DelegationBounds }
  | { readonly plan: SagaPlan; readonly bounds: SagaBounds }
);

export interface FamilySceneJob {
  readonly kind: 'family scene';
  readonly draft: FamilyDraft;
  readonly setting: FamilySetting;
  readonly mostStates: number;
}

/** What `verify` searches for a task. */
export const settingsOfTask = (task: Delegation): readonly FamilySetting[] => [
  { name: task.taskId, isClosure: false, task, bounds: DELEGATION_BOUNDS },
  ...gate.SMALL.map((bounds, index) => ({
    name: `${task.taskId}, closure ${index + 1}`,
    isClosure: true,
    task,
    bounds,
  })),
];

const stepsOf = ({ steps }: SagaPlan): string => steps.map(({ step }) => step).join(', ');

const closureOf = (plan: SagaPlan): FamilySetting => ({
  name: `${stepsOf(plan)}; closure`,
  isClosure: true,
  plan,
  bounds: NO_MISHAPS,
});

/** One kind of mishap at a time. */
export const settingsOfWorkflow = (plan: SagaPlan): readonly FamilySetting[] => [
  ...SAGA_MISHAPS.map((mishap) => ({
    name: `${stepsOf(plan)}; ${mishap}`,
    isClosure: false,
    plan,
    bounds: { ...NO_MISHAPS, [mishap]: 1 },
  })),
  closureOf(plan),
];

const step = (name: string, own: Partial<PlannedStep> = {}): PlannedStep => ({
  step: name,
  after: [],
  hasInverse: true,
  remembersKeys: true,
  notFound: 'final',
  isRemoteTask: false,
  closures: [],
  ...own,
});

/** A step for each kind of provider, and one that builds on another. */
export const EVERY_KIND_OF_STEP: SagaPlan = {
  workflow: 'saga',
  afterFailedInverse: 'stop',
  separatesDuties: true,
  invariants: [],
  steps: [
    step('first'),
    step('second', { after: ['first'] }),
    step('forgetful', { notFound: 'provisional', forgetsKeys: true }),
    step('remote', { isRemoteTask: true, closures: ['discharged'] }),
    step('composite', { closures: ['contained'] }),
    step('irreversible', { hasInverse: false, remembersKeys: false, notFound: 'none' }),
  ],
};

const EVERY_MISHAP = Object.fromEntries(SAGA_MISHAPS.map((mishap) => [mishap, 1])) as unknown as SagaBounds;

/** Each kind of step alone under every mishap, and two steps in a row with what turns them back. */
export function usualSagaSettings(): readonly FamilySetting[] {
  const { steps } = EVERY_KIND_OF_STEP;
  const pair = { ...EVERY_KIND_OF_STEP, steps: steps.slice(0, 2) };
  const alone = steps.filter(({ after }) => after.length === 0).map((each) => ({ ...pair, steps: [each] }));
  const turned = { ...NO_MISHAPS, cancellations: 1, restarts: 1 };
  const bounced = { ...NO_MISHAPS, cancellations: 1, bounces: 1 };
  return [
    ...alone.map((plan) => ({ name: `${stepsOf(plan)}; every mishap`, isClosure: false, plan, bounds: EVERY_MISHAP })),
    { name: `${stepsOf(pair)}; a cancel and a restart`, isClosure: false, plan: pair, bounds: turned },
    { name: `${stepsOf(pair)}; a cancel and bounces`, isClosure: false, plan: pair, bounds: bounced },
    ...[...alone, pair].map(closureOf),
  ];
}

export function judgedIn(setting: FamilySetting): readonly Property[] {
  if ('task' in setting) return setting.isClosure ? gate.LIVENESS : gate.SAFETY;
  return setting.isClosure ? saga.CLOSE : saga.SAFETY;
}

export const assemblyOf = (draft: FamilyDraft, setting: FamilySetting) =>
  'task' in setting
    ? delegationAssembly(draft as DelegationDraft, setting.task, setting.bounds, judgedIn(setting))
    : sagaAssembly(draft as SagaDraft, new CompiledSaga(setting.plan, judgedIn(setting)), setting.bounds);

export const namesIn =
  (setting: FamilySetting) =>
  (place: number): string =>
    'task' in setting ? 'the record' : (setting.plan.steps[place]?.step ?? '');

/** The tables that a path refers to cannot be sent to another thread. */
const sendable = ({ path: _, ...way }: Way): Way => way;

export function exploreFamilyScene({ draft, setting, mostStates }: FamilySceneJob): Scene {
  const rows = new Rows(assemblyOf(draft, setting), { deadMessages: true });
  const nameOf = namesIn(setting);
  if (!setting.isClosure) {
    const { states, ended, depth, exercised, violated } = explore(rows, {
      ...BOUNDLESS,
      order: 'registry steps',
      mostStates,
    });
    return {
      states,
      upTo: ended === 'complete' ? null : depth - 1,
      exercised: exercised as readonly PropertyId[],
      fallen: violated.map((found) => ({
        property: found.id as PropertyId,
        way: sendable(wayOf(rows, found, false, nameOf)),
      })),
      cameUp: true,
    };
  }
  const ids = judgedIn(setting).map(({ id }) => id);
  const slices = closingOf(rows, nameOf, { A5: true, A6: true, A7: true }, mostStates);
  let slice = slices.next();
  while (slice.done !== true) slice = slices.next();
  const { states, verdict } = slice.value;
  return {
    states,
    upTo: verdict === 'not judged' ? 0 : null,
    exercised: verdict === 'not exercised' ? [] : ids,
    fallen: openEnds(slice.value).flatMap(([way]) => ids.map((property) => ({ property, way: sendable(way) }))),
    cameUp: true,
  };
}
