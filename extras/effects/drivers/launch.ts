/**
 * Builds the launch options for a command of the effects file: its placeholders are filled, it gets its folder and its network, and its variables
 * lead it to the harness. `supervisor.ts` starts every command with these options.
 */
import { resolve } from 'node:path';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { secretsOf } from '../../../conformance/harness/mocks/webhooks.ts';
import { filledCommand } from '../../../conformance/io/launch/filled-command.ts';
import { announceTag } from '../../../conformance/io/launch/janitor.ts';
import type { Launch } from '../../../conformance/io/launch/process.ts';
import { PLACEHOLDER, type PlaceholderLookup, textWithPlaceholdersFilled } from '../../../conformance/io/values.ts';
import { environmentOf } from '../sandbox/environment.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { Deployment } from './deployment.ts';

/** Environment variables by their names. */
export type Variables = Readonly<Record<string, string>>;

/** What all commands of one run have in common. */
export interface CommandContext {
  readonly spec: Spec;
  /** The folder of the effects file. */
  readonly here: string;
  readonly deployment: Deployment;
  /** The values of the run's placeholders, such as `{dir}`. */
  readonly values: PlaceholderLookup;
}

/**
 * `commandValues` fills the placeholders of this command. It may know more than the run does, such as the order that it is asked for. A command with
 * an `instance` runs in the network of that instance, and any other in the network that all share.
 */
export function launchOptionsOf(
  setting: CommandContext,
  command: string,
  extraVariables: Variables,
  commandValues: PlaceholderLookup,
  instance?: Instance,
): Omit<Launch, 'kind'> {
  const { spec, here, deployment } = setting;
  const { site } = deployment;
  const { dir = deployment.dir, host, service } = instance ?? {};
  const local = new Map<string, unknown>(host && Object.entries({ dir, port: host.port }));
  const runValues: PlaceholderLookup = (name) => local.get(name) ?? setting.values(name);
  const values: PlaceholderLookup = (name) => local.get(name) ?? commandValues(name);
  const written = { ...(host?.hostname && { HOSTNAME: host.hostname }), ...spec.env, ...extraVariables };
  /** A variable has the same value in all commands of a run. */
  const variables = Object.fromEntries(
    Object.entries(written).map(([name, text]) => [name, textWithPlaceholdersFilled(text, runValues)]),
  );
  const ofHarness = { secrets: secretsOf(spec), clock: deployment.followers?.clock.environment };
  /** The command may contain a credential, which reports must hide. */
  deployment.credentials.addCommand(textWithPlaceholdersFilled(command, values));
  return {
    command: filledCommand(command, PLACEHOLDER, values),
    cwd: resolve(here, textWithPlaceholdersFilled(service?.cwd ?? spec.cwd ?? '.', runValues)),
    env: { ...environmentOf(spec, site, here, dir, variables, ofHarness), ...deployment.fence?.variables },
    dataDir: deployment.dir,
    prefix: (host ?? site).network.prefix,
    /** The tag marks the process, so that it is cleaned up even if the harness dies. */
    tag: announceTag(site.folder),
  };
}
