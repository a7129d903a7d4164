/** The steps of a branch, and its xid in every spelling. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { branchIdOf, branchStepOf, xidIn } from '../../../../conformance/harness/stores/branches.ts';
import { kindOfSqlShape, sqlShapeOf } from '../../../../conformance/harness/stores/statements.ts';

test.each([
  ["PREPARE TRANSACTION 'it''s'", 'prepare', "'it''s'"],
  ["/* recovery */ commit prepared 'a'", 'commit', "'a'"],
  ["rollback prepared E'a'", 'rollback', "E'a'"],
  ["xa end 'g', 'b'; XA PREPARE 'g', 'b'", 'prepare', "'g', 'b'"],
  ['XA COMMIT 0x67,0x62,0x42746e78 ONE PHASE', 'commit', '0x67,0x62,0x42746e78'],
  ["XA BEGIN 'g'", 'start', "'g'"],
  ["xa rollback X'67',X'',1; drop table t", 'rollback', "X'67',X'',1"],
])('%s is a step', (text, step, xid) => {
  expect([branchStepOf(sqlShapeOf(text)), xidIn(text)]).toEqual([step, xid]);
});

test.each([
  ["XA END 'g'", 'upkeep'],
  ['xa recover', 'read'],
  ["insert into notes values ('xa commit')", 'write'],
  ['prepare statement from @text', 'write'],
])('%s is none', (text, kind) => {
  expect([branchStepOf(sqlShapeOf(text)), kindOfSqlShape(sqlShapeOf(text))]).toEqual([undefined, kind]);
});

test('a branch has one id as text, in hexadecimal, and as XA RECOVER lists it', async () => {
  const part = fc.stringMatching(/^[\w:.-]{1,20}$/);
  const hex = (text: string) => Buffer.from(text).toString('hex');
  const hasOneId = fc.property(part, part, (global, branch) => {
    const spellings = [`"${global}","${branch}",7`, `X'${hex(global)}', 0x${hex(branch)}`, `0x${hex(global + branch)}`];
    const id = branchIdOf(`'${global}', '${branch}'`);
    expect(spellings.map(branchIdOf)).toEqual([id, id, id]);
    expect(branchIdOf(`'${global}', '${branch}2'`)).not.toBe(id);
  });
  await fc.assert(hasOneId, { seed: 45 });
});
