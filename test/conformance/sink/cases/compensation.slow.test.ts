/** Whom the cases of compensation are played on. The mutants show what each of them catches. */
import { expect, test } from 'vitest';
import type { CreateTarget } from '../../../../conformance/harness/process/targets/in-process.ts';
import { providerHooks, ReferenceSink } from '../../../../conformance/kit/sink/reference-sink.ts';
import { COMPENSATION_CASES } from '../../../../conformance/sink/cases/compensation.ts';
import { SINK } from '../../../../conformance/sink/role.ts';
import { withoutWorld } from '../../capabilities.ts';
import { answering, builtin, suiteOn } from '../../wrapped.ts';

const only = COMPENSATION_CASES.map(({ id }) => id);

const cannotReserve: CreateTarget = (host) => {
  const { post, lookUp, reverse } = providerHooks(host);
  return new ReferenceSink(host, { post, lookUp, reverse });
};

test.each([
  ['the reference', builtin(SINK), 44],
  ['a sink that cannot reserve', cannotReserve, 40],
  ['a sink that is seen by its own report', withoutWorld(), 34],
])('%s is seen to keep every clause that a case names', async (_, sink, passed) => {
  const { cases, exit, oddities } = await suiteOn(SINK, sink, { only });
  const played = cases.filter(({ verdict }) => verdict.verdict !== 'not applicable');
  expect([exit, played.length, oddities]).toEqual([0, passed, []]);
  for (const { id, kept } of played)
    expect(kept, id).toEqual(expect.arrayContaining([...(COMPENSATION_CASES[only.indexOf(id)]?.clauses ?? [])]));
});

/** The sink that cannot prepare has few cases, and no sink.compensate. */
const claiming = (protocolVersion: string, compensation: unknown): CreateTarget =>
  answering(builtin(SINK, 'mail'), (answer, method) =>
    method === 'initialize'
      ? { ...answer, protocolVersion, capabilities: { ...Object(answer.capabilities), compensation } }
      : answer,
  );

test('a sink without the capability is not asked, keeps its exit code, and is told what was not seen', async () => {
  const { verdicts, exit, unseen } = await suiteOn(SINK, claiming('0.3', undefined));
  expect([exit, only.filter((id) => id in verdicts)]).toEqual([0, []]);
  expect(unseen).toContainEqual(expect.stringContaining('CEF-CMP-04'));
});

test.each([['0.1', 'by hand', 'it has no capability compensation']])(
  'a sink of version %s that has used the name for %j skips the cases',
  async (version, value, why) => {
    const { verdicts, exit } = await suiteOn(SINK, claiming(version, value));
    expect([exit, verdicts['compensation-takes-effect-once']]).toEqual([0, { verdict: 'not applicable', why }]);
  },
);

test('a sink that claims the capability and lacks the method fails', async () => {
  const { exit } = await suiteOn(SINK, claiming('0.3', true), { only: ['compensation-takes-effect-once'] });
  expect(exit).toBe(1);
});
