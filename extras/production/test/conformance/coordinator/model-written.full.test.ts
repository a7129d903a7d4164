/** Coordinators that a model wrote from the contract's page. */
import { expect } from 'vitest';
import { COORDINATOR_ADVICE } from '../../../../../reports/explanation/rules/coordinator.ts';
import { describePrograms } from '../../../../../test/conformance/describe-programs.ts';
import type { Program } from '../../../../../test/conformance/programs.ts';
import { seedFor } from '../../../../../test/conformance/seed-for.ts';
import { sizeOf } from '../../../../../test/search.ts';
import { REASON_OF } from './reasons.ts';

function expectFixOnFirstScreen({ name }: Program, text: string): void {
  const row = COORDINATOR_ADVICE.find(({ codes }) => codes?.[0] === `coordinator/${REASON_OF[name]}`);
  const screen = text.split('\n').slice(0, 12).join(' ').replace(/\s+/g, ' ');
  for (const part of (row?.fix ?? expect.unreachable(name)).split(/\{\w+\}/)) expect(screen).toContain(part);
}

const forRight = (name: string) => ({ searchOnly: true, runs: sizeOf({ sample: 4, whole: 30 }), seed: seedFor(name) });

for (const batch of ['coordinator/python-futures', 'coordinator/python-generators'])
  describePrograms(batch, { forRight, expectText: expectFixOnFirstScreen });
