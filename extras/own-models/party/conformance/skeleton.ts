/**
 * Implements `finality init party`: it fills a template of `starters/party/` with the events, fields and first state of a role. A template has
 * placeholders such as `%EVENTS%`, whose names are the keys that `partsOf` returns.
 */
import { readFileSync } from 'node:fs';
import { pathInPackage } from '../../../../conformance/io/package-files.ts';
import { eventText } from '../../../../model/system/data.ts';
import { toJsonForm } from '../json-form.ts';
import { hasStates, STATE_FIELD } from '../state.ts';
import type { TestedRole } from '../tested-role.ts';

export interface Language {
  readonly extension: string;
  readonly comment: string;
  /** `build` compiles the program, and `run` is the target that runs it. FILE stands for the skeleton, and NAME for FILE without its extension. */
  readonly build?: string;
  readonly run: string;
  /** Returns the lines of the branch for one type of event. `note` is a comment to put into it. */
  branch(type: string, note: string): readonly string[];
}

export const LANGUAGES: Readonly<Record<string, Language>> = {
  typescript: {
    extension: 'ts',
    comment: '//',
    run: 'stdio:"node FILE"',
    branch: (type, note) => [`case ${JSON.stringify(type)}:`, `  ${note}`, '  break;'],
  },
  python: {
    extension: 'py',
    comment: '#',
    run: 'stdio:"python3 FILE"',
    branch: (type, note) => [`if event["type"] == ${JSON.stringify(type)}:`, `    ${note}`, '    pass'],
  },
  go: {
    extension: 'go',
    comment: '//',
    build: 'go build -o NAME FILE',
    run: 'stdio:./NAME',
    branch: (type, note) => [`case ${JSON.stringify(type)}:`, `\t${note}`],
  },
};

/** Keeps a line break or the end of a comment in the model's names from turning the rest into code. */
const inComment = (text: string): string => text.replace(/[\r\n\u2028\u2029]+/g, ' ').replaceAll('*/', '* /');

/** Returns a value's JSON as a string literal that TypeScript, Python and Go read alike. */
const jsonLiteral = (value: unknown): string => JSON.stringify(JSON.stringify(value));

function partsOf(tested: TestedRole, { comment, branch }: Language): Readonly<Record<string, readonly string[]>> {
  const { graph } = tested.searched;
  const { definition, seats } = tested;
  const machine = tested.machineOf(seats[0]?.id ?? '');
  const examples = new Map<string, string>();
  const timers = new Set<string>();
  const promises = new Set<string>();
  for (const { stimulus } of graph.transitions) {
    if (stimulus.kind === 'timer') timers.add(`"${stimulus.timer.name}" lasts ${stimulus.timer.ms} ms.`);
    else if (stimulus.kind === 'promise') promises.add(`"${machine.nameOf(String(stimulus.event.actorId))}"`);
    else if ('event' in stimulus && !examples.has(stimulus.event.type)) {
      const source = stimulus.kind === 'message' ? `from ${stimulus.event.from}` : 'which happens by itself';
      examples.set(stimulus.event.type, `For example ${eventText(stimulus.event)}, ${source}.`);
    }
  }
  const { value } = graph.viewOf(0, 0);
  const context = machine.firstContext;
  const fields = Object.fromEntries(tested.fields.map((field) => [field, toJsonForm(context[field])]));
  const { durable = [] } = definition;
  const note = (text: string): string => `${comment} ${inComment(text)}`;
  const notes = (texts: Iterable<string>, ifNone: string): readonly string[] =>
    ([...texts].length === 0 ? [ifNone] : [...texts].slice(0, 20)).map(note);
  return {
    ROLE: [tested.name],
    FIRST_STATE: [jsonLiteral({ value: hasStates(value) ? value : null, context: fields })],
    DURABLE: [
      (durable === true ? [STATE_FIELD, ...tested.fields] : durable).map((each) => JSON.stringify(each)).join(', '),
    ],
    EVENTS: [...examples].flatMap(([type, example]) => branch(type, note(example))),
    TIMERS: notes(
      [...timers].map((each) => `The model's timer ${each}`),
      'The model has no timers.',
    ),
    PROMISES: notes(
      [...promises].map((each) => `The model invokes ${each}.`),
      'The model invokes no promises.',
    ),
  };
}

/** A placeholder that stands alone in its line becomes any number of lines with its indentation. */
export function skeletonOf(tested: TestedRole, language: Language): string {
  const parts = partsOf(tested, language);
  const template = readFileSync(pathInPackage(`starters/party/party.${language.extension}.template`), 'utf8');
  return template.replace(/^([ \t]*)%([A-Z_]+)%\n|%([A-Z_]+)%/gm, (_, indent, block, word) =>
    word === undefined ? (parts[block] ?? []).map((line) => `${indent}${line}\n`).join('') : (parts[word]?.[0] ?? ''),
  );
}
