/** How a command of the file is started: with its placeholders filled, in its folder, and led to the harness. */
import { resolve } from 'node:path';
import { filledCommand } from '../../../../io/launch/filled-command.ts';
import type { Launch } from '../../../../io/launch/process.ts';
import { filledText, PLACEHOLDER, type Values } from '../../../../io/values.ts';
import type { Spec } from '../file/spec.ts';
import { secretsOf } from '../provider/webhooks.ts';
import { environmentOf } from '../sandbox/environment.ts';
import { announceTag } from '../sandbox/janitor.ts';
import type { Deployment } from './deployment.ts';

export type Variables = Readonly<Record<string, string>>;

export interface Setting {
  readonly spec: Spec;
  readonly here: string;
  readonly deployment: Deployment;
  /** Those of the run. */
  readonly values: Values;
}

export function launchOf(setting: Setting, command: string, own: Variables, values: Values): Omit<Launch, 'kind'> {
  const { spec, here } = setting;
  const { site, dir } = setting.deployment;
  /** A variable has one value in all commands. Version 1 lets one that is only the order tell `list` which it is asked for. */
  const valuesOf = (text: string) => (spec.version === 1 && /^\{(order|id)\}$/.test(text) ? values : setting.values);
  const variables = Object.entries({ ...spec.env, ...own }).map(([name, text]) => [
    name,
    filledText(text, valuesOf(text)),
  ]);
  setting.deployment.credentials.addCommand(filledText(command, values));
  const clock = setting.deployment.followers?.clock.environment;
  return {
    command: filledCommand(command, PLACEHOLDER, values),
    cwd: resolve(here, filledText(spec.cwd ?? '.', setting.values)),
    env: environmentOf(spec, site, here, dir, Object.fromEntries(variables), { secrets: secretsOf(spec), clock }),
    dataDir: dir,
    prefix: site.network.prefix,
    tag: announceTag(site.folder),
  };
}
