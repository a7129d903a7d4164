import { describeConformance } from 'composite-finality';
import { hooksSchedules, runSchedule } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { createHooks } from './hooks.mjs';
import { ledger } from './ledger.mjs';

// The test starts the service, so it can move the service's clock. For a service that runs already, give its URL.
// This service keeps its books in memory, so it must not be killed. Leave `kills` out for a real one.
const options = { ledger, provider: { run: 'node service.mjs', kills: false } };

describeConformance('hooks', 'hooks:module:hooks.mjs', { describe, it, ...options });

it('survives the faults that fast-check draws', { timeout: 300_000 }, () =>
  fc.assert(fc.property(hooksSchedules(options), (schedule) => runSchedule('hooks', createHooks, schedule, options))),
);
