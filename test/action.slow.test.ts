/**
 * The steps of `action.yml`, run as GitHub would run them, in a repository with a sink that is wrong: red; green while the baseline accepts
 * it; red once the sink is right and the entry is stale; green without the entry; red where nothing ran.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { COMMAND } from './command.ts';
import { fullTest, IS_FULL } from './level.ts';

/** The last words of `write_abort` in the starter, and a habit that costs money. */
const OBEYS = 'return self.hold(key, child) if value in (None, "EMPTY") else self.obey(key, child, value)';
const TAKES_A_LOST_CAS_FOR_COMMIT = 'self.obey(key, child, "ABORT" if answer["outcome"] == "won" else "COMMIT")';

const JOB = 'one job';

interface Step {
  readonly name: string;
  readonly id?: string;
  readonly 'continue-on-error'?: boolean;
  readonly with?: Readonly<Record<string, string | boolean>>;
  readonly if?: string;
  readonly run?: string;
  readonly env?: Readonly<Record<string, string>>;
}
const root = fileURLToPath(new URL('..', import.meta.url));
const action = parse(readFileSync(join(root, 'action.yml'), 'utf8')) as {
  readonly inputs: Readonly<Record<string, { readonly default?: string }>>;
  readonly runs: { readonly steps: readonly Step[] };
};

let home = '';
beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), 'finality-action-'));
  /** What the action would have built. */
  mkdirSync(join(home, 'action'));
  symlinkSync(dirname(dirname(COMMAND[0])), join(home, 'action', 'dist'));
  symlinkSync(join(root, 'scripts'), join(home, 'action', 'scripts'));
  mkdirSync(join(home, 'repository'));
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

const inRepository = (name: string): string => join(home, 'repository', name);

const PAGE_URL = 'https://github.com/o/r/actions/runs/1/artifacts/2';

interface Workflow {
  readonly index?: string;
  readonly attempt?: string;
  /** By name: the job that has uploaded it. Null where uploads do not work. */
  readonly artifacts?: Map<string, string> | null;
  readonly label?: string;
  readonly actionPath?: string;
}

/** As upload-artifact does: `overwrite` deletes by the input `name`, a file without an archive gives its own name, and no name is taken twice. */
function upload(
  inputs: Readonly<Record<string, string>>,
  artifacts: Map<string, string> | null,
  label: string,
): boolean {
  const { name = 'artifact', path = '', archive, overwrite } = inputs;
  if (overwrite === 'true') artifacts?.delete(name);
  const kept = archive === 'false' ? basename(path) : name;
  if (artifacts === null || artifacts.has(kept)) return false;
  artifacts.set(kept, label);
  return true;
}

/** Runs the steps; after one that failed only those that run always. */
function job(inputs: Readonly<Record<string, string>>, workflow: Workflow = {}) {
  const {
    index = '0',
    attempt = '1',
    artifacts = new Map(),
    label = 'ours',
    actionPath = join(home, 'action'),
  } = workflow;
  const outcomes = new Map<string | undefined, string>();
  const [summary = '', path = '', output = '', variables = ''] = ['summary', 'path', 'output', 'env'].map((name) =>
    join(home, name),
  );
  for (const file of [summary, path, output, variables]) writeFileSync(file, '');
  rmSync(join(home, 'temp'), { recursive: true, force: true });
  mkdirSync(join(home, 'temp'));
  const context: Readonly<Record<string, (name: string) => string>> = {
    github: (name) => (name === 'run_attempt' ? attempt : actionPath),
    inputs: (name) => inputs[name] ?? action.inputs[name]?.default ?? '',
    strategy: () => index,
    steps: (path) => {
      const name = path.split('.').at(-1) ?? '';
      if (name === 'outcome') return outcomes.get(path.split('.')[0]) ?? 'skipped';
      const set = readFileSync(output, 'utf8').split('\n');
      const outputOf = (wanted: string) => set.find((line) => line.startsWith(`${wanted}=`))?.slice(wanted.length + 1);
      return name === 'artifact-url' ? (outcomes.get('page') === 'success' ? PAGE_URL : '') : (outputOf(name) ?? '');
    },
  };
  const evaluated = (expression: string): string => {
    const [, from = '', name = '', sign, text] = /^(\w+)\.([\w.-]+)(?: ([!=])= '(.*)')?$/.exec(expression) ?? [];
    const value = context[from]?.(name);
    if (value === undefined) throw new Error(`this test cannot evaluate ${expression}`);
    return sign === undefined ? value : String((value === text) === (sign === '='));
  };
  const values = (text: string): string =>
    text.replace(/\$\{\{ (.*?) \}\}/g, (_, all: string) =>
      all.startsWith('always() && ')
        ? String(
            all
              .split(' && ')
              .slice(1)
              .every((each) => evaluated(each) === 'true'),
          )
        : evaluated(all),
    );
  let [code, out] = [0, ''];
  for (const { id, if: condition, run, env, ...step } of action.runs.steps) {
    if (condition === undefined ? code !== 0 : values(condition) !== 'true') continue;
    if (run === undefined) {
      const given = Object.entries(step.with ?? {}).map(([name, text]) => [name, values(String(text))]);
      const isKept = upload(Object.fromEntries(given), artifacts, label);
      outcomes.set(id, isKept ? 'success' : 'failure');
      if (!isKept && step['continue-on-error'] !== true) code ||= 1;
      continue;
    }
    const result = spawnSync('bash', ['--noprofile', '--norc', '-e', '-o', 'pipefail', '-c', run], {
      cwd: join(home, 'repository'),
      encoding: 'utf8',
      env: {
        ...process.env,
        ...Object.fromEntries(Object.entries(env ?? {}).map(([name, text]) => [name, values(text)])),
        ...Object.fromEntries(
          readFileSync(variables, 'utf8')
            .split('\n')
            .map((line) => line.split('=')),
        ),
        PATH: `${readFileSync(path, 'utf8').trim()}:${process.env.PATH}`,
        GITHUB_ACTIONS: 'true',
        GITHUB_STEP_SUMMARY: summary,
        GITHUB_PATH: path,
        GITHUB_OUTPUT: output,
        GITHUB_ENV: variables,
        GITHUB_WORKSPACE: join(home, 'repository'),
        GITHUB_JOB: 'sinks',
        FINALITY_JOB: JOB,
        TMPDIR: join(home, 'temp'),
        RUNNER_TEMP: join(home, 'temp'),
        NO_COLOR: '1',
      },
    });
    code ||= result.status ?? -1;
    out += result.stdout + result.stderr;
  }
  return { code, out, summary: readFileSync(summary, 'utf8') };
}

if (IS_FULL)
  it('is red, green and red again for the right reasons', () => {
    const right = readFileSync(join(root, 'starters', 'sink.py'), 'utf8');
    const wrong = right.replace(OBEYS, TAKES_A_LOST_CAS_FOR_COMMIT);
    expect(wrong).not.toBe(right);
    const run = "finality test sink 'stdio:python3 sink.py' --case cas-lost-to-abort timer-log-empty";
    const gated = { run, policy: 'policy.json', baseline: 'baseline.json' };
    const finality = (...args: readonly string[]) =>
      spawnSync(process.execPath, [...COMMAND, ...args], {
        cwd: join(home, 'repository'),
        encoding: 'utf8',
        env: { ...process.env, FINALITY_JOB: JOB },
      });

    writeFileSync(inRepository('sink.py'), right);
    expect(job({ run }).code).toBe(0);
    expect(finality('gate', 'latest', '--write-policy', 'policy.json').status).toBe(0);
    writeFileSync(
      inRepository('baseline.json'),
      JSON.stringify({ format: 'composite-finality/baseline', version: 1, accepted: [] }),
    );

    writeFileSync(inRepository('sink.py'), wrong);
    const red = job(gated);
    expect(red.code).toBe(1);
    expect(red.out).toMatch(/^::error file=sink\.py,title=violated%3A cas-lost-to-abort::FAIL .*CEF-TIM-06/m);
    expect(red.summary).toContain('sequenceDiagram');
    expect(red.summary).toContain(`[Open the run as a page](${PAGE_URL})`);
    const page = readFileSync(join(home, 'temp', 'finality-sinks-0.html'), 'utf8');
    expect(page).toContain('CEF-TIM-06');

    const words = ['--reason', 'until the bank answers', '--owner', 'payments', '--expires', '2999-12-31'];
    finality('gate', 'latest', '--policy', 'policy.json', '--baseline', 'baseline.json', '--update-baseline', ...words);
    const accepted = job(gated);
    expect([accepted.code, accepted.out.includes('::error')]).toEqual([0, false]);

    writeFileSync(inRepository('sink.py'), right);
    const stale = job(gated);
    expect(stale.code).toBe(1);
    expect(stale.out).toContain('holds again: take it out of the baseline (payments)');

    finality('gate', 'latest', '--policy', 'policy.json', '--baseline', 'baseline.json', '--update-baseline', ...words);
    expect(job(gated).code).toBe(0);
    writeFileSync(inRepository('sink.py'), wrong);
    const old = finality('gate', 'latest', '--policy', 'policy.json');
    expect([old.status, old.stdout]).toEqual([2, expect.stringContaining('sink.py has changed since')]);
    expect(job({ ...gated, run: 'true' }).code).toBe(2);
    expect(job({ run: '' }).code).toBe(2);
  });

if (IS_FULL)
  it('fails with a build line that fails, although the gate is content with what ran before it', () => {
    const test = 'finality test sink builtin:reference --case cas-lost-to-abort';
    const policy = 'built-in.json';
    expect(job({ run: `${test}\nfinality gate latest --write-policy ${policy}` }).code).toBe(0);
    expect(job({ run: test, policy }).code).toBe(0);
    for (const line of ['(exit 7)', '(exit 7) | cat']) {
      const { code, out } = job({ run: `${test}\n${line}\necho NEVER`, policy });
      expect([code, out.includes('NEVER')], line).toEqual([7, false]);
      expect(out).toMatch(/^::error .*failed with exit code 7/m);
    }
    const violated = job({
      run: `finality test sink builtin:reference+releasesByTimer --case timer-log-empty\n${test}`,
      policy,
    });
    expect([violated.code, violated.out.match(/^yes +conformance/gm)?.length], 'a verdict stops no line').toEqual([
      1, 1,
    ]);
  });

it('runs in the folder that is named, and points to its files from the root of the repository', () => {
  mkdirSync(inRepository('pay'));
  writeFileSync(join(inRepository('pay'), 'sink.mjs'), 'throw new Error("broken");\n');
  const run = 'finality test sink module:./sink.mjs --case cas-lost-to-abort';
  const { code, out } = job({ run, 'working-directory': 'pay' });
  expect(code).not.toBe(0);
  expect(out).toMatch(/^::error file=pay\/sink\.mjs,/m);
});

it('gives every entry of a matrix an artifact of its own, and the first one the bare name too', () => {
  const artifacts = new Map<string, string>();
  for (const index of ['0', '1']) job({ run: 'true' }, { index, artifacts, label: index });
  job({ run: 'true', artifact: 'mysql' }, { index: '2', artifacts, label: '2' });
  expect(Object.fromEntries(artifacts)).toEqual({
    'finality-sinks-0': '0',
    finality: '0',
    'finality-sinks-1': '1',
    'mysql-sinks-2': '2',
    mysql: '2',
  });
});

const HOLDS = { run: 'finality test sink builtin:reference --case cas-lost-to-abort' };
const FAILS = 'finality test sink builtin:reference+releasesByTimer --case timer-log-empty';

it('deletes no artifact of the user or of another job, and replaces its own when it is run again', () => {
  const artifacts = new Map([['artifact', 'the user']]);
  const first = job(HOLDS, { artifacts, label: 'first call' });
  expect([first.code, first.summary]).toEqual([0, expect.stringContaining(PAGE_URL)]);
  job({ run: 'true' }, { artifacts, label: 'second call' });
  expect([...artifacts.values()]).toEqual(['the user', 'first call', 'first call', 'first call', 'second call']);
  job(HOLDS, { artifacts, label: 'again', attempt: '2' });
  expect(Object.fromEntries(artifacts)).toMatchObject({
    artifact: 'the user',
    'finality-sinks-0': 'again',
    'finality-sinks-0.html': 'again',
  });
});

it('is green with a warning where nothing can be uploaded', () => {
  expect(job(HOLDS, { artifacts: null })).toMatchObject({ code: 0, out: expect.stringContaining('::warning') });
});

/** A checkout of the action whose build runs this script. */
function unbuilt(build: string): string {
  const path = mkdtempSync(join(home, 'unbuilt-'));
  symlinkSync(join(root, 'scripts'), join(path, 'scripts'));
  writeFileSync(join(path, 'package.json'), JSON.stringify({ scripts: { build } }));
  writeFileSync(join(path, 'package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages: {} }));
  return path;
}

fullTest('stops at a build of its own that fails', () => {
  const { code, out } = job(HOLDS, { actionPath: unbuilt('false') });
  expect([code, out]).toEqual([70, expect.stringContaining('could not build its command')]);
});

fullTest('builds its own command once, also for two calls at the same time', () => {
  const actionPath = unbuilt('echo built >> builds && ln -s ../action/dist dist');
  expect(job({ run: `finality --version &\n${HOLDS.run}\nwait $!` }, { actionPath }).code).toBe(0);
  expect(readFileSync(join(actionPath, 'builds'), 'utf8')).toBe('built\n');
});

/** A folder with a policy that asks for `HOLDS`. */
function gatedFolder(name: string) {
  mkdirSync(inRepository(name));
  const run = `${HOLDS.run}\nfinality gate latest --write-policy policy.json`;
  expect(job({ run, 'working-directory': name }).code).toBe(0);
  return { 'working-directory': name, policy: 'policy.json' };
}

fullTest('tests and gates with the copy that its lines install', () => {
  const inputs = gatedFolder('upgraded');
  const installs = `copy=node_modules/composite-finality
    mkdir -p $copy/dist/bin
    echo 'console.error("own copy:", ...process.argv.slice(2)); import("${COMMAND[0]}")' > $copy/dist/bin/finality.js
    ${HOLDS.run}`;
  const own = job({ ...inputs, run: installs }, { actionPath: unbuilt('false') });
  expect([own.code, own.out]).toEqual([0, expect.stringMatching(/own copy: test .*own copy: --ci github gate/s)]);
});

fullTest('is red for a failure in another folder and for a smaller run, and says why in an annotation', () => {
  const inputs = gatedFolder('services');
  for (const folder of ['refunds', '../beside']) {
    const { code, out } = job({ ...inputs, run: `${HOLDS.run}\nmkdir ${folder}\ncd ${folder}\n${FAILS}` });
    expect([code, out]).toEqual([1, expect.stringMatching(/^::error title=The CI gate says no::.*is violated/m)]);
  }
  rmSync(inRepository('.finality'), { recursive: true, force: true });
  const { code, out } = job({ ...inputs, run: 'finality test sink builtin:reference --case timer-log-empty' });
  expect([code, out]).toEqual([1, expect.stringMatching(/^::error title=The CI gate says no::.*no longer required/m)]);
  expect(out).not.toContain('::notice');
});

fullTest('lets a failed test keep its exit code, goes on with the later lines, and writes the summary', () => {
  const inputs = gatedFolder('cached');
  const forms = [
    `sh -c '${FAILS} && echo CACHED'`,
    `set -euo pipefail\n${FAILS} | cat`,
    `tested() { ${FAILS}; }\ntested\n(cd .; tested)`,
    `${FAILS} || true\nrm -rf .finality`,
    `FINALITY_JOB=another ${FAILS} --events ../aside.ndjson`,
  ];
  for (const form of forms) {
    const { code, out, summary } = job({ ...inputs, run: `${form}\n${HOLDS.run}\necho LATER` });
    expect([code, out.match(/^CACHED|^LATER|a line of run failed/gm)], form).toEqual([1, ['LATER']]);
    expect(summary, form).toContain('is violated');
  }
});

fullTest('ends its lines at a build that fails after a verdict', () => {
  const inputs = gatedFolder('ended');
  for (const lines of [`${FAILS}\nfalse`, `(${FAILS}; false)`]) {
    const { code, out } = job({ ...inputs, run: `${lines}\necho NEVER` });
    expect([code, out.match(/NEVER|a line of run failed/g)], lines).toEqual([1, ['a line of run failed']]);
  }
});

fullTest('stays green for lines that expect a failure', () => {
  const inputs = gatedFolder('expected');
  const run = `set +e\nfalse\nset -e\necho "$(false; true)"\n! FINALITY_GATED=false ${FAILS} --events aside.ndjson\n${HOLDS.run}`;
  expect(job({ ...inputs, run })).toMatchObject({ code: 0 });
});

fullTest('accepts the baseline of another service only if a gate is given that baseline', () => {
  const inputs = gatedFolder('cards');
  mkdirSync(inRepository('refunds'));
  const gate = 'finality gate latest --policy policy.json --baseline known.json';
  const accept = `${FAILS} || true
    finality gate latest --write-policy policy.json
    ${gate} --update-baseline --reason later --owner refunds --expires 2999-01-01`;
  expect(job({ run: accept, 'working-directory': 'refunds' }).code).toBe(0);
  const run = `${HOLDS.run}\ncd ../refunds\n${FAILS}`;
  expect(job({ ...inputs, run }).code).toBe(1);
  expect(job({ ...inputs, run: `${run}\n${gate}` })).toMatchObject({ code: 0 });
});
