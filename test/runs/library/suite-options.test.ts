import { expect, test } from 'vitest';
import { RUNNER_OPTIONS } from '../../../runs/library/suite-options.ts';
import { sources } from '../../sources.ts';
import { OPTION_ROWS } from './option-rows.ts';

/** A type's name, what it extends or equals, and its body if it has one. */
const DECLARATION = /^export (?:interface|type) (\w+)([^{;]*)(?:;|\{\}|\{\n(.*?)^\})/gms;
const MEMBER = /^ {2}(?:readonly )?(\w+)\??(?:\(|: (.*))/gm;
const FILES_OF_OPTIONS = /^(runs\/(library|store)\/|conformance\/harness\/hooks-options)/;

/** The options that this type declares, with paths such as `ledger.maxFunds` for nested ones. */
function optionsOf(type: string, code: string): readonly string[] {
  const [, , bases = '', body = ''] = [...code.matchAll(DECLARATION)].find(([, name]) => name === type) ?? [];
  const optionsIn = (text: string) => (text.match(/\b[A-Z]\w+/g) ?? []).flatMap((name) => optionsOf(name, code));
  const own = [...body.matchAll(MEMBER)].flatMap(([, name = '', value = '']) => {
    const nested = value.includes('=>') ? [] : optionsIn(value);
    return [name, ...nested.map((member) => `${name}.${member}`)];
  });
  return [...new Set([...optionsIn(bases), ...own])];
}

const code = sources()
  .filter(({ path }) => FILES_OF_OPTIONS.test(path))
  .map(({ text }) => text)
  .join('\n');
const withRow = [...OPTION_ROWS.keys(), ...Object.keys(RUNNER_OPTIONS)];

test('each option of a suite says in suite-options.ts whether it affects the effort', () => {
  expect(optionsOf('DescribeOptions', code).toSorted()).toEqual(withRow.toSorted());
});

test('a new member of the ledger would be missed', () => {
  const changed = code.replace('export interface Ledger {\n', '$&  readonly accounts?: number;\n');
  expect(optionsOf('DescribeOptions', changed).filter((name) => !withRow.includes(name))).toEqual(['ledger.accounts']);
});
