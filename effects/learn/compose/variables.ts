/** The values that a Compose file takes from `.env`, from `env_file` and from the environment, with tokens for their secrets. */
import { relative, resolve } from 'node:path';
import { isObject } from '../../../io/values.ts';
import { type EnvEntry, readEnvFile } from './env-file.ts';
import { joined, type Lookup, type Piece, piecesOf } from './interpolation.ts';
import { mapValues, type Project, type Variables } from './project.ts';
import { type ComposeService, composeSchema, pairsOf } from './schema.ts';
import { isCredential, type Secrets, secretSpansIn } from './secrets.ts';

/** A repository often has only a sample of a file with variables. */
const SAMPLE_ENDINGS = ['.example', '.sample', '.template', '.dist'];

export class ProjectVariables {
  private readonly project: Project;
  private readonly secrets: Secrets;
  private readonly values: Map<string, string | undefined>;
  /** The variables that stand somewhere in the place of a password, whatever their names. */
  private readonly usedAsSecret = new Set<string>();
  private readonly lookup: Lookup = (name) => this.values.get(name);

  constructor(project: Project, secrets: Secrets, environment: Readonly<Record<string, string | undefined>>) {
    this.project = project;
    this.secrets = secrets;
    this.values = new Map(Object.entries({ ...environment, PWD: project.folder }));
    for (const { name, template } of this.entriesOf('.env') ?? [])
      if (environment[name] === undefined) this.values.set(name, joined(this.inspected(name, template, this.lookup)));
  }

  /** The first pass finds the variables that are used as passwords, so that the second hides them in all places. */
  interpolated(document: unknown): unknown {
    const plain = mapStrings(document, '', (template, name) => joined(this.inspected(name, template, this.lookup)));
    const services = Object.values(composeSchema.safeParse(plain).data?.services ?? {});
    const entries = services.flatMap(envFilesOf).flatMap((path) => this.entriesOf(path) ?? []);
    for (const { name, template } of entries) this.inspected(name, template, this.lookup);
    return mapStrings(document, '', (template, name) => this.filled(name, template, this.lookup));
  }

  /** What a service gets from `env_file` and `environment`. */
  environmentOf(serviceName: string, service: ComposeService): Variables {
    const env = new Map<string, string>();
    const lookup: Lookup = (name) => this.values.get(name) ?? env.get(name);
    for (const path of envFilesOf(service)) {
      const entries = this.entriesOf(path);
      if (entries === undefined)
        this.project.guess(`${serviceName}: its env_file ${path} cannot be read. Add its variables under "env".`);
      for (const { name, template } of entries ?? []) {
        const value = this.filled(name, template, lookup);
        env.set(name, this.hidden(name, value));
      }
    }
    for (const [name, value] of pairsOf(service.environment)) {
      const isKnown = value !== undefined || this.values.has(name) || isCredential(name, '');
      if (isKnown) env.set(name, value ?? this.filled(name, `\${${name}}`, this.lookup));
      else if (!env.has(name))
        this.project.guess(`${serviceName}: ${name} has no value. If it is needed, add it under "env" or "passEnv".`);
    }
    return Object.fromEntries(env);
  }

  private entriesOf(written: string): readonly EnvEntry[] | undefined {
    const { files, folder, guess } = this.project;
    const wanted = resolve(folder, written);
    const candidates = [wanted, ...SAMPLE_ENDINGS.map((ending) => wanted + ending)];
    const path = candidates.find((each) => files.text(each) !== undefined);
    if (path === undefined) return undefined;
    const shown = relative(folder, path);
    if (path !== wanted) guess(`${relative(folder, wanted)} is missing, so ${shown} was read. Check its values.`);
    const { entries, badLines } = readEnvFile(files.text(path) ?? '');
    if (badLines.length > 0)
      guess(`${shown}: these lines are no NAME=VALUE, and were left out: ${badLines.join(', ')}. Correct them.`);
    return entries;
  }

  /** Interpolates the value of the field `name`, and notes the variables that are its password or a part of that. */
  private inspected(name: string, template: string, lookup: Lookup): readonly Piece[] {
    const pieces = piecesOf(template, lookup);
    /** A password may have any character, so the places are found while a letter stands for each variable. */
    const outline = pieces.map(({ text, variable }) => (variable === undefined ? text : 'x'));
    const spans = secretSpansIn(outline.join(''));
    const isWholeSecret = isCredential(name, joined(pieces));
    let position = 0;
    for (const [index, { variable }] of pieces.entries()) {
      const isInSpan = spans.some(([start, end]) => start <= position && position < end);
      if (variable !== undefined && (isWholeSecret || isInSpan)) this.usedAsSecret.add(variable);
      position += outline[index]?.length ?? 0;
    }
    return pieces;
  }

  private filled(name: string, template: string, lookup: Lookup): string {
    const textOf = ({ text, variable, isUnset }: Piece): string => {
      if (variable === undefined) return text;
      if (!isUnset) return this.hidden(variable, text);
      if (this.usedAsSecret.has(variable) || isCredential(variable, ''))
        return this.secrets.tokenFor(variable, undefined);
      this.project.guess(`${variable} is not set, so it was taken as empty. Set it in .env, and draft again.`);
      return '';
    };
    return this.inspected(name, template, lookup).map(textOf).join('');
  }

  private hidden(name: string, value: string): string {
    return this.usedAsSecret.has(name) ? this.secrets.tokenFor(name, value) : this.secrets.hidden(name, value);
  }
}

const envFilesOf = ({ env_file: files }: ComposeService): readonly string[] =>
  [files ?? []].flat().map((file) => (typeof file === 'string' ? file : file.path));

/** `change` also gets the name of the string's field. In a list, that is the option before it, as in `[--password, x]`. */
function mapStrings(value: unknown, name: string, change: (text: string, name: string) => string): unknown {
  if (typeof value === 'string') return change(value, name);
  if (Array.isArray(value)) {
    const optionBefore = (index: number) => /^--[\w-]+$/.exec(String(value[index - 1]))?.[0] ?? '';
    return value.map((item, index) => mapStrings(item, optionBefore(index), change));
  }
  return isObject(value) ? mapValues(value, (field, fieldName) => mapStrings(field, fieldName, change)) : value;
}
