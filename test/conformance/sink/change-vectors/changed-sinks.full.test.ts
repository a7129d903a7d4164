/** A sink with a change follows the draft with that change, and the sink without it does not. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { referenceSink } from '../../../../conformance/sink/builtin.ts';
import type { ChangeVector, ChangeVectors } from '../../../../properties/results/result.ts';
import { sinkOnVectors } from '../../../../runs/library/sink-on-vectors.ts';
import { KNOWN } from '../../../known.ts';
import { gracePeriod, ONLY_THE_FIRST_ABORTS, vectorsOf } from '../../../runs/authors/change-vectors/drafts.ts';
import { sinkBehindHttp } from './http-sink.ts';

const STARTER = readFileSync(new URL('../../../../starters/sink.py', import.meta.url), 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'finality-changed-sinks-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let copies = 0;

/** The target for a copy of the Python starter in which `before` is replaced. */
function starterWith(before = '', after = '', source = STARTER): string {
  if (before !== '') expect(source.split(before)).toHaveLength(2);
  const file = join(folder, `sink-${++copies}.py`);
  writeFileSync(file, source.replace(before, after));
  return `stdio:python3 ${file}`;
}

const followedBy = async (vectors: ChangeVectors, target: string): Promise<readonly string[]> => [
  ...new Set((await sinkOnVectors(vectors, target)).vectors.map(({ follows }) => follows)),
];

const REPEATED_PROMISE = '# the same promise; its TTL never restarts\n';
const ON_EMPTY_LOG = '                return self.obey(key, child, value)\n            self.write_abort(key, child)\n';
const ON_TIMER =
  '            value = self.read(child)\n            if value is None:\n                return self.hold(key, child)\n';

describe('the Python starter follows the old rule, and a copy with the change follows the new one', () => {
  test.for([
    {
      name: 'a repeated prepare restarts the TTL',
      draft: 'reference+ttl_on_reprepare=restart',
      before: REPEATED_PROMISE,
      after: '\n                    self.journal.put(key, deadline=self.now + p["ttlMs"])\n',
    },
    {
      name: 'only the first child writes ABORT',
      draft: ONLY_THE_FIRST_ABORTS,
      before: ON_EMPTY_LOG,
      after: ON_EMPTY_LOG.replace(
        'self.write_abort',
        '(self.write_abort if child["childId"].endswith("1") else self.hold)',
      ),
    },
    {
      name: 'a grace period follows the TTL',
      draft: gracePeriod(3_000),
      before: ON_TIMER,
      after: `            if child["state"] == "PREPARED" and not child.get("inGrace"):
                return self.journal.put(key, inGrace=True, deadline=self.now + 3000)
${ON_TIMER}`,
    },
  ])('$name', KNOWN, async ({ draft, before, after }) => {
    const vectors = vectorsOf('reference', draft);
    const [old, changed] = [
      await sinkOnVectors(vectors, starterWith()),
      await sinkOnVectors(vectors, starterWith(before, after)),
    ];
    const follows = ({ vectors: all }: typeof old) => all.map((each) => each.follows).filter((each) => each !== 'both');
    expect([old.verdict, new Set(follows(old))]).toEqual(['does not follow', new Set(['A'])]);
    expect([changed.verdict, new Set(follows(changed))]).toEqual(['follows', new Set(['B'])]);
  });
});

test('a sink behind HTTP that outlives every vector is judged as one over stdio', async () => {
  const { url, close } = await sinkBehindHttp(mkdtempSync(join(folder, 'http-')));
  const vectors = vectorsOf('reference+late_prepare=accept', 'reference');
  const { verdict, vectors: all } = await sinkOnVectors(vectors, url, { yesSandbox: true }).finally(close);
  expect([verdict, all.map(({ follows }) => follows)]).toEqual(['follows', vectors.list.map(() => 'B')]);
});

test('a sink in real time runs a vector again with more time before its outcome counts against it', async () => {
  const vectors = vectorsOf('reference', 'reference+decision_trust=relay');
  const first = { ...vectors, list: vectors.list.slice(0, 1) };
  let starts = 0;
  const create = referenceSink('keepsItsOwnTime');
  const counted: typeof create = (host) => {
    starts++;
    return create(host);
  };
  const {
    vectors: [verdict],
  } = await sinkOnVectors(first, counted);
  expect(verdict?.follows).toBe('A');
  /** Twice for the plain commit, which shows that the sink has a clock of its own, and twice for the vector. */
  expect(starts).toBeGreaterThanOrEqual(4);
});

describe.concurrent('a sink with a clock of its own', () => {
  /** The starter on the machine's clock. It looks for timers that are due only every `seconds`. */
  const sweeping = (seconds: number, source = STARTER): string =>
    starterWith(
      '    def turn(self, key):\n',
      `    now = property(lambda self: int(time.time() * 1000), lambda self, value: None)

    def sweep(self):
        while True:
            time.sleep(${seconds})
            for key in list(self.journal.state["children"]):
                self.fires(key)

    def turn(self, key):
`,
      source
        .replace('import threading\n', 'import threading\nimport time\n')
        .replace('"virtualClock": True', '"virtualClock": False')
        .replace('self.now = p["now"]', 'threading.Thread(target=self.sweep, daemon=True).start()'),
    );

  const RESTART = vectorsOf('reference', 'reference+ttl_on_reprepare=restart');
  const FIRST_OF_RESTART = { ...RESTART, list: RESTART.list.slice(0, 1) };

  test('is not taken for a changed sink because its timers are late', { timeout: 180_000 }, async () => {
    expect(await followedBy(FIRST_OF_RESTART, sweeping(4))).toEqual(['A']);
  });

  test('is watched in HOLD until it must have retried', { timeout: 180_000 }, async () => {
    const vectors = vectorsOf('reference+M-27', 'reference');
    const [vector] = vectors.list;
    const steps = [
      { do: 'prepare' },
      { do: 'decide', value: 'COMMIT' },
      { do: 'log away' },
      { do: 'tell', value: 'COMMIT' },
      { do: 'log back' },
    ] as const;
    const allowed = [[{ child: 'posted', log: 'COMMIT' }], [{ child: 'reserved', log: 'COMMIT' }]] as const;
    const list = [{ ...(vector as ChangeVector), steps, allowed }];
    const retriesRarely = STARTER.replace(' "retryMs": RETRY_MS,', '').replace('RETRY_MS = 1000', 'RETRY_MS = 15000');
    expect(await followedBy({ ...vectors, list }, sweeping(0.1, retriesRarely))).toEqual(['A']);
  });

  test('is not judged on a wait if its TTL must be short', async () => {
    const short = STARTER.replace('"prepare": True,', '"prepare": True, "ttl": {"minMs": 1000, "maxMs": 5000},');
    const { vectors } = await sinkOnVectors(FIRST_OF_RESTART, sweeping(0.1, short));
    expect(vectors).toEqual([{ follows: 'not judged', text: expect.stringContaining('must take a TTL of 30000 ms') }]);
  });

  test('is not judged on the limit of a HOLD, which does not shrink with the TTL', async () => {
    const withSequels = vectorsOf('reference+M-25', 'reference');
    const ofLimit = { ...withSequels, list: withSequels.list.slice(0, 1) };
    const { vectors } = await sinkOnVectors(ofLimit, sweeping(0.1));
    expect(vectors).toEqual([{ follows: 'not judged', text: expect.stringContaining('the limit of a HOLD') }]);
    expect(ofLimit.notes.map(({ label }) => label)).toContain('HOLD');
    expect(await followedBy(ofLimit, 'builtin:reference')).toEqual(['B']);
  });

  test('is not blamed for its first run if the second one is interrupted', async () => {
    const vectors = vectorsOf('reference', 'reference+late_prepare=accept');
    const end = new AbortController();
    const create = referenceSink('keepsItsOwnTime');
    let lateVotes = 0;
    const interrupting: typeof create = async (host) => {
      if (lateVotes > 0) end.abort();
      const sink = await create(host);
      const handle: typeof sink.handle = async (method, params) => {
        const result = await sink.handle(method, params);
        if (Object(result).reasonCode === 'LATE_PREPARE') lateVotes++;
        return result;
      };
      return { ...sink, handle };
    };
    const first = { ...vectors, list: vectors.list.slice(0, 1) };
    const result = await sinkOnVectors(first, interrupting, { signal: end.signal });
    expect([lateVotes, result.vectors]).toEqual([1, [{ follows: 'not judged', text: 'the run was interrupted' }]]);
  });
});

test('a sink that uses a permission of A only on its next tick does not follow B', async () => {
  const vectors = vectorsOf('reference', 'reference+revoke_window=ignore');
  const REVOKES = '            self.journal.state["revoked"].append(p["handleId"])\n';
  const abortsSoon = `${REVOKES}            for key, child in self.journal.state["children"].items():
                if child["handleId"] == p["handleId"]:
                    child["deadline"] = min(child["deadline"], self.now + 1000)
`;
  expect(await followedBy(vectors, starterWith(REVOKES, abortsSoon))).toEqual(['both', 'A']);
  expect(await followedBy(vectors, starterWith())).toEqual(['both']);
});

describe('the vectors of a switch tell its mutant from the reference sink', () => {
  test.for([
    ['decision_trust=relay', 'obeysMessages'],
    ['late_prepare=accept', 'preparesWithoutTheLog'],
    ['late_prepare=read_then_reserve', 'readsBeforeItReserves'],
    ['abort_tombstone=off', 'forgetsTombstones'],
    ['ttl_on_reprepare=restart', 'restartsTheTtlOnRepeats'],
    ['cannotpost=unfenced', 'postsAfterItCannot'],
    ['effect_frozen=false', 'changesWhatIsPrepared'],
    ['M-17', 'releasesByTimer'],
  ] as const)('%s: %s', KNOWN, async ([change, mutant]) => {
    const vectors = vectorsOf('reference', `reference+${change}`);
    const ofReference = await followedBy(vectors, 'builtin:reference');
    const ofMutant = await followedBy(vectors, `builtin:reference+${mutant}`);
    expect(ofReference.filter((each) => each !== 'A' && each !== 'both')).toEqual([]);
    expect(ofMutant.filter((each) => each !== 'both')).toEqual(['B']);
  });

  test('early_abort=expired_only takes a permission away, which only one right variant uses here', async () => {
    const vectors = vectorsOf('reference', 'reference+early_abort=expired_only');
    expect(await followedBy(vectors, 'builtin:reference+writesAbortWhenToldAndEmpty')).toContain('A');
    expect(await followedBy(vectors, 'builtin:reference+goesBackToPrepared')).toEqual(['both']);
  });
});

describe('a sink is not said to follow a draft unless that was seen', () => {
  const LATE_PREPARES = vectorsOf('reference+late_prepare=accept', 'reference');
  const ON_LATE_PREPARE = '        self.undo(key, child, burned=handle_id)\n';

  test.for([
    ['refuses every prepare', '        if self.store_is_down:\n', '        if True:\n', /has not posted/],
    ['exits', ON_LATE_PREPARE, '        os._exit(7)\n', /exited with code 7/],
    ['hangs', ON_LATE_PREPARE, '        threading.Event().wait()\n', /no answer to sink\.prepare/],
  ] as const)('one that %s', async ([, before, after, why]) => {
    /** The harness waits ten times as long as the sink declares for a call. */
    const target = starterWith(before, after, STARTER.replace('"callTimeoutMs": 2000', '"callTimeoutMs": 100'));
    const { verdict, vectors } = await sinkOnVectors(LATE_PREPARES, target, { callTimeout: 3_000 });
    expect([verdict, vectors[0]]).toEqual(['not judged', { follows: 'not judged', text: expect.stringMatching(why) }]);
  });

  test.for([
    ['reference+abort_tombstone=off', 'builtin:reference+keepsItsOwnLedger+forgetsTombstones'],
    ['reference+late_prepare=read_then_reserve', 'builtin:reference+keepsItsOwnLedger'],
    ['reference+late_prepare=accept', 'builtin:mail'],
  ] as const)('from %s, %s shows too little', async ([draft, target]) => {
    expect(await followedBy(vectorsOf(draft, 'reference'), target)).toEqual(['not judged']);
  });
});
