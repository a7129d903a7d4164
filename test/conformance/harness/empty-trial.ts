/** The smallest trial there can be, for toy roles. */
import { Trial } from '../../../conformance/harness/trial.ts';

export class EmptyTrial extends Trial {
  readonly identity = { name: 'a target', version: '1' };
  readonly lastRequest = undefined;
  start = async () => {};
  now = () => 0;
  schedule = () => [];
  timeline = () => ({
    clock: 'ms' as const,
    parties: [],
    properties: [],
    events: [],
    omitted: 0,
    witnesses: [],
    charts: [],
  });
  end = async () => {};
}
