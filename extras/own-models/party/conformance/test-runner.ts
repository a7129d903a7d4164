/**
 * Connects a role of the user's system to the harness's common runner. `roleOf` describes it as a `Role` without fixed cases, and `PartyTestRunner`
 * makes a case of each test and runs it. `run.ts` and `shortest.ts` choose the tests.
 *
 * `runTrial` calls the role's `open` and then its `run`, so a case's `opened` gets the trial before its first event. The run's `facts` are what the
 * trials have found out about the program, such as its name.
 */

import { COMMON_RULES } from '../../../../conformance/harness/contract/rules.ts';
import { explainPowerFailure } from '../../../../conformance/harness/power/blame.ts';
import type { PowerSupply } from '../../../../conformance/harness/power/supply.ts';
import { type CaseRow, defineRole, type Role } from '../../../../conformance/harness/role.ts';
import { runTrial } from '../../../../conformance/harness/runner/one-trial.ts';
import { ANY_TARGET } from '../../../../conformance/harness/runner/role-options.ts';
import { RunState } from '../../../../conformance/harness/runner/run-state.ts';
import type { TrialSettings } from '../../../../conformance/harness/trial.ts';
import { refused } from '../../../../model/input.ts';
import type { CaseResult } from '../../../../properties/results/result.ts';
import type { ComparedStep } from '../comparison.ts';
import { PARTY_RULES } from '../difference.ts';
import type { PartyTest } from '../stimulus.ts';
import type { TestedRole } from '../tested-role.ts';
import { PARTY_CONTRACT } from './contract.ts';
import { runPartyDoctor } from './doctor.ts';
import { adaptedParty } from './objects.ts';
import { PartyTrial } from './trial.ts';

/** Raise this version whenever what is tried or checked changes. */
export const SUITE_VERSION = '1';

export const RULES: Readonly<Record<string, string>> = {
  ...PARTY_RULES,
  'CONTRACT-ANSWERS': COMMON_RULES['CONTRACT-ANSWERS'],
};

interface PartyCase extends CaseRow {
  readonly test: PartyTest;
  readonly opened: (trial: PartyTrial) => void;
}

export function roleOf(tested: TestedRole): Role {
  return defineRole<PartyCase, PartyTrial, object, unknown>({
    name: 'party',
    suite: SUITE_VERSION,
    cases: [],
    requirements: { id: tested.name },
    rules: RULES,
    published: { methods: PARTY_CONTRACT.methods },
    factory: 'createParty',
    adaptFactory: adaptedParty,
    targetNamed: (name) =>
      /^(stdio|module):/.test(name)
        ? undefined
        : refused('', `"${name}" is no target for a party`, 'give stdio:"COMMAND" or module:FILE'),
    builtin: (name) => refused('', `there is no built-in party "${name}"`, 'give stdio:"COMMAND" or module:FILE'),
    starters: {},
    options: { powerLoss: ANY_TARGET },
    open(options, _learnt, each) {
      const party = each?.test.party ?? tested.seats[0]?.id ?? '';
      const trial = new PartyTrial(options, party, tested.comparisonFor(party));
      each?.opened(trial);
      return trial;
    },
    notApplicable: () => null,
    run: (each, trial) => trial.runStimuli(each.test.stimuli),
    doctor: (trial, note) => runPartyDoctor(tested, trial, note),
  });
}

export interface PartyTestResult {
  readonly test: PartyTest;
  readonly result: CaseResult;
  /** The steps up to and including the one that has failed. */
  readonly steps: readonly ComparedStep[];
  /** True if the test has failed because a response did not come in time. */
  readonly hasTimedOut: boolean;
  /** The program's own log and all messages, unless the test has passed. */
  readonly transcript: { readonly log: string; readonly messages: string } | undefined;
  /** With `--power-loss`, the simulated power supply, which knows what its cuts have lost. */
  readonly power: PowerSupply | undefined;
}

export const hasFailed = ({ result }: PartyTestResult): boolean => result.verdict.verdict === 'failed';

/** Runs tests against one target, each in its own process and folder, and collects what they show about the target. */
export class PartyTestRunner {
  readonly state: RunState;
  /** The fields that the program has left out in some test, and the reported fields that the model does not have. */
  readonly hiddenFields = new Set<string>();
  readonly unknownFields = new Set<string>();
  private readonly settings: TrialSettings;
  private count = 0;

  constructor(tested: TestedRole, settings: TrialSettings) {
    this.settings = settings;
    this.state = new RunState(roleOf(tested));
  }

  run(test: PartyTest): Promise<PartyTestResult> {
    return this.runWith(test, this.settings);
  }

  /** Repeats a failed test without power cuts. If it passes then, the failure gets a missing sync as its reason. */
  async withMissingSync(failed: PartyTestResult): Promise<PartyTestResult> {
    const { powerLoss, ...unsupervised } = this.settings;
    if (powerLoss === undefined || failed.power === undefined) return failed;
    const result = await explainPowerFailure(failed.result, failed.power, powerLoss, async (control) => {
      const settings = control === 'unsupervised' ? unsupervised : { ...this.settings, control };
      return (await this.runWith(failed.test, settings)).result;
    });
    return { ...failed, result };
  }

  private async runWith(test: PartyTest, settings: TrialSettings): Promise<PartyTestResult> {
    const seen: { trial?: PartyTrial } = {};
    const row: PartyCase = {
      id: `test-${++this.count}`,
      title: '',
      clauses: [],
      hint: '',
      test,
      opened: (trial) => Object.assign(seen, { trial }),
    };
    const { onTranscript: _, ...quietSettings } = settings;
    const { result, power, facts, transcript } = await runTrial(row, this.state.contextWith(quietSettings));
    this.state.addFacts(facts);
    for (const field of seen.trial?.comparison.state.unreported ?? []) this.hiddenFields.add(field);
    for (const field of seen.trial?.comparison.state.unknown ?? []) this.unknownFields.add(field);
    const { steps = [], hasTimedOut = false } = seen.trial ?? {};
    return {
      test,
      result,
      steps,
      hasTimedOut,
      transcript: transcript && { log: transcript.log, messages: transcript.messages },
      power,
    };
  }
}
