import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { COMMAND } from '../../../command.ts';

const HOOKS = `import { Hold } from '@app/hold.js';
const holds = new Map<string, Hold>();
const set = (key: string, state: string) => holds.set(key, Object.assign(new Hold(), { state }));
const is = (key: string, state: string) => holds.get(key)?.state === state;
export const createHooks = () => ({
  reserve: ({ key }) => (holds.has(key) || set(key, 'held'), is(key, 'released') ? 'refused' : 'done'),
  post: ({ key }) => (is(key, 'held') && set(key, 'posted'), is(key, 'posted') ? 'done' : 'refused'),
  release: ({ key }) => (set(key, 'released'), 'done'),
  lookup: ({ key }) => (is(key, 'posted') ? 'done' : 'absent'),
});`;

const decoratedBy = (decorator: string) => `import { equal } from 'node:assert';
const Column = ${decorator};
export class Hold {
  @Column state: string;
}`;
const LEGACY = decoratedBy("(_, name) => equal(name, 'state')");
const STANDARD = decoratedBy("(_, context) => equal(context.kind, 'field')");
const INHERITING = `import { ok } from 'node:assert';
export class Hold extends Object { state!: string; }
ok(!('state' in new Hold()));`;
const WITH_DECORATORS = { experimentalDecorators: true, emitDecoratorMetadata: true };

/** Returns a function that tests the hooks with this source of their entity. */
function project(options: object, { type = 'commonjs', hasTypeScript = true } = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'finality-typescript-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, 'node_modules'));
  if (hasTypeScript) symlinkSync(resolve('node_modules/typescript'), join(cwd, 'node_modules/typescript'));
  const compilerOptions = {
    target: 'ES2021',
    module: 'nodenext',
    noEmit: true,
    paths: { '@app/*': ['./*'] },
    ...options,
  };
  writeFileSync(join(cwd, 'base.json'), JSON.stringify({ compilerOptions }));
  writeFileSync(join(cwd, 'tsconfig.json'), '{ /* shared */ "extends": "./base.json", }');
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ type }));
  writeFileSync(join(cwd, 'hooks.ts'), HOOKS);
  return (entity: string, others: Record<string, string> = {}) => {
    for (const [name, text] of Object.entries(others)) writeFileSync(join(cwd, name), text);
    writeFileSync(join(cwd, 'hold.ts'), entity);
    const args = [...COMMAND, 'test', 'sink', 'hooks:module:hooks.ts', '--case', 'hooks-plain'];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
    return `${status}: ${stdout}${stderr}`.replace(/\s+/g, ' ');
  };
}

test.each([
  ['legacy decorators', 'commonjs', WITH_DECORATORS, LEGACY],
  ['legacy decorators', 'module', WITH_DECORATORS, LEGACY],
  ['standard decorators', 'commonjs', {}, STANDARD],
  ['standard decorators for ESNext', 'module', { target: 'ESNext' }, STANDARD],
  ['fields that are only declared', 'module', {}, INHERITING],
])('%s in a package of the type %s mean what the project says', (_, type, options, entity) => {
  expect(project(options, { type })(entity)).toMatch(/^0:/);
});

test('a change is compiled anew, and an exception has its line in the source', () => {
  const run = project(WITH_DECORATORS);
  expect(run(LEGACY)).toMatch(/^0:/);
  expect(run(`${LEGACY}\nthrow new Error('no connection');`)).toMatch(/^3:.*"no connection" at hold\.ts:6:/);
});

test('a change of a declaration alone is compiled anew', () => {
  const run = project(WITH_DECORATORS);
  const entity = `${LEGACY}\nif (Limit.Days < 7) throw new Error('too short');`;
  expect(run(entity, { 'limits.d.ts': 'declare const enum Limit { Days = 7 }' })).toMatch(/^0:/);
  expect(run(entity, { 'limits.d.ts': 'declare const enum Limit { Days = 1 }' })).toMatch(/^3:.*too short/);
});

test('import.meta works in a project that compiles to CommonJS', () => {
  expect(project(WITH_DECORATORS)(`${LEGACY}\nequal(import.meta.url.endsWith('/hold.ts'), true);`)).toMatch(/^0:/);
});

test('the options are those of the reference that includes the file', () => {
  const config = (fields: object) => JSON.stringify({ extends: './base.json', ...fields });
  const files = {
    'tsconfig.json': config({ files: [], references: [{ path: './spec.json' }, { path: './app.json' }] }),
    'spec.json': config({ include: ['*.spec.ts'] }),
    'app.json': config({ include: ['*.ts'], compilerOptions: WITH_DECORATORS }),
  };
  expect(project({})(LEGACY, files)).toMatch(/^0:/);
});

test('an error of syntax makes the target unusable', () => {
  expect(project(WITH_DECORATORS)(`${LEGACY}\nconst left = (1;`)).toMatch(/^3:.*hold\.ts\(6,\d+\): error/);
});

test('without TypeScript in the project, a decorated field gets advice and is no violation', () => {
  expect(project(WITH_DECORATORS, { hasTypeScript: false })(LEGACY)).toMatch(/^3:.*compile the module first/);
});

test.each([
  ["import '~/database';", /^3:.*Cannot find module '~.database'" at hold\.ts.*compile the module first/],
  ['process.exit(1);', /^3:.*exited with code 1 before createHooks returned.*abortOnError/],
])('a module with %s is unusable, and gets advice', (entity, expected) => {
  expect(project({})(entity)).toMatch(expected);
});
