/** The vendor's part of a sink under test. The protocol is the kit's, which the suite for sinks tests. */

import { type Parsed, parsed, refused } from '../../model/input.ts';
import { demandForStore } from '../harness/hooks-options.ts';
import type { Target } from '../harness/process/targets/target.ts';
import { defineRole } from '../harness/role.ts';
import { withSharedState } from '../harness/runner/named-target.ts';
import { ANY_TARGET } from '../harness/runner/role-options.ts';
import type { Check } from '../harness/trial.ts';
import type { CreateHooks } from '../kit/hooks/instance.ts';
import { canReserve, isFile, sourceOf, urlOf } from '../kit/hooks/open.ts';
import { REQUIREMENTS } from '../sink/requirements.ts';
import { HOOKS_CASES, unmet } from './cases/cases.ts';
import { explainViolation } from './causes/control-run.ts';
import { learnHost } from './causes/host-control.ts';
import { ruleOutRelay } from './causes/relay-control.ts';
import { boundText } from './file/binding-text.ts';
import { HOOKS_FILE, type Source } from './file/file.ts';
import { learntIn, notTested } from './not-tested.ts';
import type { Records } from './record/history.ts';
import { HOOK_RULES } from './record/judge.ts';
import { learntSchema } from './record/learnt.ts';
import { KIT_GENERATOR } from './schedules/kit-run.ts';
import { withOptions } from './setup/options.ts';
import type { HooksTarget } from './setup/target.ts';
import { HooksTrial } from './trial/trial.ts';

const FORMS = 'write hooks:COMMAND, hooks:stdio:COMMAND, hooks:http://…, hooks:module:FILE or hooks:FILE.json';

const COMMON = {
  reachesUrls: true,
  needsFolder: true,
  start: () => Promise.reject(new Error('hooks speak no JSON-RPC')),
};

function targetOf(name: string, source: Source): Parsed<HooksTarget> {
  const { where, file, isPostOnly } = source;
  if (!name.startsWith('hooks:') || /^(stdio:|module:)?\s*$/.test(where))
    return refused('', 'it names no hooks', FORMS);
  if (isPostOnly && canReserve(source))
    return refused('', 'the routes of the file can reserve', 'leave out post-only:');
  const url = urlOf(source);
  if (url !== undefined && !URL.canParse(url)) return refused('', 'it is no URL', FORMS);
  const { spec, own, provided } = file ?? {};
  const without = [...(spec?.without ?? []), ...(provided?.without ?? [])];
  const invariants = (spec?.always ?? []).map((each) => `always ${each.name}`);
  const audits = [...Object.values(spec?.written?.always ?? {}), spec?.ledger?.open, spec?.ledger?.balance].map(
    (each) => each?.run,
  );
  const stores = spec?.installed ?? [];
  const parts = {
    provider: provided ?? file?.upstream ?? file?.service,
    list: own,
    ledger: spec?.ledger,
    database: stores[0],
    'a service that the test starts': file?.service,
    replicas: spec?.ownServices.find(({ replicas }) => replicas > 1),
  };
  const means = Object.entries(parts).flatMap(([part, value]) => (value === undefined ? [] : part));
  const commands = [
    spec?.run?.replace(/^stdio:/, ''),
    spec?.server?.run,
    url,
    spec?.setup,
    ...stores.map(({ setup }) => setup),
    file?.service?.run,
    file?.upstream,
    ...audits,
  ];
  return parsed({
    ...COMMON,
    name,
    source,
    written: spec?.written,
    commands: file?.urlIn === undefined ? commands.filter((each) => each !== undefined) : [],
    ...(file && {
      effort: { without, with: [...means, ...stores.map(({ name }) => demandForStore(name)), ...invariants] },
    }),
    cannotCrash: url === undefined ? null : 'the hooks run already, so they cannot be killed: give their command',
    runsInHarness: where.startsWith('module:'),
    isElsewhere: url !== undefined,
    severalAtOnce: url === undefined && typeof spec?.server?.port !== 'number',
  });
}

function givenTarget(name: string, value: object): Parsed<Target> {
  if (typeof value !== 'function')
    return refused(
      '',
      'an object cannot be started again after a kill',
      'give the function createHooks, which returns the hooks',
    );
  const target: HooksTarget = {
    ...COMMON,
    name,
    source: { where: 'createHooks', isPostOnly: false },
    create: value as CreateHooks,
    cannotCrash: null,
    runsInHarness: true,
    severalAtOnce: true,
  };
  return parsed(withSharedState(target, 'hooks:module:FILE'));
}

const SEEN: Readonly<Record<Records, string>> = {
  'test provider': 'Their holds and effects are checked at the test provider.',
  mock: 'Their holds and effects are checked at the mock of their provider.',
  list: 'Their holds and effects are read through "list".',
  answers: 'Only their return values can be checked.',
};

const isWrongBalance = ({ reason }: Check): boolean => reason?.code === 'hooks/wrong-balance';

const [PLAIN] = HOOKS_CASES;

export const HOOKS = defineRole({
  name: 'hooks',
  suite: '0.8',
  cases: HOOKS_CASES,
  requirements: REQUIREMENTS,
  rules: HOOK_RULES,
  published: { methods: {} },
  options: { powerLoss: ANY_TARGET },
  factory: 'createHooks',
  builtin: () => refused('', 'there are no built-in hooks', '`finality init hooks python` writes some'),
  generator: KIT_GENERATOR,
  own: (name) => targetOf(name, sourceOf(name)),
  given: givenTarget,
  withExtras: (target, extras) => withOptions(target as HooksTarget, extras),
  onlyFor({ needs }, { database, ledger, provider }) {
    if (needs.includes('reverse')) return { targets: 'hooks with reverse', isOneTest: true };
    if (needs.includes('database') && database === undefined)
      return { targets: 'hooks with a `database`', isOneTest: true };
    if (needs.includes('ledger') && ledger === undefined) return { targets: 'hooks with a `ledger`', isOneTest: true };
    return needs.some((need) => need === 'requests' || need === 'provider records' || need === 'acts')
      ? { targets: 'hooks whose provider or books the test sees', isOneTest: provider === undefined }
      : undefined;
  },
  file: {
    of(name) {
      const source = sourceOf(name);
      const read = (...given: Parameters<typeof HOOKS_FILE.read>): Parsed<HooksTarget> => {
        const file = HOOKS_FILE.read(...given);
        return file.ok ? targetOf(name, { ...source, file: file.value }) : file;
      };
      return isFile(source) ? { path: source.where, kind: { ...HOOKS_FILE, read } } : undefined;
    },
  },
  starters: {
    go: { file: 'hooks/hooks.go', build: 'go build -o hooks FILE', run: 'hooks:./hooks' },
    java: {
      file: 'hooks/Hooks.java',
      build: 'javac -d classes FILE',
      run: 'hooks:"java -XX:TieredStopAtLevel=1 -cp classes Hooks"',
    },
    python: { file: 'hooks/hooks.py', run: 'hooks:"python3 FILE"' },
    typescript: { file: 'hooks/hooks.ts', run: 'hooks:"npx tsx FILE"' },
  },
  learnt: learntSchema,
  open: (options, learnt, each) => new HooksTrial(options, learnt, each),
  notApplicable: ({ needs }, trial) => unmet(needs, trial),
  async play(each, trial) {
    await trial.unlessHopeless(each.run(trial).then(() => trial.money.compareAll())).finally(async () => {
      await explainViolation(trial);
      await ruleOutRelay(trial);
      /** A baseline may accept what `always` finds, and then needs the verdicts of the other cases. */
      const isOnlyInvariant = trial.driver.accounts === undefined && trial.failures.every(isWrongBalance);
      if (each === PLAIN && trial.failures.length > 0 && !isOnlyInvariant) trial.hopeless = `repair ${each.id} first`;
    });
  },
  async doctor(trial, note) {
    const binding = trial.source.file?.binding;
    if (binding) for (const route of binding.routes) note(`binding of ${route.verb}`, true, boundText(route, binding));
    await trial.start();
    note('start', true, `The hooks started. ${SEEN[trial.driver.records ?? 'answers']}`);
    /** Nobody would play this trial again. */
    await learnHost(trial);
    await PLAIN?.run(trial).catch((error: unknown) => (trial.failures.length > 0 ? undefined : Promise.reject(error)));
    await ruleOutRelay(trial);
    const fix = `\`finality test sink\` with --case ${PLAIN?.id} shows its calls, the cause and a fix`;
    /** Such an answer is no lie, and no success either. If a clear one never follows, that is a failed check of its own. */
    const checks = trial.checks.filter(({ ok, saw }) => !(ok && / answers (unknown|not now)$/.test(saw)));
    for (const { clause, ok, saw } of checks) note(clause, ok, saw, fix);
  },
  learn: learntIn,
  summary: (learnt, { judged }) => ({
    profile: learnt.records === null ? null : learnt.canReserve ? 'strict' : 'mitigation',
    limitations: notTested(learnt, judged),
  }),
});
