/**
 * Fills in the values that a Compose file takes from `.env`, from `env_file` and from the environment, for `draft.ts`. Whatever may be secret becomes a token
 * (`secrets.ts`). A value from those sources is copied into the draft only if it says how the services reach each other (`wiring.ts`).
 *
 * A value *stays open* if it gets no token at first. The draft then finds ports and addresses by it, and `references.ts` later replaces it by its variable's
 * name. `lookup` returns the value of a variable, and a *template* is a text with `${NAME}` in it.
 */
import { relative, resolve } from 'node:path';
import { isObject } from '../../../../conformance/io/values.ts';
import { type EnvEntry, readEnvFile } from './env-file.ts';
import { ownAliasesOf } from './hosts.ts';
import { type InterpolatedPart, interpolateToParts, type Lookup, textOfParts } from './interpolation.ts';
import { mapValues, type Project, type Variables } from './project.ts';
import type { VisibleVariableValue } from './references.ts';
import { type ComposeService, composeSchema, type EnvFileField, nameValuePairsOf } from './schema.ts';
import { isCredential, type Secrets, secretSpansIn } from './secrets.ts';
import { isPortOrServiceAddress } from './wiring.ts';

/** A repository often has only a sample of a file with variables. */
const SAMPLE_ENDINGS = ['.example', '.sample', '.template', '.dist'];

/** Whether the text at `name`, in this field of a service, can get into the draft. */
const isCopied = (field: string, name: string): boolean =>
  ['environment', 'command', 'entrypoint', 'healthcheck'].includes(field) ||
  (field === 'build' && !['build', 'context', 'dockerfile', 'target'].includes(name));

export class ProjectVariables {
  private readonly project: Project;
  private readonly secrets: Secrets;
  /** The variables that stand somewhere in the place of a password, whatever their names. */
  private readonly usedAsSecret = new Set<string>();
  /** The names in `.env`, and in the like files of included projects. */
  readonly namesInFiles = new Set<string>();
  /** The values that got no token, because the draft finds its ports, folders and addresses by them. */
  readonly visibleValues: VisibleVariableValue[] = [];
  /** The paths of the files with variables that were read. */
  readonly paths = new Set<string>();
  /** Looks a variable up in the environment, and then in `.env`. */
  readonly lookup: Lookup;
  private readonly ofIncludedServices = new Map<string, Lookup>();

  /** The names of the services, and the host names that they are given. */
  private readonly hosts = new Set<string>();

  constructor(project: Project, secrets: Secrets, environment: Readonly<Record<string, string | undefined>>) {
    this.project = project;
    this.secrets = secrets;
    const values = new Map(Object.entries({ ...environment, PWD: project.folder }));
    this.lookup = this.withFile((name) => values.get(name), '.env');
  }

  /** Adds the variables that only the services of an included project have. */
  include(filesByService: ReadonlyMap<string, readonly string[]>): void {
    for (const [name, paths] of filesByService)
      if (paths.length > 0)
        this.ofIncludedServices.set(
          name,
          paths.reduce((outer, path) => this.withFile(outer, path), this.lookup),
        );
  }

  /**
   * Returns the document with its variables filled in. The first pass finds the variables that are used as passwords, so that the second hides them in all
   * places.
   */
  interpolated(document: unknown): unknown {
    const plain = this.mapTemplates(document, (name, template, lookup) =>
      textOfParts(this.inspected(name, template, lookup)),
    );
    const byName = composeSchema.safeParse(plain).data?.services ?? {};
    const services = Object.values(byName);
    for (const [name, service] of Object.entries(byName))
      for (const host of [name, ...ownAliasesOf(service)]) this.hosts.add(host);
    const entries = services.flatMap(envFilesOf).flatMap((file) => this.entriesOf(file) ?? []);
    for (const { name, template } of entries) this.inspected(name, template, this.lookup);
    return this.mapTemplates(document, (name, template, lookup, field) =>
      this.filled(name, template, lookup, !isCopied(field, name)),
    );
  }

  /** Returns the variables that a service gets from `env_file` and `environment`. */
  environmentOf(serviceName: string, service: ComposeService): Variables {
    const env = new Map<string, string>();
    const ofProject = this.ofIncludedServices.get(serviceName) ?? this.lookup;
    const lookup: Lookup = (name) => ofProject(name) ?? env.get(name);
    for (const file of envFilesOf(service)) {
      const entries = this.entriesOf(file);
      if (entries === undefined && String(file.required) !== 'false')
        this.project.guess(`${serviceName}: its env_file ${file.path} cannot be read. Add its variables under "env".`);
      for (const { name, template } of entries ?? []) {
        env.set(name, this.hiddenUnlessWiring(name, this.filled(name, template, lookup)));
      }
    }
    for (const [name, value] of nameValuePairsOf(service.environment)) {
      const isKnown = value !== undefined || ofProject(name) !== undefined || isCredential(name, '');
      if (isKnown) env.set(name, value ?? this.filled(name, `\${${name}}`, ofProject));
      else if (!env.has(name))
        this.project.guess(`${serviceName}: ${name} has no value. If it is needed, add it under "env" or "passEnv".`);
    }
    return Object.fromEntries(env);
  }

  /** Returns a lookup that also has the variables of a file. A variable that `outer` has keeps its value. */
  private withFile(outer: Lookup, path: string): Lookup {
    const own = new Map<string, string>();
    const lookup: Lookup = (name) => outer(name) ?? own.get(name);
    for (const { name, template } of this.entriesOf({ path }) ?? [])
      own.set(name, textOfParts(this.inspected(name, template, lookup)));
    for (const name of own.keys()) this.namesInFiles.add(name);
    return lookup;
  }

  private mapTemplates(
    document: unknown,
    change: (name: string, template: string, lookup: Lookup, field: string) => string,
  ): unknown {
    if (!isObject(document) || !isObject(document.services) || Array.isArray(document.services)) return document;
    const services = mapValues(document.services, (service, serviceName) => {
      const lookup = this.ofIncludedServices.get(serviceName) ?? this.lookup;
      if (!isObject(service) || Array.isArray(service)) return service;
      return mapValues(service, (value, field) =>
        mapStrings(value, field, (template, name) => change(name, template, lookup, field)),
      );
    });
    return { ...document, services };
  }

  private entriesOf({ path: written, format }: EnvFileField): readonly EnvEntry[] | undefined {
    const { files, folder, guess } = this.project;
    const wanted = resolve(folder, written);
    const candidates = [wanted, ...SAMPLE_ENDINGS.map((ending) => wanted + ending)];
    const path = candidates.find((each) => files.text(each) !== undefined);
    if (path === undefined) return undefined;
    this.paths.add(path);
    const shown = relative(folder, path);
    if (path !== wanted) guess(`${relative(folder, wanted)} is missing, so ${shown} was read. Check its values.`);
    const { entries, badLines } = readEnvFile(files.text(path) ?? '', format);
    if (badLines.length > 0)
      guess(`${shown}: these lines are no NAME=VALUE, and were left out: ${badLines.join(', ')}. Correct them.`);
    const empty = entries.filter(({ template }) => template === '').map(({ name }) => name);
    if (empty.length > 0)
      guess(
        `${shown}: these are empty: ${empty.join(', ')}. Set those that are needed in ${relative(folder, wanted)}, and draft again.`,
      );
    return entries;
  }

  /** Interpolates the value of the field `name`, and notes the variables that are its password or a part of that. */
  private inspected(name: string, template: string, lookup: Lookup): readonly InterpolatedPart[] {
    const parts = interpolateToParts(template, lookup);
    /** A password may have any character, so the places are found while a letter stands for each variable. */
    const outline = parts.map(({ text, variable }) => (variable === undefined ? text : 'x'));
    const spans = secretSpansIn(outline.join(''));
    const isWholeSecret = isCredential(name, textOfParts(parts));
    let position = 0;
    for (const [index, { variable }] of parts.entries()) {
      const isInSpan = spans.some(([start, end]) => start <= position && position < end);
      if (variable !== undefined && (isWholeSecret || isInSpan)) this.usedAsSecret.add(variable);
      position += outline[index]?.length ?? 0;
    }
    return parts;
  }

  /** Interpolates a template, with tokens for secrets. `isLayout` means that the draft does not copy the text, but finds ports, files and images by it. */
  private filled(name: string, template: string, lookup: Lookup, isLayout = false): string {
    const textOf = ({ text, variable, isUnset }: InterpolatedPart): string => {
      if (variable === undefined) return text;
      const isFromComposeFile = lookup(variable) !== text || variable === 'PWD';
      if (!isUnset && isFromComposeFile) return this.hidden(variable, text);
      if (!isUnset) return isLayout ? this.opened(variable, text) : this.hiddenUnlessWiring(variable, text);
      if (this.usedAsSecret.has(variable) || isCredential(variable, ''))
        return this.secrets.tokenFor(variable, undefined);
      this.project.guess(`${variable} is not set, so it was taken as empty. Set it in .env, and draft again.`);
      return '';
    };
    return this.inspected(name, template, lookup).map(textOf).join('');
  }

  /** Neither a name nor a form reliably tells a secret. So a value stays open only if it says how the services reach each other, and then without passwords. */
  private hiddenUnlessWiring(name: string, value: string): string {
    const isOpen = isPortOrServiceAddress(name, this.hidden(name, value), this.hosts);
    return isOpen ? this.opened(name, value) : this.secrets.tokenFor(name, value, 'setting');
  }

  private opened(name: string, value: string): string {
    const text = this.hidden(name, value);
    this.visibleValues.push({ name, text });
    return text;
  }

  private hidden(name: string, value: string): string {
    return this.usedAsSecret.has(name)
      ? this.secrets.tokenFor(name, value)
      : this.secrets.withTokensForSecrets(name, value);
  }
}

const envFilesOf = ({ env_file: files }: ComposeService): readonly EnvFileField[] =>
  [files ?? []].flat().map((file) => (typeof file === 'string' ? { path: file } : file));

/** `change` also gets the name of the string's field. In a list, that is the option before it, as in `[--password, x]`. */
function mapStrings(value: unknown, name: string, change: (text: string, name: string) => string): unknown {
  if (typeof value === 'string') return change(value, name);
  if (Array.isArray(value)) {
    const optionBefore = (index: number) => /^--[\w-]+$/.exec(String(value[index - 1]))?.[0] ?? '';
    return value.map((item, index) => mapStrings(item, optionBefore(index), change));
  }
  return isObject(value) ? mapValues(value, (field, fieldName) => mapStrings(field, fieldName, change)) : value;
}
