/** Each breach that `docs/generated/coverage.md` and `finality explain` name stands in the recorded results, or is judged here, as noticed. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { REFERENCE_BINDING } from '../../../model/composite/binding-rules.ts';
import { readCompositeDocument } from '../../../model/composite/composite-document.ts';
import type { JsonObject } from '../../../model/json/canonical-json.ts';
import { CLAUSES, type ClauseId } from '../../../model/registry/index.ts';
import {
  type DocumentViolation,
  KNOWN_VIOLATIONS,
  type KnownViolation,
} from '../../../properties/composite/known-violations.ts';
import { lint } from '../../../properties/lint/index.ts';
import { VECTORS } from '../../../properties/vectors/index.ts';
import {
  knownViolationName,
  needsWitness,
  type Witness,
  whyUnnoticed,
  witnessesOf,
} from '../../../runs/review/clause-witnesses.ts';
import type { RecordedTable } from '../../../scripts/mutations-page.ts';
import { EXPECTED } from '../../conformance/sink/expected.ts';
import { MITIGATION_PAIRS } from '../../properties/mitigation-pairs.ts';
import { OMISSION_PAIRS } from '../../properties/omission-pairs.ts';
import { PAIRS } from '../../properties/property-pairs.ts';

const fileOf = (name: string): string => readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8');
const mutants: RecordedTable = JSON.parse(fileOf('test/golden/mutants.json'));
const omissions: Readonly<Record<string, string>> = JSON.parse(fileOf('test/golden/omissions.json'));
const killTable = fileOf('docs/generated/kill-table.md');

/** Lint rules that an example breaks, or `schema` where it cannot be read. */
function brokenIn(json: JsonObject): readonly string[] {
  const read = readCompositeDocument(new TextEncoder().encode(JSON.stringify(json)));
  return read.ok ? lint(read.value).map(({ rule }) => rule) : ['schema'];
}

const exampleOf = ({ example }: DocumentViolation): JsonObject =>
  JSON.parse(fileOf(`examples/${example}.composite.json`));

function changed(breach: DocumentViolation): JsonObject {
  const json = exampleOf(breach);
  const path = breach.at.split('/').slice(1);
  const last = path.pop() as string;
  const holder = path.reduce<unknown>((value, key) => (value as Record<string, unknown>)[key], json);
  if (breach.value !== undefined) (holder as Record<string, unknown>)[last] = breach.value;
  else if (Array.isArray(holder)) holder.splice(Number(last), 1);
  else delete (holder as Record<string, unknown>)[last];
  return json;
}

/** What noticed the breach, as recorded; for a document and a receipt, as judged now. */
function noticedBy({ breach }: Witness): readonly string[] {
  switch (breach.kind) {
    case 'mutation': {
      const row = mutants.rows.find(({ mutation }) => mutation === breach.id);
      const killed = row?.kills.filter(({ outcome }) => outcome === 'killed').map(({ by }) => by);
      return [...(killed ?? []), ...(row?.also ?? [])];
    }
    case 'omission':
      return omissions[breach.omission]?.match(/^[A-Z\d -]+$/)?.[0].split(' ') ?? [];
    case 'sink': {
      const row = killTable.split('\n').find((line) => line.startsWith(`| ${breach.habit} | `));
      return EXPECTED.some(({ mutant }) => mutant === breach.habit)
        ? (row?.split(' | ')[2]?.match(/[\w-]+/g) ?? [])
        : [];
    }
    case 'document': {
      const before = brokenIn(exampleOf(breach));
      return brokenIn(changed(breach)).filter((rule) => !before.includes(rule));
    }
    case 'trace':
      return [...PAIRS, ...OMISSION_PAIRS, ...MITIGATION_PAIRS]
        .filter(({ what }) => what === breach.trace)
        .map(({ id }) => id);
    case 'receipt':
      return VECTORS.filter(
        (each) => each.case === breach.receipt && each.failureUnder(REFERENCE_BINDING) === undefined,
      ).map(({ check }) => check);
  }
}

function falseClaims(witness: Witness): readonly string[] {
  const noticed = noticedBy(witness);
  return witness.by
    .filter((by) => !noticed.includes(by))
    .map((by) => `${knownViolationName(witness.breach)} is not noticed by ${by}`);
}

const obliging = CLAUSES.map(({ id }) => id).filter(needsWitness);

describe('every MUST of the two documents that are modelled', () => {
  it('has a breach that was noticed, or says why nothing notices its omission', () => {
    expect(obliging).toHaveLength(154);
    expect(obliging.filter((id) => witnessesOf(id).length === 0 && whyUnnoticed(id) === undefined)).toEqual([]);
  });

  it('names only what really noticed the breach', () => {
    const wrong = obliging.flatMap((id) =>
      witnessesOf(id).flatMap((each) => falseClaims(each).map((by) => `${id}: ${by}`)),
    );
    expect(wrong).toEqual([]);
  });
});

it.each<KnownViolation>([
  { kind: 'mutation', id: 'M-36', by: 'NoSplit' },
  { kind: 'omission', omission: 'head.HANDLE.revoked', by: 'CLOSE' },
  { kind: 'omission', omission: 'child.HOLD.entry/held', by: 'HOLD' },
  { kind: 'omission', omission: 'child.HOLD.entry/no-such-piece', by: 'HOLD' },
  { kind: 'sink', habit: 'acceptsAlgNone', by: 'signature-is-missing' },
  { kind: 'document', example: 'invoice-mail-mitigation', at: '/log/durable', value: false, by: 'strict-log' },
  { kind: 'document', example: 'invoice-strict', at: '/claim/text', by: 'claim-stated' },
  { kind: 'trace', trace: 'no operator is called', by: 'RCPT' },
  { kind: 'receipt', receipt: 'no such receipt', by: 'settlement' },
])('a claim that the results do not bear out is seen: $kind $by', (breach) => {
  expect(falseClaims({ breach, by: [breach.by] })).toEqual([
    `${knownViolationName(breach)} is not noticed by ${breach.by}`,
  ]);
});

it('breaches are listed for clauses that oblige a party', () => {
  expect((Object.keys(KNOWN_VIOLATIONS) as readonly ClauseId[]).filter((id) => !needsWitness(id))).toEqual([]);
});

it('a property that is named by a clause and does not notice that it is left out is not claimed to', () => {
  expect(witnessesOf('CEF-HLD-05').map(({ breach, by }) => `${knownViolationName(breach)}: ${by}`)).toEqual([
    'omit=child.HOLD.entry/REPORT: HOLD',
    'omit=child.HOLD.waiting.TIMER.retry: T2',
    'omit=child.HOLD.entry/alert: HOLD',
  ]);
});
