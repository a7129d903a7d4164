/**
 * Puts into words why a state is expected, for `accounts.ts`. The text completes a sentence such as "charge is missing although …". It depends on the form of
 * the effects file: a script that is run, a resource with requests such as prepare and commit, or named actions. `success` and `refusal` are the operations
 * that the expectation rests on. Golden reports pin the texts.
 */
import { type EffectSpec, formOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { Expectation } from './expectations.ts';

export function whyExpectedText(expectation: Expectation, effect: EffectSpec, spec: Spec): string {
  const { success, refusal } = expectation;
  if (success === undefined && refusal === undefined) return '';
  switch (formOf(spec)) {
    case 'script':
      if (success === undefined) return 'the program reported failure';
      return success.outcome === 'ended' ? 'the program has ended' : 'the program reported success';
    case 'resource':
      return resourceText(expectation, effect);
    case 'actions':
      return [success && `${success.name} was acknowledged`, refusal && `${refusal.name} was refused`]
        .filter((part) => part !== undefined)
        .join(' and ');
  }
}

function resourceText({ state, success, refusal }: Expectation, effect: EffectSpec): string {
  const resource = (success ?? refusal)?.name;
  const subject = resource === effect.name ? 'it' : resource;
  if (success === undefined) return `${subject} was refused`;
  if (success.verb === 'abort' || success.verb === 'undo') return `its ${success.verb} was acknowledged`;
  if (state === 'stands') return `${subject} was acknowledged`;
  return refusal?.verb === 'commit' ? 'its commit was refused' : 'its hold was acknowledged';
}
