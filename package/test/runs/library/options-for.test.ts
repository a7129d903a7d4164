import { expect, expectTypeOf, test } from 'vitest';
import { HOOKS_OPTIONS } from '../../../../conformance/harness/hooks-options.ts';
import {
  type ConformanceOptions,
  type CreateHooks,
  type DescribeOptions,
  describeConformance,
  doctor,
  type OptionsFor,
  runConformance,
} from '../../../../index.ts';
import { type AsRole, OWN_OPTIONS } from '../../../../runs/library/options-for.ts';
import { roleFrom } from '../../../../runs/library/target.ts';
import { roleNames } from '../../../../runs/roles.ts';

const SEARCH = ['seed', 'depth', 'timeBudget', 'maxFailures', 'searchOnly', 'schedule', 'corpus'];

test.each(roleNames())('the type of %s has the options that its definition obeys', (name) => {
  const { options = {}, generator, withExtras } = roleFrom(name);
  const obeyed = [
    ...Object.keys(options).map((option) => option.replace(/^(start|kill|cut|heal|failover)$/, '$1Cmd')),
    ...(generator ? SEARCH : []),
    ...(withExtras ? HOOKS_OPTIONS : []),
    ...(name === 'saga' ? ['workflow'] : []),
  ];
  expect([...OWN_OPTIONS[name]].sort()).toEqual(obeyed.sort());
});

test('a role is offered its own options and the common ones, and the wide signature still takes all', async () => {
  type Some = 'ledger' | 'cardKey' | 'failFast';
  expectTypeOf<Extract<keyof OptionsFor<'hooks'>, Some>>().toEqualTypeOf<'ledger' | 'failFast'>();
  expectTypeOf<Extract<keyof OptionsFor<'agent', DescribeOptions>, Some>>().toEqualTypeOf<'cardKey'>();
  expectTypeOf<Parameters<typeof runConformance>[2]>().toEqualTypeOf<ConformanceOptions | undefined>();
  await expect(runConformance('log', 'builtin:reference', { replicas: 2 })).rejects.toThrow('has no use for it');
});

test('the type of the acts can be given without a call', () => {
  type Payment = { amount: number; to: string };
  expectTypeOf(runConformance<Payment>)
    .parameter(1)
    .extract<CreateHooks<Payment>>()
    .not.toBeNever();
  expectTypeOf(describeConformance<Payment>)
    .parameter(1)
    .extract<CreateHooks<Payment>>()
    .not.toBeNever();
  expectTypeOf(doctor<Payment>)
    .parameter(1)
    .extract<CreateHooks<Payment>>()
    .not.toBeNever();
});

test('the name of a role selects its options', () => {
  const optionsOf = <const Name>(_role: AsRole<Name>) => ({}) as OptionsFor<AsRole<Name>>;
  expectTypeOf(optionsOf('agent')).toEqualTypeOf<OptionsFor<'agent'>>();
});
