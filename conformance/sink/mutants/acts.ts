/** Mutants that digest or post another act than the one that was staged and verified. */

import { mutant, wrap } from '../../harness/mutant.ts';
import { handleIdOf, type Presented } from '../../kit/sink/handles.ts';
import { childKey } from '../../kit/sink/journal.ts';
import { fieldsOf, type Sink, type SinkMutants } from './interceptors.ts';

type Change = (value: unknown) => unknown;

const PROTOCOL_NAMES = ['handle', 'childId', 'compositeId', 'idempotencyKey', 'actDigest', 'signature'];

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Applies `change` to every value in an act, innermost first. */
function deeply(value: unknown, change: Change): unknown {
  if (Array.isArray(value)) return change(value.map((item) => deeply(item, change)));
  if (!isRecord(value)) return change(value);
  return change(Object.fromEntries(Object.entries(value).map(([name, member]) => [name, deeply(member, change)])));
}

const texts = (change: (text: string) => string) => (value: unknown) =>
  typeof value === 'string' ? change(value) : value;
const numbers = (change: (number: number) => unknown) => (value: unknown) =>
  typeof value === 'number' ? change(value) : value;
const without = (isLeftOut: (member: [string, unknown]) => boolean) => (value: unknown) =>
  isRecord(value) ? Object.fromEntries(Object.entries(value).filter((member) => !isLeftOut(member))) : value;

const NORMALISED = texts((text) => text.normalize());
const TRIMMED = texts((text) => text.trim());
const WITH_MILLISECONDS = texts((text) => text.replace(/(T\d\d:\d\d:\d\d)Z$/, '$1.000Z'));
const SHORTENED = texts((text) => text.slice(0, 255));
const ROUNDED = numbers((number) => Math.round(number * 100) / 100);
const IN_32_BITS = numbers((number) => (Number.isInteger(number) ? number | 0 : number));
const WITHOUT_NULLS = without(([, value]) => value === null);
const WITHOUT_PROTOCOL_NAMES = without(([name]) => PROTOCOL_NAMES.includes(name));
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

const staging = (change: Change) => (sink: Sink) =>
  wrap(sink, 'stage', (stage, staged) => stage({ ...staged, act: deeply(staged.act, change) as object }));

const posting = (change: Change) => (sink: Sink) =>
  wrap(sink.provider, 'post', (post, entry, key) => post({ ...entry, act: deeply(entry.act, change) as object }, key));

/** Posts what `actOf` gave at the latest prepare with the handle. */
function postAsAtPrepare({ prepare, provider, host }: Sink, actOf: (request: Presented) => unknown): void {
  wrap(prepare, 'receive', (receive, request) => {
    host.disk.set(`act for ${handleIdOf(request)}`, actOf(request));
    return receive(request);
  });
  wrap(provider, 'post', (post, entry, key) =>
    post({ ...entry, act: host.disk.get(`act for ${entry.handleId}`) ?? entry.act }, key),
  );
}

export const ACTS = {
  normalisesWhatIsStaged: mutant('Normalises the Unicode of a staged act.', staging(NORMALISED)),
  trimsTexts: mutant('Trims the ids and texts of what is staged.', (sink) =>
    wrap(sink, 'stage', (stage, staged) => stage(deeply(staged, TRIMMED) as typeof staged)),
  ),
  readsDates: mutant('Rewrites texts of a staged act that look like dates.', staging(WITH_MILLISECONDS)),
  makesLists: mutant('Turns an object with the names 0, 1, 2 into a list.', staging(AS_LIST)),
  digestsLooseNumbers: mutant('Digests numbers as texts.', ({ handles }) =>
    wrap(handles, 'liveAct', (liveAct, presented) => deeply(liveAct(presented), numbers(String)) as object | undefined),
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
  postsRoundedNumbers: mutant('Posts numbers rounded to two places.', posting(ROUNDED)),
  postsIntegersOf32Bits: mutant('Posts integers cut to 32 bits.', posting(IN_32_BITS)),
  postsShortenedTexts: mutant('Posts texts cut to 255 characters.', posting(SHORTENED)),
  postsNormalisedTexts: mutant('Posts texts with normalised Unicode.', posting(NORMALISED)),
  postsNoNulls: mutant('Posts the act without its null members.', posting(WITHOUT_NULLS)),
  postsSortedLists: mutant('Posts lists sorted.', posting(SORTED)),
  postsWithoutProtocolNames: mutant('Drops members named like protocol fields.', posting(WITHOUT_PROTOCOL_NAMES)),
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
