/** The effects files of extras/effects/test/corpus/effects/kinds. */
import { inCorpus } from '../../../../test/corpus.ts';
import { fileAt, twin } from '../clock/files.ts';

export const fileOf = (name: string, isFixed = false) =>
  twin(fileAt(inCorpus(`effects/kinds/${name}.effects.yaml`)), isFixed);

const MARIADB =
  'mariadb --skip-ssl -h{store.host} -P{store.port} -u{store.user} --password={store.password} {store.name} -e';

/** The service `store`, with these statements as its setup. */
export const storeOf = (kind: string, sql?: string) => ({
  kind,
  env: 'STORE_URL',
  ...(sql !== undefined && { setup: `${kind === 'mysql' ? MARIADB : 'psql -q {store.url} -c'} "${sql}"` }),
});
