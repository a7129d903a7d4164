/**
 * The repository's own rules as data: each with its reason, and each with offenders that it must catch, so that a rule
 * that has stopped looking is noticed too. Sources are whatever is tracked or about to be.
 */
import { describe, expect, test } from 'vitest';
import { isClauseId } from '../model/registry/index.ts';
import { isInTestFolder } from '../scripts/checks/lanes.ts';
import {
  ARROWS,
  ARROWS_OF_ENGINES,
  engineOf,
  FLOORS_OF_HOOKS,
  innermostOf,
  isPure,
  layerOf,
  MACHINE_FOLDERS,
} from './arrows.ts';
import { code, cycleThrough, imports, isLent, type Source, sources, target } from './sources.ts';

/** Implementations under test have clocks of their own, and one file tells their time. */
const WALL_CLOCK = 'conformance/io/clock.ts';
/** It watches whether a user's machine reads the clock or chance, and uses no reading itself. */
const AMBIENT_WATCH = 'model/machine/ambient.ts';
/** It reads only the clock that it is given, in place of the machine's. */
const RARE_CLOCKS = 'conformance/io/rare-clocks.ts';

/** A role under test has a folder, with its definition in `role.ts`. Other code reaches it through the list of roles. */
const ROLE_FOLDERS = [
  'conformance/hooks',
  'conformance/sink',
  'extras/a2a/agent',
  'extras/a2a/delegator',
  'extras/effects',
  'extras/own-models/party/conformance',
  'extras/production/conformance/coordinator',
  'extras/production/conformance/log',
  'extras/production/conformance/system',
  'extras/sagas/conformance',
];
/** The core's list, and the adapters of an extra. */
const LISTS_ROLES = /^(runs\/roles\.ts$|extras\/[^/]+\/(part\.ts$|library\/|commands\/))/;

/** What `reports/` may import: what results look like, but not what makes a verdict. */
const DESCRIBES_RESULTS = /^properties\/results\/(?!verdict\.).+\.ts$/;
/** What it may name as types only: properties, and the words of the model. */
const SEEN_BY_REPORTS = /^(properties\/(results\/.+|property|lint\/finding)|model\/.+)\.ts$/;

/** The exceptions in pure folders. */
const NODE_MODULES: readonly { readonly where: RegExp; readonly what: RegExp }[] = [
  { where: /^runs\/workers\/worker[^/]*\.(ts|mjs)$/, what: /./ },
  {
    where: /^(model\/(composite\/digest|json\/signature)|reports\/run\/seal|properties\/vectors\/composite)\.ts$/,
    what: /^node:crypto$/,
  },
  { where: /^model\/files\/(encoding|yaml)\.ts$/, what: /^node:(zlib|module)$/ },
];

/** Files outside the model that may name a type of XState: where a table's events are looked up. */
const XSTATE_TYPES: readonly string[] = ['scripts/machine-pictures.ts', 'sims/composite/compiled-draft.ts'];

const WITH_FAST_CHECK =
  /^((bench|scripts\/(checks|stryker)|runs\/fast-check|conformance\/hooks\/histories)\/|package\/fast-check\.ts$|extras\/[^/]+\/library\/schedules\.ts$)/;

const BANNED = [
  /\bMath\.random\b/,
  /\bDate\.now\b/,
  /\bnew Date\b/,
  /\bperformance\.now\b/,
  /\bIntl\b/,
  /\.toLocale\w*\(/,
  /\.localeCompare\(/,
  /\bMath\.(pow|exp|expm1|log|log2|log10|log1p|sin|cos|tan)\b/,
];

const bannedCallsIn = (source: string): readonly string[] => BANNED.flatMap((call) => source.match(call)?.[0] ?? []);

const CLAUSE_LIKE = /\b(?:CEF|GATE|SAGA)-(?:[A-Z]+-)?[A-Z]?\d{1,2}\b/g;

/** A search of fast-check, unless it follows `await`, `return` or an arrow whose caller takes the promise. */
const LOOSE_SEARCH =
  /(?:(?<!(?:\b(?:await|return)|=>|\bfunction)\s+)|(?<=(?:\bforEach\(\s*(?:async )?|\bexpect\(\s*)\([^()]*\) =>\s+))\b(?:fc\s*\.(?:assert|check)|detailsOf)(?=[(<])/g;

interface Rule {
  readonly name: string;
  readonly because: string;
  /** What is wrong in one source; `all` for rules over several files. */
  readonly offences: (source: Source, all: readonly Source[]) => readonly string[];
  /** Made-up files, each of which the rule must catch. */
  readonly offenders: readonly Source[];
  /** Made-up files that look alike and are fine. */
  readonly fine?: readonly Source[];
}

const file = (path: string, text: string): Source => ({ path, text });

const HOOKS = 'conformance/hooks';

/** The number of the floor of a file of the suite for hooks. It is -1 in a subfolder that has no floor. */
function floorOf(path: string): number {
  const folder = path.slice(0, path.indexOf('/', HOOKS.length + 1) + 1).replace(/\/$/, '');
  return folder === '' ? FLOORS_OF_HOOKS.length : FLOORS_OF_HOOKS.indexOf(folder);
}

const importsWithinHooks = (source: Source): readonly string[] =>
  source.path.startsWith(`${HOOKS}/`)
    ? imports(source)
        .flatMap((each) => target(source, each) ?? [])
        .filter((to) => to.startsWith(`${HOOKS}/`))
    : [];

const BODY_OF_TYPE = /^(?:export )?(?:interface|class) [^{]*\{$[\s\S]*?^\}/gm;
const WRITABLE_FIELD = /^ {2}(\w+)\??(?::| =)|^ {2}readonly (\w+)\??: \w+\[\]/gm;

/** Finds the public fields that can be assigned, and the lists that can be pushed to. */
const writableFieldsIn = (source: string): readonly string[] =>
  (source.match(BODY_OF_TYPE) ?? []).flatMap((body) =>
    [...body.matchAll(WRITABLE_FIELD)].map(([, field, list]) => `has the writable field ${field ?? list}`),
  );

const RULES: readonly Rule[] = [
  {
    name: 'every source lies in a known layer',
    because: 'a folder without a line in `arrows.ts` has no place on a floor',
    offences: ({ path }) => (Object.hasOwn(ARROWS, layerOf(path)) ? [] : ['is in no layer']),
    offenders: [
      file('tools/a.ts', ''),
      file('a.ts', ''),
      file('extras/new/a.ts', ''),
      file('conformance/new/a.ts', ''),
    ],
    fine: [file('index.ts', ''), file('extras/sagas/a.ts', '')],
  },
  {
    name: 'imports go downwards only',
    because: 'the core works without the extras, and each extra without the others',
    offences: (source) =>
      imports(source).flatMap((each) => {
        const to = target(source, each);
        const here = layerOf(source.path);
        if (to === undefined || layerOf(to) === here) return [];
        if (here === 'reports') {
          const isSeen = DESCRIBES_RESULTS.test(to) || (each.typeOnly && SEEN_BY_REPORTS.test(to));
          return isSeen ? [] : [`imports ${to}`];
        }
        return (ARROWS[here] ?? []).includes(layerOf(to)) ? [] : [`imports ${to}`];
      }),
    offenders: [
      file('model/a.ts', `import { T1 } from '../properties/composite/t1.ts';`),
      file('model/a.ts', `import type { T1 } from '../properties/composite/t1.ts';`),
      file('properties/a.ts', `import { run } from '../sims/run/run.ts';`),
      file('properties/lint/a.ts', `export { run } from '../../sims/run.ts';`),
      file('sims/a.ts', `import {\n  text,\n} from '../reports/text.ts';`),
      file('sims/a.ts', `const text = await import('../reports/text.ts');`),
      file('reports/a.ts', `import { registrySteps } from '../properties/registry-steps.ts';`),
      file('reports/a.ts', `import { propertyVerdict } from '../properties/results/verdict.ts';`),
      file('reports/a.ts', `import type { Run } from '../sims/run/run.ts';`),
      file('sims/a.ts', `import { now } from '../conformance/io/clock.ts';`),
      file('sims/a.ts', `import { SAGA } from '../extras/sagas/system/system.ts';`),
      file('conformance/io/a.ts', `import type { Trial } from '../harness/trial.ts';`),
      file('conformance/kit/a.ts', `import type { Spec } from '../harness/effects-file/spec.ts';`),
      file('conformance/harness/a.ts', `import { SINK } from '../sink/role.ts';`),
      file('conformance/hooks/a.ts', `import type { Driver } from '../../extras/effects/drivers/driver.ts';`),
      file('extras/effects/a.ts', `import { SINK } from '../../conformance/sink/role.ts';`),
      file('extras/effects/a.ts', `import { SAGA } from '../sagas/system/system.ts';`),
      file('extras/sagas/a.ts', `import { check } from '../incidents/trace-checker/check.ts';`),
      file('extras/incidents/a.ts', `import { promela } from '../spin/promela.ts';`),
      file('extras/production/log/a.ts', `import type { Trial } from '../../../conformance/harness/trial.ts';`),
      file('extras/production/log/a.ts', `import { TcpProxy } from '../conformance/tcp-proxy.ts';`),
      file('extras/production/log/a.ts', `import { LOG } from '../conformance/log/role.ts';`),
      file('extras/a2a/a.ts', `import { VERSION } from '../../runs/version.ts';`),
      file('runs/library/a.ts', `import type { SagaPlan } from '../../extras/sagas/model/plan.ts';`),
      file('runs/a.ts', `import '../package/parts.ts';`),
      file('bin/commands/a.ts', `import { sagaCommand } from '../../extras/incidents/commands/saga.ts';`),
      file('test/a.ts', `import { SAGA } from '../extras/sagas/system/system.ts';`),
      file('extras/sagas/model/a.ts', `import { SAGA_KIND } from '../library/kind.ts';`),
      file('bin/a.ts', `import { ACT } from '../test/sims/fixture.ts';`),
      file('index.ts', `export * from './test/sims/fixture.ts';`),
      file('scripts/a.ts', `import { ACT } from '../test/sims/fixture.ts';`),
      file('test/a.ts', `import '../scripts/generate/pages.ts';`),
      file('test/a.ts', `import '../bench/simulator.ts';`),
    ],
    fine: [
      file('reports/a.ts', `import { mainResultSchema } from '../properties/results/result.ts';`),
      file('reports/a.ts', `import type { MainResult } from '../properties/results/result.ts';`),
      file('reports/a.ts', `import { type MainResult, type Other } from '../properties/results/result.ts';`),
      file('sims/a.ts', `import { T1 } from '../properties/composite/t1.ts';`),
      file('extras/incidents/a.ts', `import { SAGA } from '../sagas/system/system.ts';`),
    ],
  },
  {
    name: 'an engine or a system knows only what it stands on',
    because: 'a new system or engine must not touch the others',
    offences: (source) => {
      const here = engineOf(source.path);
      if (here === undefined) return [];
      return imports(source).flatMap((each) => {
        const to = target(source, each);
        const there = to === undefined ? undefined : engineOf(to);
        if (there === undefined || there === here) return [];
        return (ARROWS_OF_ENGINES[here] ?? []).includes(there) ? [] : [`imports ${to}`];
      });
    },
    offenders: [
      file('sims/run/a.ts', `import { COMPOSITE } from '../systems/composite/system.ts';`),
      file('sims/model-checker/a.ts', `import type { Act } from '../composite/act.ts';`),
      file('sims/simulator/a.ts', `import type { Act } from '../composite/act.ts';`),
      file('sims/new/a.ts', `import { runTape } from '../run/run.ts';`),
      file('sims/generic/a.ts', `import { PROTOCOL } from '../protocol/system.ts';`),
      file('extras/sagas/simulator/a.ts', `import { SAGA } from '../system/system.ts';`),
    ],
    fine: [file('sims/systems/delegation/a.ts', `import { runTape } from '../../run/run.ts';`)],
  },
  {
    name: 'the subfolders of the suite for hooks import only lower floors',
    because: 'a reader can then begin at the lowest floor, and never needs a higher one',
    offences(source) {
      if (source.path.startsWith(`${HOOKS}/`) && floorOf(source.path) < 0) return ['is on no floor'];
      return importsWithinHooks(source)
        .filter((to) => floorOf(to) > floorOf(source.path))
        .map((to) => `imports ${to}`);
    },
    offenders: [
      file('conformance/hooks/record/a.ts', `import type { HooksTrial } from '../trial/trial.ts';`),
      file('conformance/hooks/stores/sql/a.ts', `import { Fixture } from '../../fixture/fixture.ts';`),
      file('conformance/hooks/cases/a.ts', `import { notTested } from '../not-tested.ts';`),
      file('conformance/hooks/new/a.ts', ''),
    ],
    fine: [
      file('conformance/hooks/cases/a.ts', `import type { HooksTrial } from '../trial/trial.ts';`),
      file('conformance/hooks/a.ts', `import { HOOKS_CASES } from './cases/cases.ts';`),
    ],
  },
  {
    name: 'the history of hooks has no writable field',
    because: 'what is known of a case changes only by a new fact, so a reader finds every rule in the fold',
    offences: ({ path, text }) => (path.startsWith(`${HOOKS}/record/`) ? writableFieldsIn(code(text)) : []),
    offenders: [
      file('conformance/hooks/record/a.ts', 'interface Order {\n  phase: Phase;\n}'),
      file('conformance/hooks/record/a.ts', 'interface Call {\n  readonly sent: Request[];\n}'),
      file('conformance/hooks/record/a.ts', 'class History {\n  kills = 0;\n}'),
    ],
    fine: [
      file('conformance/hooks/record/a.ts', 'interface Call {\n  readonly sent: readonly Request[];\n}'),
      file('conformance/hooks/record/a.ts', 'function f(\n  order: Order,\n) {}'),
      file('conformance/hooks/trial/a.ts', 'interface Order {\n  phase: Phase;\n}'),
    ],
  },
  {
    name: 'only the set-up of hooks reads their effects file',
    because: 'a case must work alike for a setting from an option and from a file',
    offences: (source) =>
      /^conformance\/hooks\/(file|setup)\//.test(source.path)
        ? []
        : importsWithinHooks(source)
            .filter((to) => to.startsWith(`${HOOKS}/file/`))
            .map((to) => `imports ${to}`),
    offenders: [file('conformance/hooks/cases/a.ts', `import type { HooksFile } from '../file/file.ts';`)],
    fine: [file('conformance/hooks/setup/a.ts', `import type { HooksFile } from '../file/file.ts';`)],
  },
  {
    name: 'pure code imports only pure code',
    because: 'a machine or an engine stays pure in whichever folder it lies',
    offences: (source) =>
      isPure(source.path)
        ? imports(source)
            .flatMap((each) => target(source, each) ?? [])
            .filter((to) => !isPure(to))
            .map((to) => `imports ${to}`)
        : [],
    offenders: [
      file('extras/sagas/simulator/a.ts', `import { now } from '../../../conformance/io/clock.ts';`),
      file('extras/own-models/party/a.ts', `import { PARTY } from './conformance/role.ts';`),
      file('runs/authors/a.ts', `import { runFrom } from '../store/run-file.ts';`),
    ],
    fine: [file('extras/sagas/conformance/a.ts', `import { now } from '../../../conformance/io/clock.ts';`)],
  },
  {
    name: 'a role under test is known by its definition only',
    because: 'a new role is a folder of its own and a line in the list of roles',
    offences: (source) =>
      isInTestFolder(source.path) || /^(bench\/|scripts\/generate\/|package\/|index\.ts$)/.test(source.path)
        ? []
        : imports(source).flatMap((each) => {
            const to = target(source, each);
            const role = innermostOf(ROLE_FOLDERS, to ?? '');
            if (to === undefined || role === undefined || innermostOf(ROLE_FOLDERS, source.path) === role) return [];
            const isListed = LISTS_ROLES.test(source.path) && to.endsWith('/role.ts');
            return isListed || isLent(to, source) ? [] : [`imports ${to}`];
          }),
    offenders: [
      file('conformance/harness/runner/suite.ts', `import { CASES } from '../../sink/cases/index.ts';`),
      file('conformance/harness/process/peer.ts', `import type { Rule } from '../../sink/contract/rules.ts';`),
      file('runs/roles.ts', `import { CASES } from '../conformance/sink/cases/index.ts';`),
      file('extras/a2a/agent/role.ts', `import { Trial } from '../delegator/trial.ts';`),
      file('runs/a.ts', `import { search } from '../extras/effects/search/search.ts';`),
      file('bin/commands/list.ts', `import { CASES } from '../../conformance/sink/cases/index.ts';`),
      file('bin/commands/test.ts', `import { SINK } from '../../conformance/sink/role.ts';`),
      file('scripts/a.ts', `const cases = await import('../conformance/sink/cases/index.ts');`),
    ],
    fine: [
      file('runs/roles.ts', `import { SINK } from '../conformance/sink/role.ts';`),
      file('conformance/sink/trial.ts', `import { Service } from '../harness/simulated/service.ts';`),
      file('bin/commands/list.ts', `import { allRoles } from '../../runs/roles.ts';`),
    ],
  },
  {
    name: 'the sidecar has no proxy',
    because: 'the proxy injects faults, and its port lets any local user into a store',
    offences: (source) =>
      source.path.startsWith('extras/production/library/sidecar/')
        ? imports(source).flatMap((each) =>
            target(source, each) === 'extras/production/conformance/tcp-proxy.ts' ? ['imports the proxy'] : [],
          )
        : [],
    offenders: [
      file('extras/production/library/sidecar/a.ts', `import { TcpProxy } from '../../conformance/tcp-proxy.ts';`),
    ],
  },
  {
    name: 'no two files import each other, however far around',
    because: 'a cycle has no first file to read',
    offences: (source, all) => {
      const cycle = cycleThrough(source, all);
      return cycle === undefined ? [] : [cycle.join(' > ')];
    },
    offenders: [file('model/self.ts', `import { a } from './self.ts';`)],
  },
  {
    name: 'xstate stays in the model',
    because: 'engines run tables; XState is called only while a table is filled',
    offences: (source) =>
      imports(source)
        .filter(({ from }) => from === 'xstate' || from.startsWith('xstate/') || from.startsWith('@xstate/'))
        .filter(() => !isInTestFolder(source.path) && innermostOf(MACHINE_FOLDERS, source.path) === undefined)
        .filter(({ typeOnly }) => !(typeOnly && XSTATE_TYPES.includes(source.path)))
        .map(({ from }) => `imports ${from}`),
    offenders: [
      file('sims/a.ts', `import type { EventObject } from 'xstate';`),
      file('sims/composite/compiled-draft.ts', `import { transition } from 'xstate';`),
      file('properties/a.ts', `import { setup } from 'xstate';`),
      file('sims/generic/a.ts', `import { transition } from 'xstate';`),
      file('extras/sagas/simulator/a.ts', `import { transition } from 'xstate';`),
    ],
    fine: [file('sims/composite/compiled-draft.ts', `import type { EventObject } from 'xstate';`)],
  },
  {
    name: 'zod is imported as a namespace',
    because: 'with `{ z }` the bundled command has its messages in fifty languages, and starts more slowly',
    offences: ({ path, text }) =>
      isInTestFolder(path) ? [] : (/import (type )?\{[^}]*\} from 'zod';/.exec(text)?.slice(0, 1) ?? []),
    offenders: [file('sims/a.ts', `import { z } from 'zod';`), file('model/a.ts', `import type { z } from 'zod';`)],
    fine: [file('sims/a.ts', `import * as z from 'zod';`), file('sims/a.ts', `import type * as z from 'zod';`)],
  },
  {
    name: 'fast-check stays in the tests, in its subpath and in the histories',
    because:
      'it is an optional peer, so the main entry may not load it, and the build bundles it only for the main job and the histories',
    offences: (source) =>
      imports(source)
        .filter((each) => /^(@?fast-check|runs\/fast-check\/|vitest)/.test(target(source, each) ?? each.from))
        .filter(() => !isInTestFolder(source.path) && !WITH_FAST_CHECK.test(source.path))
        .filter(() => source.path !== 'bin/commands/main.ts')
        .map(({ from }) => `imports ${from}`),
    offenders: [
      file('index.ts', `export * from './runs/fast-check/index.ts';`),
      file('sims/a.ts', `import { assert } from 'fast-check';`),
      file('bin/a.ts', `import * as fc from 'fast-check';`),
    ],
  },
  {
    name: 'a search of fast-check is awaited or returned',
    because: 'a test that drops the promise ends before its property has run, and asserts nothing',
    offences: ({ text }) => (code(text).match(LOOSE_SEARCH) ?? []).map((call) => `drops the promise of ${call}`),
    offenders: [
      file('test/a.ts', 'fc.assert(law);'),
      file('test/a.ts', 'it(name, () => {\n  fc\n    .assert(law);\n});'),
      file('test/a.ts', 'const { failed } = fc.check(law);'),
      file('bench/a.ts', 'void detailsOf(law);'),
      file('test/a.ts', 'laws.forEach((law) => fc.assert(law));'),
      file('test/a.ts', 'expect(() => fc.assert(law)).not.toThrow();'),
    ],
    fine: [
      file('test/a.ts', 'await fc.assert(law);'),
      file('test/a.ts', 'return fc.assert(law);'),
      file('test/a.ts', 'it(name, () =>\n  fc.assert(law));'),
      file('test/a.ts', 'const { failed } = await detailsOf(law); // not fc.assert(law)'),
      file('test/a.ts', 'await expect(async () => fc.assert(law)).rejects.toThrow();'),
    ],
  },
  {
    name: 'node modules only at the edge',
    because: 'the rest runs the same everywhere and reads no clock, file or network',
    offences: (source) =>
      imports(source)
        .filter(({ from }) => from.startsWith('node:') && isPure(source.path))
        .filter(({ from }) => !NODE_MODULES.some(({ where, what }) => where.test(source.path) && what.test(from)))
        .map(({ from }) => `imports ${from}`),
    offenders: [
      file('model/composite/digest.ts', `import { readFileSync } from 'node:fs';`),
      file('model/composite/child.ts', `import { createHash } from 'node:crypto';`),
      file('sims/simulator/simulator.ts', `import { performance } from 'node:perf_hooks';`),
      file('reports/a.ts', `import 'node:fs';`),
      file('extras/sagas/model/a.ts', `import 'node:fs';`),
      file('sims/generic/a.ts', `import 'node:fs';`),
      file('extras/incidents/a.ts', `import 'node:fs';`),
      file('runs/authors/a.ts', `import 'node:fs';`),
    ],
    fine: [
      file('model/composite/digest.ts', `import { createHash } from 'node:crypto';`),
      file('runs/workers/worker-pool.ts', `import { Worker } from 'node:worker_threads';`),
    ],
  },
  {
    name: 'no clock, no entropy, no locale, no inexact arithmetic',
    because: 'the same draft, scenario and tape give the same bytes on every machine and Node version',
    offences: ({ path, text }) =>
      isInTestFolder(path) ||
      (/^(runs|bin|scripts|bench|extras\/[^/]+\/(library|commands))\//.test(path) && !isPure(path)) ||
      [WALL_CLOCK, AMBIENT_WATCH, RARE_CLOCKS].includes(path)
        ? []
        : bannedCallsIn(code(text)),
    offenders: [
      file('sims/a.ts', 'const x = Math.random();'),
      file('sims/a.ts', 'const x = Date.now();'),
      file('extras/sagas/simulator/a.ts', 'const x = Date.now();'),
      file('runs/authors/a.ts', 'const x = Date.now();'),
      file('model/a.ts', 'const x = new Date();'),
      file('sims/a.ts', 'const x = performance.now();'),
      file('reports/a.ts', 'const x = new Intl.NumberFormat();'),
      file('reports/a.ts', 'const x = (5).toLocaleString();'),
      file('model/a.ts', `const x = 'a'.localeCompare('b');`),
      file('sims/a.ts', 'const x = Math.pow(2, 3) + Math.log(2) + Math.sin(1) + Math.exp(1);'),
    ],
    fine: [
      file('sims/a.ts', '// no Math.random() here'),
      file('sims/a.ts', `const hint = 'never Date.now()';`),
      file('model/a.ts', 'const updated = renewDate; Math.floor(1.5);'),
    ],
  },
  {
    name: 'the suites and the record of a run narrow unknown data by a schema or a type guard',
    because: '`Object(x)` has the type `any`, which the linter does not see',
    offences: ({ path, text }) =>
      /^(conformance\/(harness|sink|kit|io)|runs\/store)\//.test(path)
        ? (code(text).match(/(?<![\w$.])Object\(/g) ?? [])
        : [],
    offenders: [
      file('conformance/kit/a.ts', 'const id = Object(handle).id;'),
      file('runs/store/a.ts', 'const { code } = new Object(error);'),
    ],
    fine: [
      file('conformance/io/a.ts', 'const names = isObject(value) ? Object.keys(value) : [];'),
      file('conformance/sink/a.ts', 'const schema = z.strictObject({}); // not Object(x)'),
    ],
  },
  {
    name: 'every clause that a source names exists',
    because: 'a comment that cites a clause is only as good as the clause',
    offences: ({ path, text }) =>
      isInTestFolder(path) ? [] : [...(text.match(CLAUSE_LIKE) ?? [])].filter((id) => !isClauseId(id)),
    offenders: [
      file('model/a.ts', '/** CEF-TIM-99: no such rule. */'),
      file('model/a.ts', '// CEF-ABC-01'),
      file('sims/a.ts', `const id = 'GATE-99';`),
    ],
    fine: [file('model/a.ts', '/** CEF-TIM-09, CEF-THM-T1, GATE-15, SAGA-52, EF-048. */')],
  },
];

const all = sources();

describe.each(RULES)('$name', ({ offences, offenders, fine, because }) => {
  test('everywhere in the repository', () => {
    const found = all.flatMap((source) => offences(source, all).map((offence) => `${source.path}: ${offence}`));
    expect(found, because).toEqual([]);
  });

  test('and the rule would notice', () => {
    for (const offender of offenders) expect(offences(offender, [offender]), offender.text).not.toEqual([]);
    for (const each of fine ?? []) expect(offences(each, [each]), each.text).toEqual([]);
  });
});

describe('what the rules look at', () => {
  test('is the whole repository', () => {
    expect(all.length).toBeGreaterThan(100);
    const named = [
      ...Object.keys(ARROWS).filter((layer) => !/^extras\/[^/]+\/(library|commands|model-part\.ts)$/.test(layer)),
      ...Object.keys(ARROWS_OF_ENGINES),
      ...MACHINE_FOLDERS,
      ...ROLE_FOLDERS,
      ...FLOORS_OF_HOOKS,
    ];
    const hasSource = (folder: string) => all.some(({ path }) => innermostOf([folder], path) !== undefined);
    const mustExist = (folder: string) => hasSource('extras') || !/^(extras|package)\b/.test(folder);
    expect(named.filter((folder) => mustExist(folder) && !hasSource(folder))).toEqual([]);
  });

  test('finds each import of a file, over lines, with and without names', () => {
    const text = `import 'node:fs';\nimport a, { b } from './a.ts';\nexport * from './b.ts';\nimport {\n  type C,\n  d,\n} from './c.ts';\nimport type { E } from './e.ts';`;
    expect(imports(file('x.ts', text))).toEqual([
      { from: 'node:fs', typeOnly: false },
      { from: './a.ts', typeOnly: false },
      { from: './b.ts', typeOnly: false },
      { from: './c.ts', typeOnly: false },
      { from: './e.ts', typeOnly: true },
    ]);
  });

  test('a cycle over three files is found from each of them', () => {
    const three = ['a', 'b', 'c'].map((name, index) =>
      file(`model/${name}.ts`, `import { x } from './${'bca'[index]}.ts';`),
    );
    for (const each of three) expect(cycleThrough(each, three)).toHaveLength(4);
  });
});
