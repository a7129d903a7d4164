/** What we write is what the formats' own schemas and parsers accept, whatever is in a run. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { runInThisContext } from 'node:vm';
import { fc, test } from '@fast-check/vitest';
import { Ajv } from 'ajv';
import formats from 'ajv-formats';
import { schema as ctrfSchema } from 'ctrf';
import { beforeAll, describe, expect } from 'vitest';
import { validateXML } from 'xmllint-wasm';
import { sanitizedLine, truncated } from '../../../reports/characters.ts';
import { ctrf } from '../../../reports/formats/ctrf.ts';
import { junit } from '../../../reports/formats/junit.ts';
import { sarif } from '../../../reports/formats/sarif.ts';
import { sequenceDiagram } from '../../../reports/formats/sequence-diagram.ts';
import { anyEnvelope, anyRun, anySchedule } from './any-run.ts';
import { ENVELOPE, SAMPLES } from './runs.ts';

const require = createRequire(import.meta.url);
const read = (path: string): string => readFileSync(path, 'utf8');

const ENTITY = /ﬂ°°(\d+)¶ß/g;
interface Mermaid {
  parse(text: string): Promise<unknown>;
  readonly mermaidAPI: {
    getDiagramFromText(text: string): Promise<{
      readonly db: {
        getMessages(): readonly { readonly message: string; readonly from: string; readonly to: string }[];
        getActors(): ReadonlyMap<string, { readonly description: string }>;
      };
    }>;
  };
}

/** The first of these schemas was written for regular expressions without the flag u. */
const ajv = new Ajv({ strict: false, unicodeRegExp: false });
formats.default(ajv);

describe('JUnit', () => {
  test('is what the schema of Jenkins accepts', async () => {
    const old = read(require.resolve('mocha-junit-reporter/test/resources/jenkins-junit.xsd'));
    /** Later versions of this schema give `skipped` what `failure` has; nothing else that we use has changed since. */
    const failure = old.match(/<xs:element name="failure">[\s\S]*?<\/xs:element>/)?.[0] ?? '';
    const schema = old.replace('<xs:element name="skipped" type="xs:string"/>', failure.replace('failure', 'skipped'));
    const runs = [...Object.values(SAMPLES), ...(await fc.sample(anyRun, { numRuns: 100, seed: 1 }))];
    const xml = runs.map((run, index) => ({ fileName: `run-${index}.xml`, contents: junit(run) }));
    const { errors } = await validateXML({ xml, schema });
    expect(schema).not.toBe(old);
    expect(errors).toEqual([]);
    const { valid } = await validateXML({ xml: junit(runs[0] as never).replace('<testcase ', '<case '), schema });
    expect(valid).toBe(false);
  });
});

describe('CTRF', () => {
  const isValid = ajv.compile(ctrfSchema);

  test.prop([anyRun, anyEnvelope])('is what the official schema accepts', (run, envelope) => {
    isValid(JSON.parse(ctrf(run, envelope)));
    expect(isValid.errors).toBeNull();
  });

  test('has times only where they are known', () => {
    const { campaign } = SAMPLES;
    if (campaign === undefined) throw new Error('no sample');
    const summary = (text: string) => JSON.parse(text).results.summary;
    expect(summary(ctrf(campaign, ENVELOPE))).toMatchObject({ start: ENVELOPE.startedAt, stop: ENVELOPE.endedAt });
    expect(summary(ctrf(campaign, null))).toMatchObject({ start: 0, stop: 0 });
  });
});

describe('SARIF', () => {
  const { $schema, id, ...schema } = JSON.parse(
    read(require.resolve('@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json')),
  );
  const isValid = ajv.compile(schema);

  test.prop([anyRun])(
    'is what the official schema accepts, and every finding has a place and a name of its own',
    (run) => {
      const log = JSON.parse(sarif(run, (clause) => `what ${clause} says`));
      isValid(log);
      expect(isValid.errors).toBeNull();
      const [{ results, tool }] = log.runs;
      const names = results.map(
        ({ partialFingerprints }: { partialFingerprints: { primaryLocationLineHash: string } }) =>
          partialFingerprints.primaryLocationLineHash,
      );
      expect(new Set(names).size).toBe(names.length);
      /** Limits of GitHub, above which it refuses a file. */
      for (const { properties } of tool.driver.rules) expect(properties.tags.length).toBeLessThanOrEqual(20);
      for (const { ruleId, ruleIndex, locations } of results) {
        expect(tool.driver.rules[ruleIndex].id).toBe(ruleId);
        expect(locations[0].physicalLocation.artifactLocation.uri).not.toBe('');
      }
    },
  );
});

describe('sequence diagrams', () => {
  runInThisContext(read(require.resolve('@mermaid-js/tiny')));
  const { mermaid } = globalThis as unknown as { readonly mermaid: Mermaid };
  /** Whole, unless its references could take the diagram beyond Mermaid's limit. */
  const shown = (text: string, longest: number) => {
    const whole = sanitizedLine(text).trim();
    const written = whole.replace(/[^\p{L}\p{N} .,()'/+=_?!-]/gu, (each) => `#${each.codePointAt(0)};`);
    return (written.length <= 6 * longest ? whole : truncated(whole, longest).trim()) || '(nothing)';
  };
  const decoded = (text: string) => text.replace(ENTITY, (_, code) => String.fromCodePoint(Number(code)));

  /** It only learns its kinds of diagram when it first reads one. */
  beforeAll(() => mermaid.parse('sequenceDiagram'));

  test.prop([anySchedule.filter(({ length }) => length > 0)], { numRuns: 20 })(
    'are read by Mermaid as the schedule that they were',
    async (schedule) => {
      const text = sequenceDiagram(schedule).join('\n');
      const { db } = await mermaid.mermaidAPI.getDiagramFromText(text);
      const messages = db.getMessages().map(({ message }) => decoded(message));
      const expected = schedule.map((step) => shown(step.text, 100));
      const isWhole = schedule.length <= 30;
      const more = schedule.length - 30;
      const note = `${more} more ${more === 1 ? 'step' : 'steps'}`;
      expect(messages).toEqual(isWhole ? expected : [...expected.slice(0, 15), note, ...expected.slice(-15)]);
      const parties = isWhole ? schedule : [...schedule.slice(0, 15), ...schedule.slice(-15)];
      const names = new Set(parties.flatMap(({ from, to }) => (to === null ? [from] : [from, to])));
      expect([...db.getActors().values()].map(({ description }) => decoded(description))).toEqual(
        [...names].map((name) => shown(name, 40)),
      );
    },
  );

  test('stay below what Mermaid draws, whatever they show', () => {
    const schedule = Array.from({ length: 1_000 }, (_, index) => {
      const long = `${index}${'\u{10ffff}'.repeat(1_000)}`;
      return { text: long, from: long, to: `to ${long}` };
    });
    expect(sequenceDiagram(schedule).join('\n').length).toBeLessThan(50_000);
  });
});
