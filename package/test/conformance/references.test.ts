/** A reference can be read as one: it knows no mutant. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mutant, mutator, wrap } from '../../../conformance/harness/mutant.ts';
import { SINK } from '../../../conformance/sink/role.ts';
import { MUTANTS as OF_AGENT } from '../../../extras/a2a/test/agent/mutants.ts';
import { MUTANTS as OF_DELEGATOR } from '../../../extras/a2a/test/delegator/mutants.ts';
import { LOG } from '../../../extras/production/conformance/log/role.ts';
import { SAGA } from '../../../extras/sagas/conformance/role.ts';

const namesIn = (rows: readonly { readonly name: string }[] = []) => rows.map(({ name }) => name.replace(/^\w+\+/, ''));

test.each([
  ['conformance/kit/sink', namesIn(SINK.mutants)],
  ['extras/production/conformance/log/reference', namesIn(LOG.mutants)],
  ['extras/sagas/conformance/reference', namesIn(SAGA.mutants)],
  ['examples/a2a/delegator', Object.keys(OF_DELEGATOR)],
  ['examples/a2a/agent', Object.keys(OF_AGENT)],
])('no file of %s names a mutant', (path, names) => {
  const folder = new URL(`../../../${path}/`, import.meta.url);
  const named = new RegExp(`\\b(mutants?|${names.join('|')})\\b`, 'gi');
  const files = readdirSync(folder).filter((file) => file.endsWith('.ts'));
  expect(Math.min(files.length, names.length)).toBeGreaterThan(0);
  expect(files.flatMap((file) => readFileSync(new URL(file, folder), 'utf8').match(named) ?? [])).toEqual([]);
});

test('mutants compose in the order of their table, once each, and change only their own instance', () => {
  class Reference {
    step(text: string): string {
      return text;
    }
  }
  const adding = (letter: string) =>
    mutant<Reference>(`Adds ${letter}.`, (reference) => wrap(reference, 'step', (step, text) => step(text) + letter));
  const mutate = mutator({ a: adding('a'), b: adding('b'), c: adding('c') }, ['b', 'a', 'b']);
  expect(mutate(new Reference()).step('>')).toBe('>ab');
  expect(new Reference().step('>')).toBe('>');
});
