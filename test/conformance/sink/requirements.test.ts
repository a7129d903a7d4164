/** What a revision of the draft requires is frozen, and every rule of it is judged by some case. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  CHILD_PATHS,
  MACHINE_STATES,
  MACHINE_TRANSITIONS,
  NOT_WALKED,
} from '../../../conformance/sink/cases/child-paths.ts';
import { CASES } from '../../../conformance/sink/cases/index.ts';
import { stepsOf } from '../../../conformance/sink/cases/path-steps.ts';
import { isRule } from '../../../conformance/sink/contract/rules.ts';
import { REQUIREMENTS } from '../../../conformance/sink/requirements.ts';
import { isClauseId } from '../../../model/registry/index.ts';
import { childPathsFile } from './path-cover.ts';

const digest = (value: object) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

describe('the requirements of draft-das-composite-execution-finality-01', () => {
  test('have not changed since they were frozen', () => {
    expect([REQUIREMENTS.id, digest(REQUIREMENTS)]).toEqual([
      'draft-das-composite-execution-finality-01/1',
      '6de3953488245b2d',
    ]);
  });

  test.each(['strict', 'mitigation'] as const)('%s: each is a rule, and judged by a case', (profile) => {
    const judged = new Set<string>(
      CASES.filter((each) => (each.profile ?? 'strict') === profile).flatMap(({ clauses }) => clauses),
    );
    expect(REQUIREMENTS[profile].filter((id) => !isRule(id))).toEqual([]);
    expect(REQUIREMENTS[profile].filter((id) => !judged.has(id))).toEqual([]);
  });

  test('ids of cases are unique, and name no property', () => {
    const ids = CASES.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.filter((id) => isClauseId(id))).toEqual([]);
  });
});

describe('paths through the child machine', () => {
  test('are those that the machine has (`npm run generate -- child-paths` writes them)', () => {
    const written = readFileSync(new URL('../../../conformance/sink/cases/child-paths.ts', import.meta.url), 'utf8');
    const plain = (text: string) => text.replaceAll(/\s+/g, '').replaceAll(',]', ']').replaceAll(',}', '}');
    expect(plain(written)).toBe(plain(childPathsFile()));
  });

  test('take every transition but those during an access to the log', () => {
    const taken = new Set(CHILD_PATHS.flatMap(({ transitions }) => transitions));
    expect(MACHINE_TRANSITIONS.filter((_, index) => !taken.has(index)).sort()).toEqual([...NOT_WALKED].sort());
    expect(NOT_WALKED.filter((each) => !/ing( \(expired\))? on (PREPARE|TIMER\.reservation)$/.test(each))).toEqual([]);
    expect(new Set(CHILD_PATHS.flatMap(({ states }) => states)).size).toBe(MACHINE_STATES.length);
  });

  test('can all be brought about', () => {
    for (const { events } of CHILD_PATHS) expect(stepsOf(events)?.length, events.join()).toBeGreaterThan(0);
    expect(stepsOf(['PREPARE', 'READ.ABORT', 'DECISION.COMMIT', 'READ.COMMIT'])).toBeUndefined();
    expect(stepsOf(['READ.EMPTY'])).toBeUndefined();
    expect(stepsOf(['RESTART'])).toBeUndefined();
  });
});
