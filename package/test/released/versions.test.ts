/** A change of a format or a contract needs a new version of the package: add a row, and never edit a released one. */
import { existsSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { effectsFileSchema } from '../../../conformance/harness/effects-file/system-schema.ts';
import { closedProtocol } from '../../../extras/own-models/protocol/model/closed-protocol.ts';
import { PROTOCOL } from '../../../extras/own-models/protocol/system.ts';
import { SAGA } from '../../../extras/sagas/system/system.ts';
import { readDefinition } from '../../../model/composite/draft-definition.ts';
import { OPTIONAL_VERSION } from '../../../model/format-version.ts';
import { TRACE_VERSION } from '../../../model/observation.ts';
import { baselineSchema, policySchema } from '../../../reports/index.ts';
import { isBelowMinimum } from '../../../reports/policy/policy.ts';
import { EVENTS_VERSION } from '../../../reports/run/record.ts';
import { VERSION } from '../../../runs/version.ts';
import { isInTestFolder } from '../../../scripts/checks/lanes.ts';
import { SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { readScenario } from '../../../sims/composite/scenario.ts';
import { COMPOSITE } from '../../../sims/systems/composite/system.ts';
import { DELEGATION } from '../../../sims/systems/delegation/system.ts';
import {
  RELEASES,
  type Release,
  type ShardedRun,
  shardedRuns,
  storedFiles,
  VERSION_OF,
} from '../../../test/released/stored.ts';
import { sources } from '../../../test/sources.ts';

/** Formats that are not named have version 1, and contracts 0.1. */
const VERSIONS: Readonly<Record<string, Readonly<Record<string, number | string>>>> = {
  '0.1.0': { events: 4, 'task-failure': 2 },
  '0.2.0': { events: 4, 'task-failure': 2, 'contract of sink': '0.2', 'contract of saga': '0.2' },
  '0.3.0': {
    events: 4,
    'task-failure': 2,
    effects: 2,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.2',
  },
  '0.4.0': {
    events: 4,
    'task-failure': 2,
    effects: 2,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.2',
  },
  '0.5.0': {
    events: 4,
    'task-failure': 2,
    effects: 2,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.6.0': {
    events: 4,
    'task-failure': 2,
    effects: 2,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.7.0': {
    events: 4,
    'task-failure': 2,
    effects: 3,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.8.0': {
    events: 5,
    'task-failure': 2,
    effects: 3,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.9.0': {
    events: 5,
    'task-failure': 2,
    effects: 3,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.10.0': {
    events: 5,
    'task-failure': 2,
    effects: 3,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.11.0': {
    events: 5,
    'task-failure': 2,
    effects: 3,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.12.0': {
    events: 5,
    'task-failure': 2,
    effects: 3,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.13.0': {
    events: 5,
    'task-failure': 2,
    effects: 3,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
  '0.14.0': {
    events: 5,
    'task-failure': 2,
    effects: 3,
    'contract of sink': '0.3',
    'contract of saga': '0.2',
    'contract of coordinator': '0.3',
  },
};

/** Formats whose version stands beside their name in a source file. */
const WRITTEN = /'composite-finality\/([\w-]+)'\)?,\s*version: (?:z\.literal\()?(\d+)/g;

const CONTRACT = /role: '(\w+)',\s*versions: \[[^\]]*'([\d.]+)'\]/g;

function versionsInCode(): Readonly<Record<string, unknown>> {
  const product = sources().filter(({ path }) => !isInTestFolder(path));
  const found = (pattern: RegExp) => product.flatMap(({ text }) => [...text.matchAll(pattern)]);
  const written = found(WRITTEN).map(([, name, version]) => [name, Number(version)] as const);
  const contracts = found(CONTRACT).map(([, role, version]) => [`contract of ${role}`, version] as const);
  const all = Object.entries({
    ...Object.fromEntries(written),
    events: EVENTS_VERSION,
    effects: effectsFileSchema.shape.version.value,
    trace: TRACE_VERSION,
    policy: policySchema.shape.version.value,
    baseline: baselineSchema.shape.version.value,
    optional: OPTIONAL_VERSION,
    ...Object.fromEntries(contracts),
  });
  const failures = [COMPOSITE, DELEGATION, PROTOCOL, SAGA].map(({ failureFile }) => failureFile.format.split('/')[1]);
  expect(all.map(([name]) => name)).toEqual(expect.arrayContaining([...failures, 'composite', 'task', 'workflow']));
  expect(contracts.length).toBeGreaterThanOrEqual(4);
  return Object.fromEntries(all.filter(([, version]) => version !== 1 && version !== '0.1'));
}

test('the version of the package is the highest one, and stands for the versions of its formats and contracts', () => {
  expect(versionsInCode()).toEqual(VERSIONS[VERSION]);
  expect(Object.keys(VERSIONS).filter((other) => !isBelowMinimum(other, VERSION))).toEqual([VERSION]);
});

describe('no release is forgotten', () => {
  const isSince = (version: string, first: string) => !isBelowMinimum(version, first);

  test('each earlier version has a folder, and each folder is tested', () => {
    const earlier = Object.keys(VERSIONS).filter((version) => version !== VERSION);
    expect([...new Set(Object.values(VERSION_OF))]).toEqual(earlier);
    const entries = readdirSync(new URL('../../../test/released/', import.meta.url), { withFileTypes: true });
    const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
    expect(folders.toSorted()).toEqual(RELEASES.toSorted());
  });

  test('the shards of a run are stored only if their form differs from that of the last ones', () => {
    const runs = RELEASES.flatMap((release) => shardedRuns(release).map((run) => ({ release, ...run })));
    const repeated = runs.filter(
      ({ name, form }, index) => runs.slice(0, index).findLast((earlier) => earlier.name === name)?.form === form,
    );
    expect(
      repeated.filter(({ name }) => name.startsWith('shards/')).map(({ release, name }) => `${release} ${name}`),
    ).toEqual([]);
  });

  test.each(RELEASES)('%s has its records, and every other kind of file is stored by then', (release) => {
    const version = VERSION_OF[release];
    const soFar = RELEASES.slice(0, RELEASES.indexOf(release) + 1);
    const missingIn = (releases: readonly Release[], kinds: readonly RegExp[]) =>
      kinds.filter(
        (kind) =>
          !releases.some((each) =>
            storedFiles(each)
              .keys()
              .some((name) => kind.test(name)),
          ),
      );
    expect(missingIn([release], [/^records\/.*events/, /^records\/.*envelope/, /^policy/])).toEqual([]);
    expect(missingIn(soFar, [/^failures\//, /^documents\//, /^json\//])).toEqual([]);

    const others = ['delegated task', 'saga', 'protocol', 'system', 'open composite', 'sink', 'effects'];
    const hasResult = ({ whole }: ShardedRun) => whole !== undefined || version === '0.1.0';
    const sharded = soFar
      .flatMap(shardedRuns)
      .filter(hasResult)
      .map(({ kind }) => kind);
    expect(sharded).toEqual(expect.arrayContaining(['composite', ...(isSince(version, '0.3.0') ? others : [])]));

    const has = (name: string) => existsSync(new URL(`../../../${name}`, import.meta.url));
    const hasJournal = (each: Release) => has(`test/released/${each}/journals/journal.sqlite`);
    expect(soFar.some(hasJournal)).toBe(isSince(version, '0.3.0'));
    const tests = [
      `extras/production/test/released/${release}.slow.test.ts`,
      `test/released/${release}/journals.slow.test.ts`,
    ];
    expect(tests.some(has), 'a stored journal has its test').toBe(hasJournal(release));
  });
});

describe('the optional version', () => {
  const [scenario] = SCENARIOS;
  const draft = { extends: 'reference' };

  test('changes nothing if it is 1', () => {
    const chart = { initial: 'a', states: { a: { on: { GO: 'b' } }, b: {} } };
    const protocol = {
      name: 'go',
      participants: 1,
      coordinator: { ...chart, states: { ...chart.states, b: { tags: 'gone' } } },
      memory: { initial: 'a', states: { a: {} } },
      participant: chart,
      events: [{ name: 'it goes', to: 'coordinator', event: 'GO' }],
      properties: [{ id: 'END', rule: 'it is gone', finally: [{ of: 'coordinator', tag: 'gone' }] }],
    };
    expect(readScenario({ ...scenario, version: 1 })).toEqual({ ok: true, value: scenario });
    expect(readDefinition({ ...draft, version: 1 }, true)).toEqual({ ok: true, value: draft });
    expect(closedProtocol({ ...protocol, version: 1 })).toEqual({ ...closedProtocol(protocol), ok: true });
  });

  test.each([
    ['scenario', readScenario],
    ['draft', readDefinition],
    ['protocol', closedProtocol],
  ] as const)('of a %s is the only problem if it is later', (what, read) => {
    const reason = `the ${what} has version 2, and this release reads version 1`;
    const problems = [{ pointer: '/version', reason, remedy: 'use a later release of finality' }];
    expect(read({ version: 2, newMember: true })).toEqual({ ok: false, problems });
  });
});
