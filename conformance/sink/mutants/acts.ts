/**
 * Mutants that digest or post another act than the one that was staged and verified. Most of them change the act as a careless database or JSON
 * library would, for example by rounding its numbers. A `Change` is applied to every value inside the act. The `hint` of a prepare is the coordinator's
 * untrusted copy of the act.
 */

import { mutant, wrap } from '../../harness/mutant.ts';
import { handleIdOf, type RequestWithHandle } from '../../kit/sink/handles.ts';
import { childKey } from '../../kit/sink/journal.ts';
import { fieldsOf, type Sink, type SinkMutants } from './interceptors.ts';

type Change = (value: unknown) => unknown;

/** Fields of the protocol, whose names an act may happen to have too. */
const PROTOCOL_NAMES = ['handle', 'childId', 'compositeId', 'idempotencyKey', 'actDigest', 'signature'];

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Applies `change` to every value in an act, innermost first. */
function mapValues(value: unknown, change: Change): unknown {
  if (Array.isArray(value)) return change(value.map((item) => mapValues(item, change)));
  if (!isRecord(value)) return change(value);
  return change(Object.fromEntries(Object.entries(value).map(([name, field]) => [name, mapValues(field, change)])));
}

/** The next three helpers make a `Change` that affects only strings, only numbers, or only the fields of objects. */
const mapStrings = (change: (text: string) => string) => (value: unknown) =>
  typeof value === 'string' ? change(value) : value;
const mapNumbers = (change: (number: number) => unknown) => (value: unknown) =>
  typeof value === 'number' ? change(value) : value;
const dropFields = (isLeftOut: (field: [string, unknown]) => boolean) => (value: unknown) =>
  isRecord(value) ? Object.fromEntries(Object.entries(value).filter((field) => !isLeftOut(field))) : value;

const NORMALISED = mapStrings((text) => text.normalize());
const TRIMMED = mapStrings((text) => text.trim());
const WITH_MILLISECONDS = mapStrings((text) => text.replace(/(T\d\d:\d\d:\d\d)Z$/, '$1.000Z'));
const SHORTENED = mapStrings((text) => text.slice(0, 255));
const ROUNDED = mapNumbers((number) => Math.round(number * 100) / 100);
const IN_32_BITS = mapNumbers((number) => (Number.isInteger(number) ? number | 0 : number));
const WITHOUT_NULLS = dropFields(([, value]) => value === null);
const WITHOUT_PROTOCOL_NAMES = dropFields(([name]) => PROTOCOL_NAMES.includes(name));
const SORTED: Change = (value) => (Array.isArray(value) ? value.toSorted() : value);
const AS_LIST: Change = (value) => {
  const names = isRecord(value) ? Object.keys(value) : [];
  return names.length > 0 && names.every((name, at) => name === String(at)) ? Object.values(value as object) : value;
};

/** Whether the names of every object have the same order by UTF-16 code unit and by code point. */
function hasOneOrder(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  const names = Array.isArray(value) ? [] : Object.keys(value);
  const byCodePoint = names.toSorted((one, other) => Buffer.compare(Buffer.from(one), Buffer.from(other)));
  return names.toSorted().every((name, at) => name === byCodePoint[at]) && Object.values(value).every(hasOneOrder);
}

/** The next two helpers make a mutant that changes the act when it is staged, or when it is posted. */
const changingWhenStaged = (change: Change) => (sink: Sink) =>
  wrap(sink, 'stage', (stage, staged) => stage({ ...staged, act: mapValues(staged.act, change) as object }));

const changingWhenPosted = (change: Change) => (sink: Sink) =>
  wrap(sink.provider, 'post', (post, entry, key) =>
    post({ ...entry, act: mapValues(entry.act, change) as object }, key),
  );

/** Makes the sink post what `actOf` has returned at the latest prepare with the handle. The value is kept on the disk, so it survives a crash. */
function postAsAtPrepare({ prepare, provider, host }: Sink, actOf: (request: RequestWithHandle) => unknown): void {
  wrap(prepare, 'receive', (receive, request) => {
    host.disk.set(`act for ${handleIdOf(request)}`, actOf(request));
    return receive(request);
  });
  wrap(provider, 'post', (post, entry, key) =>
    post({ ...entry, act: host.disk.get(`act for ${entry.handleId}`) ?? entry.act }, key),
  );
}

export const ACTS = {
  normalisesWhatIsStaged: mutant('Normalises the Unicode of a staged act.', changingWhenStaged(NORMALISED)),
  trimsTexts: mutant('Trims the ids and texts of what is staged.', (sink) =>
    wrap(sink, 'stage', (stage, staged) => stage(mapValues(staged, TRIMMED) as typeof staged)),
  ),
  readsDates: mutant('Rewrites texts of a staged act that look like dates.', changingWhenStaged(WITH_MILLISECONDS)),
  makesLists: mutant('Turns an object with the names 0, 1, 2 into a list.', changingWhenStaged(AS_LIST)),
  // `liveAct` returns the staged act, against which the sink verifies a handle. EF-023 is the code for a wrong digest.
  digestsLooseNumbers: mutant('Digests numbers as texts.', ({ handles }) =>
    wrap(
      handles,
      'liveAct',
      (liveAct, presented) => mapValues(liveAct(presented), mapNumbers(String)) as object | undefined,
    ),
  ),
  sortsNamesByCodePoint: mutant('Sorts names by code point for the digest, not by UTF-16 code unit.', ({ handles }) =>
    wrap(handles, 'verify', (verify, asked) => (hasOneOrder(handles.liveAct(asked)) ? verify(asked) : 'EF-023')),
  ),
  digestsWhatWasStagedFirst: mutant('Verifies the act that was staged first, and posts the latest.', (sink) => {
    postAsAtPrepare(sink, (request) => sink.host.disk.get(`last act of ${childKey(request)}`));
    wrap(sink, 'stage', (stage, staged) => {
      sink.host.disk.set(`last act of ${childKey(staged)}`, staged.act);
      return sink.journal.staged.has(sink.journal.keyOf(staged)) ? {} : stage(staged);
    });
  }),
  stagesByChildOnly: mutant('Keeps staged acts by the name of the child alone.', (sink) => {
    wrap(sink, 'stage', (stage, staged) => {
      sink.host.disk.set(`act of ${staged.childId}`, staged.act);
      return stage(staged);
    });
    wrap(
      sink.handles,
      'liveAct',
      (liveAct, child) => liveAct(child) && fieldsOf(sink.host.disk.get(`act of ${child.childId}`)),
    );
  }),
  changesWhatIsPrepared: mutant('Lets a later stage replace the act of a promise.', (sink) =>
    wrap(sink, 'stage', (stage, staged) => {
      const entry = sink.journal.get(staged);
      if (entry?.state === 'PREPARED') sink.journal.put({ ...entry, act: staged.act });
      return stage(staged);
    }),
  ),
  takesTheActAfterItReserved: mutant('Reads the act again after it has reserved.', ({ prepare, journal }) =>
    wrap(prepare, 'promise', (promise, entry) =>
      promise({ ...entry, act: journal.staged.get(journal.keyOf(entry)) ?? entry.act }),
    ),
  ),
  postsRoundedNumbers: mutant('Posts numbers rounded to two places.', changingWhenPosted(ROUNDED)),
  postsIntegersOf32Bits: mutant('Posts integers cut to 32 bits.', changingWhenPosted(IN_32_BITS)),
  postsShortenedTexts: mutant('Posts texts cut to 255 characters.', changingWhenPosted(SHORTENED)),
  postsNormalisedTexts: mutant('Posts texts with normalised Unicode.', changingWhenPosted(NORMALISED)),
  postsNoNulls: mutant('Posts the act without its null members.', changingWhenPosted(WITHOUT_NULLS)),
  postsSortedLists: mutant('Posts lists sorted.', changingWhenPosted(SORTED)),
  postsWithoutProtocolNames: mutant(
    'Drops members named like protocol fields.',
    changingWhenPosted(WITHOUT_PROTOCOL_NAMES),
  ),
  postsTheHint: mutant("Verifies the staged act, and posts the coordinator's hint.", (sink) =>
    postAsAtPrepare(sink, ({ hint }) => hint),
  ),
  postsTheLastActOfTheComposite: mutant("Posts the act of the composite's last child.", ({ provider, journal }) =>
    wrap(provider, 'post', (post, entry, key) => {
      const { act } = journal.all().findLast(({ compositeId }) => compositeId === entry.compositeId) ?? entry;
      return post({ ...entry, act }, key);
    }),
  ),
} satisfies SinkMutants;
