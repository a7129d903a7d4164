/** The faults that the corpus records or labels. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { EXTRA_OF_FOLDER, inCorpus } from '../../test/corpus.ts';

export interface CorpusFault {
  /** The path of a folder in the corpus. */
  readonly batch: string;
  readonly name: string;
}

const filesIn = (folder: string): readonly string[] =>
  readdirSync(inCorpus(folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file));

const FILES: readonly string[] = ['', ...Object.keys(EXTRA_OF_FOLDER)].flatMap(filesIn);
const jsonIn = (path: string) => JSON.parse(readFileSync(inCorpus(path), 'utf8'));

const keysWhere = <Value>(record: Record<string, Value>, isWanted: (value: Value) => boolean): readonly string[] =>
  Object.entries(record).flatMap(([key, value]) => (isWanted(value) ? [key] : []));
const inBatch = (batch: string, names: readonly string[]): readonly CorpusFault[] =>
  names.map((name) => ({ batch, name }));

/** A `caught-by.json` has an empty entry for a right design. The file of the sinks has one record for each batch. */
function recordedIn(batch: string): readonly CorpusFault[] {
  const record: Record<string, object> = jsonIn(`${batch}/caught-by.json`);
  if (batch === 'sink')
    return Object.entries(record).flatMap(([name, faults]) => inBatch(`sink/${name}`, Object.keys(faults)));
  return inBatch(
    batch,
    keysWhere(record, (caught) => Object.keys(caught).length > 0),
  );
}

const allLabelled = (batch: string): readonly string[] => Object.keys(jsonIn(`${batch}/expected.json`));
const violatingTraces = (batch: string): readonly string[] =>
  keysWhere<object>(jsonIn(`${batch}/expected.json`), (label) => 'violated' in label);
const unsafeChanges = (batch: string): readonly string[] =>
  keysWhere<{ safe: boolean }>(jsonIn(`${batch}/plan.json`), ({ safe }) => !safe);

/** The names of the files of a batch that match, each cut to the first group of the pattern. */
const filesLike =
  (pattern: RegExp) =>
  (batch: string): readonly string[] =>
    readdirSync(inCorpus(batch)).flatMap((file) => pattern.exec(file)?.[1] ?? []);

const wrongPrograms = (path: string, field: string): readonly string[] => {
  const programs: readonly Record<string, string>[] = jsonIn(path).programs;
  return programs.flatMap((each) => (each[field] === 'wrong' ? (each.program ?? []) : []));
};

/** How the batches without a `caught-by.json` name their faults. */
const FAULTS_BY_LABEL: Readonly<Record<string, (batch: string) => readonly string[]>> = {
  /** These edits measure the advice of a report, and no test replays them. */
  advice: () => [],
  'drafts/blind': (batch) => {
    const items: readonly { id: string; expected: string }[] = jsonIn(`${batch}/expected.json`).items;
    return items.filter(({ expected }) => expected === 'fails').map(({ id }) => id);
  },
  'drafts/designs': (batch) => keysWhere<string[]>(jsonIn(`${batch}/expected.json`), (claims) => claims.length > 0),
  'drafts/proposals': unsafeChanges,
  'drafts/roles-and-peers': unsafeChanges,
  /** The programs `events`, `kept` and `parked` have no fault, and `lib` and `sql` are shared modules. */
  'effects/kinds': filesLike(/^(?!(?:events|kept|parked|lib|sql)\.)(.*)\.mjs$/),
  /** The file `agent` has no fault. */
  'effects/promises': filesLike(/^(?!agent\.)(.*)\.effects\.yaml$/),
  'effects/reports': filesLike(/^(.*\.(bad|half))\.py$/),
  party: (batch) => wrongPrograms(`${batch}/expected.json`, 'label'),
  power: (batch) => wrongPrograms(`${batch}/expectations.json`, 'is'),
  /** The programs `starter` and `siblings-started-once` have no fault, and `parallel` is a shared module. */
  'saga/reported': filesLike(/^(?!(?:starter|siblings-started-once|parallel)\.)(.*)\.py$/),
  slips: filesLike(/^(\d.*)\.\w+$/),
  systems: (batch) => keysWhere<{ right: boolean }>(jsonIn(`${batch}/expected.json`), ({ right }) => !right),
  'traces/blind': violatingTraces,
  'traces/relatives': violatingTraces,
  'traces/reported': violatingTraces,
  'wrong-models/crashes-and-messages': allLabelled,
  'wrong-models/timers-and-hidden-state': allLabelled,
};

const foldersWith = (name: RegExp): readonly string[] =>
  FILES.filter((file) => name.test(basename(file)) && !file.includes('node_modules')).map(dirname);

export function corpusFaults(): readonly CorpusFault[] {
  const recorded = foldersWith(/^caught-by\.json$/).flatMap(recordedIn);
  const labelled = Object.entries(FAULTS_BY_LABEL).flatMap(([batch, namesIn]) => inBatch(batch, namesIn(batch)));
  return [...recorded, ...labelled];
}

/** The folders that are a batch by their place, `ROLE/BATCH`. */
const BATCH_FOLDERS = FILES.filter((path) => path.split('/').length === 2 && statSync(inCorpus(path)).isDirectory());

/** The folders whose faults `corpusFaults` cannot read. A batch without labels of its own may be in the record of its role. */
export function unreadBatches(): readonly string[] {
  const read = new Set([...corpusFaults().map(({ batch }) => batch), ...Object.keys(FAULTS_BY_LABEL)]);
  const labelled = foldersWith(/^(expected|expectations|programs|first-run)\.json$/);
  const withoutRecordOfRole = BATCH_FOLDERS.filter((folder) => !read.has(dirname(folder)));
  return [...new Set([...labelled, ...withoutRecordOfRole])].filter((folder) => !read.has(folder));
}
