/**
 * Defines a coordinator's scenario: its composites, and the faults that apply throughout. Saved schedules contain these fields and values, so never rename
 * one. `buildEffectuateParams` turns a composite of the scenario into the params of `coordinator.effectuate`.
 */
import * as z from 'zod';
import type { FaultSchedule } from '../../../../conformance/harness/search/faults.ts';
import { actDigest, compositeDigest } from '../../../../model/composite/digest.ts';
import type { EffectuateParams } from './contract.ts';
import type { CoordinatorFaultName } from './faults.ts';

/** This is longer than any schedule, so that no timer of a child hides what the coordinator leaves undone. */
export const BEYOND_ANY_SCHEDULE_MS = 10_000_000_000;
export const DAY_MS = 86_400_000;
/** The coordinator must keep a receipt for this long after the composite's end. */
export const RECEIPT_RETENTION_MS = 30 * DAY_MS;
/** The longest deadline or outage is more than 32 bits of ms hold. */
const MAX_MS = 5_000_000_000;
/**
 * The ways in which a strict composite can be invalid, so that the coordinator must refuse it. With the last three, the digest covers another list of
 * children.
 */
export const COMPOSITE_DEFECTS = [
  'QUORUM(2)',
  'BEST_EFFORT',
  'no prepare',
  'other act',
  'other sink',
  'shorter list',
] as const;
export const FAULTS_FOR_EACH_CALL = [
  'kill-after',
  'kill-before',
  'reply-lost',
  'down',
  'not-yet',
  'slow',
  'repeat',
  'deaf',
] as const;
/** Errors that the contract does not name, and after which a call may therefore have taken effect. */
export const UNNAMED_ERROR_CODES = [-32603, -32000, -32099, 504] as const;
export const LOG_REPLY_FAULTS = ['no-value', 'retired'] as const;

const childSchema = z.strictObject({
  /** A child of the kind `last` is required, but post-only. */
  kind: z.enum(['last', 'optional']).optional(),
  id: z.string().min(1).max(64).optional(),
  /** The child responds with REJECTED and this code. */
  refuses: z.string().min(1).max(64).optional(),
  /** The log that its promise names. */
  log: z.enum(['same', 'other']).optional(),
  cannotPost: z.boolean().optional(),
  /** How many attempts at a compensation the child rejects. */
  keeps: z.int().min(0).max(5).optional(),
  ttlMs: z.int().min(20_000).max(BEYOND_ANY_SCHEDULE_MS).optional(),
});

const compositeSchema = z.strictObject({
  n: z.int().min(1).max(1_000),
  /** This text ends the composite's id in place of `n`. Two composites may have the same one. */
  called: z.string().max(40).optional(),
  children: z.array(childSchema).min(2).max(8),
  /** The composite is submitted this long after the start, and its deadline counts from then. */
  afterMs: z.int().min(1).max(400_000_000).optional(),
  deadlineMs: z.int().min(-1_000).max(MAX_MS).optional(),
  isRevoked: z.boolean().optional(),
  defect: z.enum(COMPOSITE_DEFECTS).optional(),
  /** All its acts are equal, and equal those of other such composites, which may then have its digest. */
  isAlike: z.boolean().optional(),
  /** The error that stands for a lost call. */
  error: z.literal(UNNAMED_ERROR_CODES).optional(),
  /** Selects the field that differs in a foreign receipt, the state of a child that is not done, and the error code. */
  variant: z.int().min(0).max(11).optional(),
});

export const scenarioSchema = z.strictObject({
  composites: z.array(compositeSchema).min(1).max(200),
  /** So many further composites are given from `afterMs` on, a few at a time, and come to their end without a fault. */
  crowd: z.strictObject({ count: z.int().min(1).max(1_000), afterMs: z.int().min(0).max(DAY_MS) }).optional(),
  /** How long a fault lasts, and in how many steps that time passes. */
  outageMs: z.int().min(1).max(MAX_MS).optional(),
  steps: z.int().min(1).max(300).optional(),
  /** Of several open calls, the newest is answered first. */
  newestFirst: z.boolean().optional(),
  /** This fault is injected at the first try of each call from the CAS on, so that every phase of a composite meets it. */
  atEachCall: z.enum(FAULTS_FOR_EACH_CALL).optional(),
  /** The log answers like this whenever it can, also to the calls that only a recovery makes. */
  logAlways: z.array(z.enum(LOG_REPLY_FAULTS)).max(LOG_REPLY_FAULTS.length).optional(),
});
export type CoordinatorScenario = z.infer<typeof scenarioSchema>;
export type CompositeSpec = z.infer<typeof compositeSchema>;
export type ChildSpec = z.infer<typeof childSchema>;

/** A schedule for one composite, and what the model's coordinator does in it. */
export interface ChartPath {
  readonly children: ChildSpec[];
  readonly faults: FaultSchedule<CoordinatorFaultName>;
  /** The state of its last receipt. */
  readonly ends: string;
  /** Indexes of `CHART_STATES` and `CHART_TRANSITIONS`. */
  readonly states: readonly number[];
  readonly transitions: readonly number[];
}

export const isMitigation = ({ children }: Pick<CompositeSpec, 'children'>): boolean =>
  children.some(({ kind }) => kind !== undefined);

/** The numbers of a crowd begin after those that a scenario can name. */
export const FIRST_CROWD_NUMBER = 1_001;

/** Returns the composites of the crowd, of which every fifth is aborted. */
export const crowdOf = ({ crowd }: CoordinatorScenario): readonly CompositeSpec[] =>
  Array.from({ length: crowd?.count ?? 0 }, (_, index) => ({
    n: FIRST_CROWD_NUMBER + index,
    children: [{}, index % 5 === 4 ? { refuses: 'EF-040' } : {}],
    afterMs: crowd?.afterMs ?? 0,
    deadlineMs: DAY_MS,
  }));

/** Parts of every act, which no id or digest contains. */
export const SECRET_ACT_VALUES = ['Confidential payee', '731905824'];

/** Builds the composite as the coordinator receives it. The handles are not signed, because only the simulated PED verifies them. */
export function buildEffectuateParams(spec: CompositeSpec, name: string, now: number): EffectuateParams {
  const { n, called = String(n), defect, afterMs = 0, deadlineMs = 30_000 } = spec;
  const listed = spec.children.map(({ kind, id, ttlMs = BEYOND_ANY_SCHEDULE_MS }, index) => {
    /** Two composites of one name need two digests. */
    const which = spec.isAlike === true && spec.called === undefined ? 'of all' : `${n}.${index}`;
    const act = { payee: `${SECRET_ACT_VALUES[0]} ${name} ${which}`, amount: Number(SECRET_ACT_VALUES[1]) };
    const prepare = kind === undefined && !(defect === 'no prepare' && index === 1);
    const names = { childId: id ?? `child-${9 - index}`, sinkId: `sink-${index % 3}` };
    return { ...names, required: kind !== 'optional', prepare, ttlMs, act, actDigest: actDigest(act) };
  });
  const usual = listed.every(({ required }) => required) ? 'ALL_REQUIRED' : 'ALL_THEN_OPTIONAL';
  const joinRule = defect === 'QUORUM(2)' || defect === 'BEST_EFFORT' ? defect : usual;
  const other =
    defect === 'other act' ? { actDigest: actDigest({}) } : defect === 'other sink' ? { sinkId: 'elsewhere' } : {};
  const covered = listed.map((child, index) => (index === 1 ? { ...child, ...other } : child));
  const about = {
    compositeId: `${name}.composite-${called}`,
    compositeDigest: compositeDigest(joinRule, defect === 'shorter list' ? covered.slice(1) : covered),
  };
  const common = { ...about, issuer: 'ped', generation: 1, expiresAt: now + BEYOND_ANY_SCHEDULE_MS };
  return {
    ...about,
    profile: isMitigation(spec) ? 'ef-composite-mitigation' : 'ef-composite-strict',
    joinRule,
    deadlineAt: now + afterMs + deadlineMs,
    handle: { ...common, handleType: 'COMPOSITE', handleId: `${name}.handle-${n}` },
    children: listed.map((child, index) => {
      const { childId, sinkId, actDigest: digest } = child;
      const handleId = `${name}.handle-${n}-${index}`;
      return { ...child, handle: { ...common, handleId, childId, sinkId, actDigest: digest } };
    }),
  };
}
