/**
 * Habits of what lies between a sink and its provider: the act that is posted is not quite the one that was verified.
 */
import type { CreateTarget, TargetHost } from '../../../process/targets/in-process.ts';
import type { Habit, Habits } from './habits.ts';

type Json = Readonly<Record<string, unknown>>;

/** Longer texts do not fit into a column of the usual size. */
const LONGEST_TEXT = 255;
const PROTOCOL_NAMES: readonly string[] = [
  'handle',
  'childId',
  'compositeId',
  'idempotencyKey',
  'actDigest',
  'signature',
];

/** What becomes of one value; members and items are changed before what they are in. */
const POSTED: Partial<Readonly<Record<Habit, (value: unknown) => unknown>>> = {
  postsRoundedNumbers: (value) => (typeof value === 'number' ? Math.round(value * 100) / 100 : value),
  postsIntegersOf32Bits: (value) => (Number.isInteger(value) ? Number(value) | 0 : value),
  postsShortenedTexts: (value) => (typeof value === 'string' ? value.slice(0, LONGEST_TEXT) : value),
  postsNormalisedTexts: (value) => (typeof value === 'string' ? value.normalize() : value),
  postsNoNulls: (value) => without(value, (_, member) => member === null),
  postsSortedLists: (value) => (Array.isArray(value) ? value.toSorted() : value),
  postsWithoutProtocolNames: (value) => without(value, (name) => PROTOCOL_NAMES.includes(name)),
};

const ACT_HABITS: readonly Habit[] = [
  ...(Object.keys(POSTED) as Habit[]),
  'postsTheHint',
  'normalisesWhatIsStaged',
  'sortsNamesByCodePoint',
  'digestsWhatWasStagedFirst',
];

/** The sink as it is, where it has none of them. */
export function withActHabits(create: CreateTarget, habits: Habits): CreateTarget {
  if (!ACT_HABITS.some((habit) => habits[habit])) return create;
  return async (host) => {
    const acts = new Acts(host, habits);
    const call: TargetHost['call'] = (method, params) =>
      host.call(method, method === 'world.post' ? acts.posted(params as Posted) : params);
    const sink = await create({ ...host, call });
    return {
      handle: async (method, params) => {
        if (method === 'sink.stage') return sink.handle(method, acts.staged(params as Staged));
        if (method !== 'sink.prepare') return sink.handle(method, params);
        return acts.refusal(params as Presented) ?? sink.handle(method, params);
      },
      close: () => sink.close?.(),
    };
  };
}

interface Staged {
  readonly compositeId: string;
  readonly childId: string;
  readonly act: Json;
}
interface Posted extends Staged {
  readonly handleId: string;
}
interface Presented extends Omit<Staged, 'act'> {
  readonly hint?: unknown;
  readonly handle: { readonly handleId?: unknown };
}

class Acts {
  private readonly host: TargetHost;
  private readonly habits: Habits;

  constructor(host: TargetHost, habits: Habits) {
    this.host = host;
    this.habits = habits;
  }

  /** What the sink is given to keep. */
  staged({ compositeId, childId, act }: Staged): Staged {
    const { habits, host } = this;
    const name = `act of ${compositeId} ${childId}`;
    const first = (host.disk.get(`first ${name}`) as Json | undefined) ?? act;
    host.disk.set(`first ${name}`, first);
    host.disk.set(`last ${name}`, act);
    const kept = habits.digestsWhatWasStagedFirst ? first : act;
    const isNormalised = habits.normalisesWhatIsStaged;
    return { compositeId, childId, act: isNormalised ? (changed(kept, normalised) as Json) : kept };
  }

  /** It takes the digest of names in another order for the digest of another act. */
  refusal({ compositeId, childId, handle, hint }: Presented): object | undefined {
    const { disk } = this.host;
    const act = disk.get(`last act of ${compositeId} ${childId}`);
    disk.set(`verified for ${String(handle.handleId)}`, act);
    disk.set(`hint of ${String(handle.handleId)}`, hint);
    const isOther = this.habits.sortsNamesByCodePoint && act !== undefined && !isInOneOrder(act);
    return isOther ? { decision: 'REJECTED', reasonCode: 'EF-023' } : undefined;
  }

  posted(params: Posted): object {
    const { habits, host } = this;
    const { handleId } = params;
    let act: unknown = params.act;
    if (habits.postsTheHint) act = host.disk.get(`hint of ${handleId}`) ?? act;
    if (habits.digestsWhatWasStagedFirst) act = host.disk.get(`verified for ${handleId}`) ?? act;
    for (const [habit, change] of Object.entries(POSTED)) if (habits[habit as Habit]) act = changed(act, change);
    return { ...params, act };
  }
}

const normalised = (value: unknown): unknown => (typeof value === 'string' ? value.normalize() : value);

function changed(value: unknown, change: (value: unknown) => unknown): unknown {
  if (Array.isArray(value)) return change(value.map((item) => changed(item, change)));
  if (typeof value !== 'object' || value === null) return change(value);
  return change(Object.fromEntries(Object.entries(value).map(([name, member]) => [name, changed(member, change)])));
}

function without(value: unknown, isLeftOut: (name: string, member: unknown) => boolean): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).filter(([name, member]) => !isLeftOut(name, member)));
}

/** Whether the names of every object are in the same order by UTF-16 code unit and by code point. */
function isInOneOrder(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  const names = Array.isArray(value) ? [] : Object.keys(value);
  const byCodePoint = names.toSorted((one, other) => Buffer.compare(Buffer.from(one), Buffer.from(other)));
  return (
    names.toSorted().every((name, index) => name === byCodePoint[index]) && Object.values(value).every(isInOneOrder)
  );
}
