/** A sink under test. */
import type { Role } from '../../role.ts';
import { builtinSink } from './builtin.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { SINK_METHODS } from './contract/methods.ts';
import { PROBE_METHODS } from './contract/probe-methods.ts';
import { SINK_RULES } from './contract/rules.ts';
import { sinkCheckup } from './doctor.ts';
import { REQUIREMENTS } from './requirements.ts';
import { SINK_SCHEDULES } from './schedules/sink-schedules.ts';
import { SinkSubject } from './subject.ts';

export const SINK: Role = {
  name: 'sink',
  suite: SUITE_VERSION,
  cases: CASES,
  requirements: REQUIREMENTS,
  rules: SINK_RULES,
  published: { methods: SINK_METHODS, probe: PROBE_METHODS },
  factory: 'createSink',
  builtin: builtinSink,
  subject: () => new SinkSubject(),
  schedules: SINK_SCHEDULES,
  checkup: sinkCheckup,
  starters: {
    python: { file: 'sink.py', run: 'stdio:"python3 FILE"' },
    typescript: { file: 'sink.ts', run: 'stdio:"npx tsx FILE"' },
  },
};
