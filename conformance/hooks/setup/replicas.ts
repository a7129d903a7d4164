/**
 * How many processes of the hooks and of their service run at once. A program whose books are on a database server usually has several
 * processes in production, and a lock in its memory then protects nothing. So with a store and a ledger, the default is two.
 */
import { combinedEffort, type Effort } from '../../../properties/results/effort.ts';
import type { HooksFile } from '../file/file.ts';
import type { ServiceSource } from '../provider/vendor-service.ts';
import type { HooksSetup } from './setup.ts';
import type { NamedHooks } from './target.ts';

const USUAL_REPLICAS = 2;

/** Returns the `replicas` that the user has written for this service of the file. */
export function replicasInFile({ spec: { written } }: HooksFile, name: string): number | undefined {
  const service = written.services[name];
  return service !== undefined && 'replicas' in service ? service.replicas : undefined;
}

interface Given {
  readonly ofHooks: number | undefined;
  readonly service: ServiceSource | undefined;
  readonly hasStoreAndLedger: boolean;
}

export function replicasOf(hooks: NamedHooks, { ofHooks, service, hasStoreAndLedger }: Given): HooksSetup['replicas'] {
  const { file } = hooks.source;
  const areHooksStarted = hooks.create === undefined && hooks.isElsewhere !== true && file?.urlIn === undefined;
  const canHooksRunTwice = areHooksStarted && typeof file?.spec.server?.port !== 'number';
  const canServiceRunTwice = service?.isStarted === true && file?.service?.port === undefined;
  const byDefault = (canRunTwice: boolean): number => (canRunTwice && hasStoreAndLedger ? USUAL_REPLICAS : 1);
  return {
    asked: { ofHooks: ofHooks ?? 1, ofService: service?.replicas ?? 1 },
    usual: {
      ofHooks: ofHooks ?? byDefault(canHooksRunTwice),
      ofService: service?.replicas ?? byDefault(canServiceRunTwice),
    },
  };
}

/** Says where to write this number of replicas, for each program that has the default. */
export function howToSetReplicas(
  { source: { file } }: NamedHooks,
  { usual, asked }: HooksSetup['replicas'],
  count: number,
): string {
  const setting = `\`replicas: ${count}\``;
  const inFile = (name: string | undefined): string => `give the service ${name} of the file ${setting}`;
  const ofHooks = file === undefined ? `give the test the option ${setting}` : inFile(file.spec.ownServices[0].name);
  const ofService =
    file?.service === undefined ? `write ${setting} into the option \`provider\`` : inFile(file.service.name);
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
