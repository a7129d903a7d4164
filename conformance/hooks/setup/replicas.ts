/**
 * Decides how many processes of the hooks and of their service run at once. A program whose books are on a database server usually has several
 * processes in production, and a lock in its memory then protects nothing. So with a store and a ledger, the default is two.
 */
import { combinedEffort, type Effort } from '../../../properties/results/effort.ts';
import type { ServiceSource } from '../provider/vendor-service.ts';
import { areProcesses, type Description, type HooksProgram } from './description.ts';
import type { HooksSetup } from './setup.ts';

const USUAL_REPLICAS = 2;

/** Only a program that the harness starts on a free port can run twice. */
export function replicasOf(description: Description, service: ServiceSource | undefined): HooksSetup['replicas'] {
  const { hooks, replicas, database, ledger } = description;
  const hasStoreAndLedger = database !== undefined && ledger !== undefined;
  const byDefault = (canRunTwice: boolean): number => (canRunTwice && hasStoreAndLedger ? USUAL_REPLICAS : 1);
  return {
    asked: { ofHooks: replicas ?? 1, ofService: service?.replicas ?? 1 },
    usual: {
      ofHooks: replicas ?? byDefault(areProcesses(hooks) && hooks.port === undefined),
      ofService: service?.replicas ?? byDefault(service?.isStarted === true && service.port === undefined),
    },
  };
}

/** Says where to write this number of replicas, for each program that has the default. Only the programs of an effects file have names. */
export function howToSetReplicas(
  hooks: HooksProgram,
  service: ServiceSource | undefined,
  { usual, asked }: HooksSetup['replicas'],
  count: number,
): string {
  const setting = `\`replicas: ${count}\``;
  const inFile = (name: string | undefined) => name && `give the service ${name} of the file ${setting}`;
  const ofHooks = inFile(hooks.environment?.name) ?? `give the test the option ${setting}`;
  const ofService = inFile(service?.environment?.name) ?? `write ${setting} into the option \`provider\``;
  return [
    ...(usual.ofService > asked.ofService ? [ofService] : []),
    ...(usual.ofHooks > asked.ofHooks ? [ofHooks] : []),
  ].join(', and ');
}

/** What a policy of the CI gate can demand of the replicas. Policies store these names. */
export function effortOfReplicas({ usual: { ofHooks, ofService } }: HooksSetup['replicas']): Effort {
  const effortOf = (option: string, count: number): Effort =>
    count === 1 ? {} : { with: [option], atLeast: { [`processes (see ${option})`]: count } };
  return combinedEffort(effortOf('provider.replicas', ofService), effortOf('replicas', ofHooks));
}
