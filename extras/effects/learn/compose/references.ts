/**
 * The services are drafted with the real ports, folders and addresses, also those from `.env`, an `env_file` or the environment. This file then replaces each
 * such value by a token of the sort `setting`, which later becomes a reference to its variable, unless a file that is committed spells it out anyway.
 */
import { posix } from 'node:path';
import { portOfAddress } from '../../../../conformance/harness/effects-file/reader/addresses.ts';
import { type DraftedService, mapValues } from './project.ts';
import { type Secrets, withoutTokens } from './secrets.ts';

export interface VisibleVariableValue {
  /** The variable that holds it. */
  readonly name: string;
  /** With tokens for its passwords. */
  readonly text: string;
}

/** Redis must be started with the password of its clients, so such an address is made of a made-up one and the server's name. */
const LOGIN_AT_REDIS = /^rediss?:\/\/(?:default)?:[^@]+@/;

/** A path is written into the draft without `./` and a last `/`. */
const formOf = (text: string): string => (text.includes(':') ? text : posix.normalize(text).replace(/\/$/, ''));

const asWord = (text: string): string => String.raw`(?<![A-Za-z\d])${RegExp.escape(text)}(?![A-Za-z\d])`;

/** Such as `{db.user}`. It is matched as a whole, so that no value is found inside it. */
const PLACEHOLDER = String.raw`\{[\w.-]+\}`;

export class VariableReferences {
  private readonly secrets: Secrets;
  private readonly committed: string;
  /** The longest first, so that an address is replaced as a whole. */
  private readonly values: readonly VisibleVariableValue[];

  /** `committed` is the text of the Compose files, the Dockerfiles and the configurations. */
  constructor(values: readonly VisibleVariableValue[], committed: string, secrets: Secrets) {
    this.secrets = secrets;
    this.committed = committed;
    /** A single character cannot be told from the draft's own words. */
    const saysSomething = (text: string) => /\w.|.\w/.test(withoutTokens(text));
    this.values = values
      .filter(({ text }) => saysSomething(formOf(text)) && !this.isCommitted(formOf(text)))
      .toSorted((a, b) => b.text.length - a.text.length);
  }

  inServices(services: Readonly<Record<string, DraftedService>>): Record<string, DraftedService> {
    const referring = mapValues(services, (service) => this.inService(service));
    const ownPortOf = ({ env }: DraftedService) => this.secrets.secretsIn(env?.PORT ?? '');
    const isPortPassed = Object.values(referring).some((service) => ownPortOf(service).length > 0);
    /** Every service gets a variable under `passEnv`, and most would listen at this one. */
    const keepingItsPort = (service: DraftedService): DraftedService =>
      service.env === undefined || service.port === undefined
        ? service
        : { ...service, env: { PORT: '{port}', ...service.env } };
    return isPortPassed ? mapValues(referring, keepingItsPort) : referring;
  }

  /** A line under `guessed` names the variable as the Compose file does. */
  inLine(line: string): string {
    return this.replaced(line, ({ name }) => `\${${name}}`);
  }

  private inService(service: DraftedService): DraftedService {
    const { run, cwd, setup, ready, port, ports, aliases, env } = service;
    const inText = (text: string, variable?: string) => this.replaced(text, (value) => this.tokenFor(value), variable);
    return {
      ...service,
      run: run && inText(run),
      cwd: cwd && inText(cwd),
      setup: setup && inText(setup),
      ready: ready && inText(ready),
      port: port && this.inPort(port),
      ports: ports?.map((each) => this.inPort(each)),
      aliases: aliases?.map((each) => inText(each)),
      env: env && mapValues(env, inText),
    };
  }

  /** The shortest value with this port is the number itself, if a variable has that. */
  private inPort(port: number | string): number | string {
    const source = this.values.findLast(({ text }) => portOfAddress(text) === port);
    return source === undefined || this.isCommitted(String(port)) ? port : this.tokenFor(source);
  }

  /** If several variables have one value, the `preferred` one is named. */
  private replaced(text: string, replacement: (value: VisibleVariableValue) => string, preferred?: string): string {
    const values = this.values.filter((each) => !LOGIN_AT_REDIS.test(each.text));
    const pattern = new RegExp([PLACEHOLDER, ...values.map((each) => asWord(formOf(each.text)))].join('|'), 'g');
    return text.replace(pattern, (found) => {
      const sources = values.filter((each) => formOf(each.text) === found);
      const source = sources.find(({ name }) => name === preferred) ?? sources[0];
      return source === undefined ? found : replacement(source);
    });
  }

  private tokenFor({ name, text }: VisibleVariableValue): string {
    return this.secrets.tokenFor(name, text, 'setting');
  }

  private isCommitted(text: string): boolean {
    return new RegExp(asWord(text)).test(this.committed);
  }
}
