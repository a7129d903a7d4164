/** The packed package in projects as vendors have them. The projects are model-written. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { installed, npm } from '../installed.ts';
import { packInto } from '../packed.ts';
import { Postgres, serverFolder } from '../postgres.ts';
import { harmOf } from '../sentences.ts';
import { namesOf, Project } from './project.ts';

const home = mkdtempSync(join(tmpdir(), 'finality-projects-'));
let packed: string;
let postgres: Postgres;

beforeAll(async () => {
  packed = packInto(home);
  postgres = await Postgres.start(serverFolder() ?? expect.unreachable('PostgreSQL is not installed'));
});
afterAll(async () => {
  await postgres?.stop();
  rmSync(home, { recursive: true, force: true });
});

const VITEST = 'vitest run --reporter=default --reporter=json';
const JEST = 'jest --runInBand --json';
const IN_BOTH_FORMS = ['hooks', 'module'].flatMap((form) =>
  ['hooks-restarts', 'hooks-time'].map((id) => `${form} conformance ${id}`),
);

const install = ({ folder }: Project, ...packages: string[]) =>
  npm(['install', '--prefer-offline', '--save-dev', ...packages], folder);

const programOf = (pinned: string, name: string) =>
  join(installed(pinned.replace(/\W/g, '-'), [pinned]), 'node_modules/.bin', name);

interface Wallet {
  readonly file: string;
  /** The code that prevents a lost update. */
  readonly lock: string;
  /** The runner's word for a skipped test. */
  readonly skipped: string;
  /** The name of the test for `hooks-reverse` up to its first colon. If the whole suite runs, it is the test of a group. */
  readonly reverse: string;
}

function testWallet(project: Project, runner: string, wallet: Wallet) {
  test('right hooks pass as a function and as a module, and a case that does not apply is skipped', () => {
    const results = project.test(runner);
    const passed = [
      ...IN_BOTH_FORMS,
      'hooks conformance hooks-reserve-statements',
      'hooks conformance random schedules',
    ];
    expect(namesOf(results, 'passed')).toEqual(expect.arrayContaining(passed));
    expect(namesOf(results, wallet.skipped)).toContain(`hooks conformance ${wallet.reverse}`);
    expect(project.recorded('artifact')).toEqual(['src/hooks.spec.ts', 'src/hooks.ts']);
    expect(new Set(project.recorded('suiteId')).size).toBe(2);
  });

  test('tsc is clean', () => {
    expect(project.run('tsc --strict --noEmit')).toBe('');
  });

  test('a lost update fails', () => {
    project.edit(wallet.file, wallet.lock, '');
    const failures = project.test(`${runner} -t hooks-reserve-statements:`, 1).flatMap((each) => each.failureMessages);
    expect(failures).toEqual([expect.stringMatching(harmOf('hooks/wrong-balance', { hook: 'reserve' }))]);
  });

  test('a release on a timeout fails, as a function and as a module', () => {
    const timer = 'setTimeout(() => this.release(key).catch(() => {}), 300_000).unref();';
    project.edit(wallet.file, /.*state: 'held', account.*/, `$&\n${timer}`);
    const failures = project.test(`${runner} -t hooks-time:`, 1).flatMap((each) => each.failureMessages);
    expect(failures).toEqual(Array(2).fill(expect.stringMatching(harmOf('hooks/hold-ends-early'))));
  });
}

describe('Express 4 with Drizzle, under vitest', () => {
  const project = new Project(join(home, 'express'));
  beforeAll(async () => {
    project.copy('test/projects/express');
    project.env.DATABASE_URL = await postgres.create('express');
    install(project, packed);
  });

  testWallet(project, VITEST, {
    file: 'src/wallet.ts',
    lock: ".for('update')",
    skipped: 'skipped',
    reverse: 'hooks-reverse',
  });

  test('a feature that needs Express 5 says so', () => {
    const output = project.run('finality test agent builtin:reference', 64).replace(/\s+/g, ' ');
    expect(output).toMatch(/express 5 or later \(4\.21\.2 is installed\).*npm install .*express@5/);
  });
});

describe('the suite as a guest in the process of other tests', () => {
  const project = new Project(join(home, 'guest'));
  beforeAll(async () => {
    project.copy('test/projects/guest');
    project.run('echo {} > package.json');
    project.env.DATABASE_URL = await postgres.create('guest');
    await postgres.query('CREATE TABLE holds (key text PRIMARY KEY, state text NOT NULL)', 'guest');
    install(project, packed, 'pg@8.23.1', 'vitest@5.1.2');
  });

  test('right hooks pass beside node:domain', () => {
    expect(project.run('vitest run domain')).toContain('3 passed');
  });

  test('hooks that flush their logs and then exit do not end the process of node:test', () => {
    expect(project.run('node --test --test-reporter=tap exit.mjs')).toContain('# pass 3');
  });

  test('the errors of another test reach the runner, and the hooks are not blamed', () => {
    const output = project.run('vitest run neighbour', 1);
    for (const part of ['Error: thrown by the neighbour', 'Error: rejected by the neighbour', '3 passed'])
      expect(output).toContain(part);
  });
});

/** Only this project runs the whole suite for hooks. The others run the cases that their tests assert. */
describe('NestJS with TypeORM, under Jest in CommonJS', () => {
  const project = new Project(join(home, 'nestjs'));
  beforeAll(() => {
    project.copy('examples/nestjs');
    project.copy('test/projects/jest', 'more');
    /** Version 5 is an ES module, which Jest loads only with a flag of Node. */
    install(project, packed, 'fast-check@4.11.0');
  });

  const lock = ", lock: { mode: 'pessimistic_write' }";
  testWallet(project, `${JEST} src/`, {
    file: 'src/wallet/wallet.service.ts',
    lock,
    skipped: 'pending',
    reverse: 'the cases for hooks with reverse hooks-reverse-statements',
  });

  test.each(['library', 'driver-errors', 'bypass'])('%s in the sandbox', (name) => {
    const statuses = project.test(`${JEST} more/${name}`).map(({ status }) => status);
    expect(new Set(statuses)).toEqual(new Set(['passed']));
  });

  test('the order of a suite and the classes hold under randomize and resetModules', () => {
    const results = project.test(`${JEST} --randomize --seed 1 --resetModules more/settings`);
    expect(new Set(results.map(({ status }) => status))).toEqual(new Set(['passed']));
  });

  test.each([true, false])('a record names its test file if injectGlobals is %s', (injectGlobals) => {
    project.test(`${JEST} --injectGlobals=${injectGlobals} more/without-globals`);
    expect(project.read('run.ndjson')).toContain('"suiteId":"more/without-globals.spec.js#1"');
  });

  test('Jest 29 passes and skips as well', () => {
    install(project, 'jest@29.7.0');
    project.edit(
      'src/hooks.spec.ts',
      'createHooks, options',
      "createHooks, { ...options, cases: ['hooks-time', 'hooks-reverse'] }",
    );
    const results = project.test(`${JEST} src/ -t 'hooks conformance'`);
    expect(namesOf(results, 'passed')).toEqual(['hooks conformance hooks-time', 'hooks conformance some case applies']);
  });
});

describe('a pnpm workspace, under the projects of vitest, with concurrent and shuffled tests', () => {
  const project = new Project(join(home, 'workspace'));
  beforeAll(() => {
    project.copy('test/projects/workspace');
    project.run(`cd packages/cards && npm pkg set 'devDependencies.composite-finality=file:${packed}'`);
    const env = { NODE_EXTRA_CA_CERTS: process.env.CERTIFICATES_FOR_NPM, ...project.env };
    execFileSync(programOf('pnpm@10.34.11', 'pnpm'), ['install', '--prefer-offline'], { cwd: project.folder, env });
  });

  test('right hooks pass as a function and as a module, and the CI gate knows their sources', () => {
    expect(namesOf(project.test(VITEST), 'passed')).toEqual(expect.arrayContaining(IN_BOTH_FORMS));
    const gate = 'packages/cards/node_modules/.bin/finality gate .finality/runs';
    project.run(`${gate} --write-policy policy.json; ${gate} --policy policy.json`);
    project.edit('packages/cards/src/hooks.ts', '> 0', '> 1');
    expect(project.run(`! ${gate} --policy policy.json`)).toContain('packages/cards/src/hooks.ts');
  });

  test('tsc is clean, also in our declarations', () => {
    expect(project.run('tsc --strict --noEmit')).toBe('');
  });
});

describe('an empty project', () => {
  const project = new Project(join(home, 'empty'));
  beforeAll(() => {
    project.run('echo {} > package.json');
    install(project, packed);
  });

  test('has at most 40 packages, and the licences of those that are bundled', () => {
    const packages = Object.keys(JSON.parse(project.read('node_modules/.package-lock.json')).packages);
    expect(packages.length).toBeLessThanOrEqual(40);
    const notices = project.read('node_modules/composite-finality/dist/THIRD-PARTY-NOTICES.txt');
    for (const name of ['fast-check', 'graphile-worker', 'zod'])
      expect(notices).toMatch(new RegExp(`== ${name} .* ==[^=]*Permission is hereby granted`));
  });

  test('runs the main job', () => {
    expect(project.run('finality main --runs 24000 --minimum 200 --workers 1')).toContain('T1');
  });

  test('runs a campaign on PostgreSQL', async () => {
    project.env.DATABASE_URL = await postgres.create('campaign');
    const output = project.run(`
      name=$(finality campaign enqueue node_modules/composite-finality/examples/invoice-strict.composite.json --runs 8000)
      finality campaign work --workers 1 >/dev/null
      finality campaign collect $name`);
    expect(output).toMatch(/8,?000/);
  });

  test('says which client a database needs', () => {
    const script = `require('composite-finality')
      .runConformance('hooks', () => ({}), { database: { kind: 'mysql' }, cases: ['hooks-plain'] })
      .then(({ text }) => console.log(text))`;
    expect(project.run(`node --no-experimental-require-module -e "${script}"`)).toContain('mysql2@3');
  });

  test('has the right types under each resolution of modules', () => {
    const attw = programOf('@arethetypeswrong/cli@0.18.5', 'attw');
    expect(project.run(`'${attw}' --profile node16 '${packed}'`)).toContain('No problems found');
  });
});
