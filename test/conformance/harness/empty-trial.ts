/** The smallest trial there can be, and the members that every toy role has. */
import { Trial } from '../../../conformance/harness/trial.ts';
import { refused } from '../../../model/input.ts';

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

export const TOY = {
  name: 'toy',
  suite: '1',
  cases: [],
  requirements: { id: 'none' },
  rules: {},
  published: { methods: {} },
  factory: 'createToy',
  builtin: () => refused('', 'there is none', 'name another target'),
  starters: {},
  notApplicable: () => null,
  doctor: async () => {},
} as const;
