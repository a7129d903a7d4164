/**
 * These are the built-in scenarios for composites. Each stresses one part of the protocol, and a campaign takes them in turn. A fault's
 * weight is its probability in 64ths, and a duration is in thousandths of the act's smallest TTL. `scenario.ts` explains each field.
 */
import { SIMULATED_FAULTS } from './faults.ts';
import { type CompositeScenario, type Faults, NO_FAULTS } from './scenario.ts';

/** Each fault has the weight that its row in `faults.ts` gives it. */
export const USUAL_WEIGHTS = Object.fromEntries(SIMULATED_FAULTS.map(({ key, weight }) => [key, weight])) as Faults;

/** The other scenarios say only how they differ from this one. */
export const BASE_SCENARIO: CompositeScenario = {
  name: 'everything',
  about: 'every fault class but broken promises and a log that is gone, drawn per run',
  composites: 1,
  sameId: false,
  coordinators: 1,
  optional: false,
  logAccess: 'atomic',
  faults: USUAL_WEIGHTS,
  swarm: true,
  coordinatorReturns: true,
  deadline: null,
  crashesPerParty: 2,
  faultWindow: 3_000,
  delays: [10, 50, 200, 450, 800, 1_100],
  outages: [20, 150, 700, 1_500],
  maximumEvents: 20_000,
};

/**
 * The option `--faults` accepts these names, and failure files store them. `calm` has no faults, and `hands` has those that people cause. With
 * `swarm`, each run first draws which classes of faults it has.
 */
export const SCENARIOS: readonly CompositeScenario[] = [
  BASE_SCENARIO,
  { ...BASE_SCENARIO, name: 'calm', about: 'no fault at all', faults: NO_FAULTS, swarm: false },
  {
    ...BASE_SCENARIO,
    name: 'messages',
    about: 'messages late, lost, repeated, reordered; parties cut off',
    faults: { ...NO_FAULTS, delay: 30, loss: 8, duplication: 12, partition: 3 },
    swarm: false,
  },
  {
    ...BASE_SCENARIO,
    name: 'crashes',
    about: 'coordinator and sinks crash and restart, timers race with the decision',
    faults: { ...NO_FAULTS, delay: 16, logDelay: 12, duplication: 4, coordinatorCrash: 8, childCrash: 6 },
    swarm: false,
  },
  {
    ...BASE_SCENARIO,
    name: 'log',
    about: 'log outages per party, lost replies, refusals without a value',
    faults: { ...NO_FAULTS, logDelay: 16, logOutage: 14, replyLoss: 12 },
    swarm: false,
  },
  {
    ...BASE_SCENARIO,
    name: 'split-log',
    about: 'request, effect and reply of a log access are separate steps',
    logAccess: 'split',
    faults: { ...NO_FAULTS, delay: 4, logDelay: 28, logOutage: 4, replyLoss: 6, coordinatorCrash: 14, childCrash: 4 },
    swarm: false,
    delays: [10, 50, 200, 450, 800, 1_100],
    outages: [20, 60, 150, 1_500],
  },
  {
    ...BASE_SCENARIO,
    name: 'race',
    about: 'the decision and the reservation timers collide at the log',
    faults: { ...NO_FAULTS, delay: 8, logDelay: 20, replyLoss: 14, coordinatorCrash: 3 },
    swarm: false,
    deadline: 3_000,
    delays: [10, 300, 900, 980, 1_000, 1_020, 1_100],
  },
  {
    ...BASE_SCENARIO,
    name: 'coordinator-gone',
    about: 'a crashed coordinator never comes back; the children close the composite by their timers',
    faults: { ...USUAL_WEIGHTS, coordinatorCrash: 12 },
    coordinatorReturns: false,
  },
  { ...BASE_SCENARIO, name: 'shared-sinks', about: 'two composites at the same sinks', composites: 2 },
  {
    ...BASE_SCENARIO,
    name: 'same-id',
    about: 'two lists of children under one composite id, at the same sinks',
    composites: 2,
    sameId: true,
    faults: { ...NO_FAULTS, delay: 16, logDelay: 8, loss: 3, childCrash: 3, coordinatorCrash: 3, refusal: 4 },
  },
  {
    ...BASE_SCENARIO,
    name: 'two-coordinators',
    about: 'two incarnations believe that the composite is theirs',
    coordinators: 2,
    faults: { ...NO_FAULTS, delay: 20, logDelay: 20, loss: 6, replyLoss: 6, coordinatorCrash: 4, refusal: 4 },
    swarm: false,
  },
  {
    ...BASE_SCENARIO,
    name: 'hands',
    about: 'operators, revocations, impatient children, wrong handles and effects',
    faults: {
      ...NO_FAULTS,
      delay: 14,
      logDelay: 10,
      loss: 3,
      refusal: 2,
      attack: 6,
      revocation: 20,
      operator: 20,
      impatience: 16,
      coordinatorCrash: 2,
    },
    swarm: true,
  },
  {
    ...BASE_SCENARIO,
    name: 'log-nodes',
    about: 'the log has a second node, restarts, and collects old decisions',
    faults: { ...NO_FAULTS, delay: 10, logDelay: 16, replyLoss: 4, replica: 20, logRestart: 24, collect: 24 },
    swarm: true,
  },
  {
    ...BASE_SCENARIO,
    name: 'promises-broken',
    about: 'a child that promised is stopped by law and cannot post; its composite is compensated',
    faults: { ...NO_FAULTS, delay: 20, logDelay: 10, loss: 4, coordinatorCrash: 1, refusal: 6, stop: 48 },
    swarm: false,
    delays: [2, 3, 4, 6, 10, 60, 300, 900],
  },
  {
    ...BASE_SCENARIO,
    name: 'optional',
    about: 'the last child is optional, under ALL_THEN_OPTIONAL',
    optional: true,
    faults: { ...NO_FAULTS, delay: 12, logDelay: 8, loss: 4, coordinatorCrash: 2, childCrash: 2, refusal: 8 },
    swarm: false,
  },
  {
    ...BASE_SCENARIO,
    name: 'rogue',
    about: 'a patient coordinator which, in a draft that allows it, follows no rule',
    faults: { ...NO_FAULTS, delay: 16, logDelay: 10, loss: 16, rogue: 40, refusal: 3 },
    deadline: 4_000,
    delays: [10, 100, 300, 600, 900, 1_100],
  },
  {
    ...BASE_SCENARIO,
    name: 'clocks',
    about: 'clocks run fast or slow, posts and timers with them',
    faults: { ...NO_FAULTS, delay: 16, logDelay: 12, childCrash: 4, coordinatorCrash: 3, logOutage: 4, clock: 24 },
  },
  {
    ...BASE_SCENARIO,
    name: 'cut-off',
    about: 'one party loses the log for good',
    faults: { ...NO_FAULTS, delay: 12, logDelay: 8, logGone: 3, coordinatorCrash: 2 },
  },
];

/** A campaign has these scenarios by default. The fault-free one is left out, since all its runs are the same. */
export const MAIN_SCENARIOS: readonly CompositeScenario[] = SCENARIOS.filter((each) => each.name !== 'calm');

export function scenario(name: string): CompositeScenario | undefined {
  return SCENARIOS.find((candidate) => candidate.name === name);
}
