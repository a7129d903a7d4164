/**
 * Reads from a Dockerfile how its image is started, and where its files come from, for `container.ts`. A `Stage` is the state of the image after one FROM and
 * the instructions that follow it. RUN and the other instructions that only build are ignored.
 */
import { posix } from 'node:path';
import { parseUntrustedJson } from '../../../../conformance/io/values.ts';
import { interpolateToParts, textOfParts } from './interpolation.ts';
import type { Variables } from './project.ts';
import { commandWordsOf } from './words.ts';

export interface Copy {
  /** A path in the build context, or in the stage `from`. */
  readonly source: string;
  /** An absolute path in the image. It ends with a slash if it is known to be a folder. */
  readonly target: string;
  readonly from?: Stage | undefined;
}

export interface Stage {
  /** The image that it is built on, through all earlier stages. */
  readonly image: string;
  readonly workdir: string;
  readonly env: Variables;
  readonly exposed: readonly string[];
  readonly copies: readonly Copy[];
  readonly entrypoint?: readonly string[] | undefined;
  readonly command?: readonly string[] | undefined;
  /** True if the command is that of an earlier stage, so that a new ENTRYPOINT removes it. */
  readonly inheritsCommand?: boolean | undefined;
}

const stageOn = (image: string): Stage => ({ image, workdir: '/', env: {}, exposed: [], copies: [] });

/** Splits the text into instructions. It first removes heredocs, comments and empty lines, and joins continued lines. */
function instructionsOf(text: string): readonly (readonly [keyword: string, rest: string])[] {
  const lines = text
    .replace(/\r\n?/g, '\n')
    .replace(/<<-?["']?([A-Za-z_]\w*)["']?.*\n[\s\S]*?^\s*\1$/gm, '')
    .replace(/^[ \t]*(?:#.*)?\n/gm, '')
    .replace(/\\[ \t]*\n/g, '');
  return [...lines.matchAll(/^[ \t]*([A-Za-z]+)[ \t]+(.*)/gm)].map(([, keyword = '', rest = '']) => [
    keyword.toUpperCase(),
    rest.trim(),
  ]);
}

/** Returns the stage that is named `target`, or else the last one. The result is undefined if there is no such stage. */
export function stageIn(dockerfile: string, target: string | undefined, buildArguments: Variables): Stage | undefined {
  const stages: Stage[] = [];
  const indexByName = new Map<string, number>();
  const args = new Map<string, string>();
  const stageNamed = (name: string) => stages[indexByName.get(name.toLowerCase()) ?? Number(name)];
  for (const [keyword, rest] of instructionsOf(dockerfile)) {
    const stage = stages.at(-1);
    const known = new Map([...args, ...Object.entries(stage?.env ?? {})]);
    const expanded = (text: string) => textOfParts(interpolateToParts(text, (name) => known.get(name)));
    const words = (listIn(rest) ?? commandWordsOf(rest)).map(expanded);
    if (keyword === 'ARG') {
      const given = new Map(Object.entries(buildArguments));
      for (const [name = '', value] of words.map((word) => word.split(/=(.*)/s)))
        args.set(name, given.get(name) ?? value ?? args.get(name) ?? '');
    } else if (keyword === 'FROM') {
      const [image = '', , name] = words.filter((word) => !word.startsWith('--'));
      stages.push({ ...(stageNamed(image) ?? stageOn(image)), inheritsCommand: true });
      if (name !== undefined) indexByName.set(name.toLowerCase(), stages.length - 1);
    } else if (stage !== undefined) {
      const copies = /^(?:COPY|ADD)$/.test(keyword) ? copiesOf(words, stage, stageNamed) : [];
      const changes = changesOf(keyword, rest, words, stage);
      stages[stages.length - 1] = { ...stage, ...changes, copies: [...stage.copies, ...copies] };
    }
  }
  return target === undefined ? stages.at(-1) : stageNamed(target);
}

function listIn(text: string): readonly string[] | undefined {
  const value = parseUntrustedJson(text);
  return Array.isArray(value) ? value.map(String) : undefined;
}

function changesOf(keyword: string, rest: string, words: readonly string[], stage: Stage): Partial<Stage> {
  const command = listIn(rest) ?? ['/bin/sh', '-c', rest];
  const [first = '', ...others] = words;
  switch (keyword) {
    case 'WORKDIR':
      return { workdir: posix.resolve(stage.workdir, first) };
    case 'EXPOSE':
      return { exposed: [...stage.exposed, ...words] };
    case 'CMD':
      return { command, inheritsCommand: false };
    case 'ENTRYPOINT':
      return { entrypoint: command, command: stage.inheritsCommand ? undefined : stage.command };
    case 'ENV': {
      const pairs = first.includes('=') ? words.map((word) => word.split(/=(.*)/s)) : [[first, others.join(' ')]];
      return { env: { ...stage.env, ...Object.fromEntries(pairs.map(([name = '', value = '']) => [name, value])) } };
    }
    default:
      return {};
  }
}

function copiesOf(words: readonly string[], stage: Stage, stageNamed: (name: string) => Stage | undefined): Copy[] {
  const fromName = words.find((word) => word.startsWith('--from='))?.slice('--from='.length);
  const from = fromName === undefined ? undefined : (stageNamed(fromName) ?? stageOn(fromName));
  const paths = words.filter((word) => !word.startsWith('--'));
  const written = paths.at(-1) ?? '';
  const absolute = posix.resolve(stage.workdir, written);
  const isFolder = written.endsWith('/') || absolute === stage.workdir || paths.length > 2;
  const target = isFolder ? posix.join(absolute, '/') : absolute;
  return paths.slice(0, -1).map((source) => ({ source, target, from }));
}
