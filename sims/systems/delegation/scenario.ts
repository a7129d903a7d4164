/**
 * A scenario says which faults the simulator injects into seeded runs of a delegated task, how often, and for how long. This
 * file has the schema and the built-in scenarios. A fault's weight is its chance, in 64ths, at each point where it can happen.
 * Durations are in milliseconds.
 */
import * as z from 'zod';
import { type Parsed, parsed, refused } from '../../../model/input.ts';

const weight = z.int().min(0).max(48);

const delegationFaultsSchema = z.strictObject({
  /** The task is revoked at some moment. Most other faults matter only then. */
  revocation: weight,
  /** A message takes one of `delays`; this is also what reorders messages. */
  delay: weight,
  loss: weight,
  duplication: weight,
  /** The two sides cannot reach each other for a while. */
  partition: weight,
  delegatorCrash: weight,
  organizationCrash: weight,
  /** A tool call ends without an effect. */
  idleCall: weight,
  /** The task fails or is rejected. */
  failure: weight,
  /** An effect resists its reversal, wholly or in part; a running task cannot be canceled. */
  refusal: weight,
  /** The result of a canceled task is sent after all (AG-05). */
  lateAnswer: weight,
  /** Forged evidence arrives, or the evidence of another task, or an approval that is not for the call that waits. */
  forgery: weight,
  identityRevocation: weight,
  /** The compensation is written off although no escalation asked for it. */
  writeOff: weight,
  /** The archive job or reconciliation runs, or the owner of the budget asks for its release. */
  visit: weight,
  /** The organization goes through its run again: from a checkpoint, or because the answer to a call is missing. */
  repeatedRun: weight,
});
export type DelegationFaults = z.infer<typeof delegationFaultsSchema>;
export const DELEGATION_FAULT_CLASSES = Object.keys(
  delegationFaultsSchema.shape,
) as readonly (keyof DelegationFaults)[];

export const delegationScenarioSchema = z.strictObject({
  name: z.string().min(1).max(64),
  about: z.string().max(256),
  /** The number of copies of the task that run at once, at the same organization. */
  tasks: z.int().min(1).max(4),
  faults: delegationFaultsSchema,
  /** Each run first draws which classes of faults are on (swarm testing), so that runs with only a few of them are common. */
  swarm: z.boolean(),
  /** From some moment until only retries are left, nothing reaches the organization and nothing comes from it (GATE-19). */
  organizationLeaves: z.boolean(),
  /** Faults begin only before this moment. */
  faultWindow: z.int().min(0).max(1_000_000),
  /** A delayed message takes one of these times. */
  delays: z.array(z.int().min(1).max(100_000)).min(1).max(16),
  /** A crash or a partition lasts for one of these times. */
  outages: z.array(z.int().min(1).max(100_000)).min(1).max(8),
  /** A run is cut off after so many events. */
  maximumEvents: z.int().min(100).max(1_000_000),
});
export type DelegationScenario = z.infer<typeof delegationScenarioSchema>;

export const NO_FAULTS = Object.fromEntries(DELEGATION_FAULT_CLASSES.map((name) => [name, 0])) as DelegationFaults;

const USUAL = {
  swarm: true,
  organizationLeaves: false,
  faultWindow: 3_000,
  delays: [15, 40, 90, 200, 450, 1_100],
  outages: [150, 700, 2_500],
  maximumEvents: 20_000,
} as const;

const scenario = (
  name: string,
  about: string,
  tasks: number,
  faults: Partial<DelegationFaults>,
): DelegationScenario => ({
  ...USUAL,
  delays: [...USUAL.delays],
  outages: [...USUAL.outages],
  name,
  about,
  tasks,
  faults: { ...NO_FAULTS, ...faults },
});

export const DELEGATION_SCENARIOS: readonly DelegationScenario[] = [
  scenario('cancel-race', 'a cancel races the calls of the task; nothing else goes wrong', 1, {
    revocation: 40,
    delay: 24,
    idleCall: 12,
    visit: 8,
  }),
  scenario('bad-network', 'messages are lost, repeated and reordered, and both sides restart', 1, {
    revocation: 36,
    delay: 20,
    loss: 10,
    duplication: 14,
    partition: 4,
    delegatorCrash: 4,
    organizationCrash: 4,
    failure: 12,
    idleCall: 8,
    lateAnswer: 10,
    visit: 8,
    repeatedRun: 12,
  }),
  scenario('neighbours', 'three tasks at one organization, with everything that may happen', 3, {
    revocation: 32,
    delay: 16,
    loss: 6,
    duplication: 10,
    partition: 3,
    delegatorCrash: 3,
    organizationCrash: 3,
    idleCall: 8,
    failure: 10,
    refusal: 8,
    lateAnswer: 8,
    forgery: 16,
    identityRevocation: 6,
    writeOff: 6,
    visit: 12,
    repeatedRun: 8,
  }),
  {
    ...scenario(
      'organization-gone',
      'the organization is not heard of until the run stands still, and the delegator restarts',
      1,
      {
        revocation: 40,
        delay: 12,
        loss: 6,
        delegatorCrash: 6,
        failure: 12,
        visit: 8,
      },
    ),
    organizationLeaves: true,
  },
];

/** Parses `--faults`. `main` selects all scenarios, `none` has only revocations, and any other name selects that scenario. */
export function delegationScenariosNamed(name: string): Parsed<readonly DelegationScenario[]> {
  if (name === 'main') return parsed(DELEGATION_SCENARIOS);
  if (name === 'none') return parsed([scenario('none', 'nothing goes wrong', 1, { revocation: 40 })]);
  const found = DELEGATION_SCENARIOS.find((each) => each.name === name);
  const names = ['main', 'none', ...DELEGATION_SCENARIOS.map((each) => each.name)].join(', ');
  return found === undefined
    ? refused('--faults', `no scenario "${name}" of delegated tasks`, `use one of ${names}`)
    : parsed([found]);
}
