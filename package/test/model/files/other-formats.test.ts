/** Small files in the formats of other systems: every reader names the format, and a way to a verdict. */
import { expect, test } from 'vitest';
import { SagaJournal } from '../../../../extras/incidents/recovery/journal.ts';
import { checked } from '../../../../extras/incidents/test/trace-checker/words.ts';
import type { Parsed } from '../../../../model/input.ts';
import { readWorkflowDocument } from '../../../../model/saga/workflow-document.ts';
import { ENCODINGS } from '../../../../test/model/saved-forms.ts';

const FILES: Readonly<Record<string, string | object>> = {
  OTLP: { resourceSpans: [{ scopeSpans: [{ spans: [{ traceId: 'a', spanId: 'b' }] }] }] },
  Jaeger: { data: [{ traceID: 'a', spans: [] }] },
  Zipkin: [{ traceId: 'a', id: 'b', localEndpoint: { serviceName: 'shop' } }],
  HAR: { log: { version: '1.2', creator: { name: 'a' }, entries: [] } },
  Temporal: { events: [{ eventId: '1', workflowExecutionStartedEventAttributes: {} }] },
  'Step Functions execution': { events: [{ id: 1, previousEventId: 0, type: 'ExecutionStarted' }] },
  'Step Functions state machine': '# pay first\nStartAt: Pay\nStates:\n  Pay:\n    Type: Task\n',
  Seata: { Name: 'order', StartState: 'Pay', States: {} },
  Conductor: { name: 'order', tasks: [{ taskReferenceName: 'pay' }] },
  OpenAPI: 'openapi: 3.1.0\ninfo:\n  title: shop\n',
  Postman: { info: { _postman_id: 'a', name: 'shop' }, item: [] },
  Compose: 'services:\n  shop:\n    build: .\n    ports: [80:80]\n',
  'agent card': { name: 'shop', capabilities: {}, skills: [] },
  BPMN: '<?xml version="1.0"?>\n<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"/>',
  XML: '<orders/>',
  HTML: '<!DOCTYPE html>\n<html></html>',
  CSV: 'saga;at;entry\nS-1;5;intent\n',
  Jepsen: '{:type :invoke, :f :read, :process 0}\n',
  'TLA\\+': '\\* Two-phase commit\n---- MODULE commit ----\nTypeOK == state \\in {"working", "prepared"}\n====\n',
  TLC: 'CONSTANT RM = {"r1", "r2"}\nSPECIFICATION Spec\nINVARIANT TypeOK\n',
  Quint: 'module commit {\n  var state: str\n  action init = all { state\' = "working" }\n}\n',
  Alloy: 'abstract sig State {}\none sig Working extends State {}\n',
  Promela: 'mtype = { yes, no };\nactive [2] proctype manager() { skip }\n',
  'in P': 'machine Coordinator {\n  start state Init { }\n}\n',
  'Protocol Buffers': 'syntax = "proto3";\nservice Bank { rpc Pay (Order) returns (Receipt); }\n',
  prefix: '2026-12-21T02:10:00Z INFO {"format":"composite-finality/trace","version":1}\n',
  'prefix before': '[pod/shop] {"saga":"S-1","at":5,"entry":"intent"}\n',
  'text log': '2026-12-21 02:10:00 paid\n',
  'Git LFS': 'version https://git-lfs.github.com/spec/v1\nsize 5\n',
};

function asJournal(bytes: Uint8Array): Parsed<unknown> {
  const journal = new SagaJournal();
  journal.begin('journal');
  journal.write(bytes);
  return journal.end();
}

test.each(Object.entries(FILES))('%s', (name, file) => {
  const texts = typeof file === 'string' ? [file] : [JSON.stringify(file), JSON.stringify(file, null, 2)];
  const problems = [
    { reason: expect.stringMatching(new RegExp(`^It is .*${name}`)), remedy: expect.stringMatching(/\w/) },
  ];
  for (const bytes of texts.flatMap((text) => Object.values(ENCODINGS).map((encode) => encode(text))))
    for (const read of [readWorkflowDocument, checked, asJournal]) expect(read(bytes)).toMatchObject({ problems });
});

test.each(['HAR', 'OpenAPI', 'Postman', 'Compose', 'Temporal'])('%s leads to learn and test effects', (name) => {
  const file = FILES[name];
  const read = JSON.stringify(checked(Buffer.from(typeof file === 'string' ? file : JSON.stringify(file))));
  for (const command of ['finality learn', 'finality test effects']) expect(read).toContain(command);
});

test.each(['States == {"working", "prepared"}\n', 'order = {"id": 1}\n', 'def order():\n  pass\nreturn {"id": 1}\n'])(
  'source code with braces is no log: %j',
  (text) => {
    const read = readWorkflowDocument(Buffer.from(text));
    expect(read.ok).toBe(false);
    expect(JSON.stringify(read)).not.toContain('a log with a prefix');
  },
);

test('a document of ours keeps its own problems, whatever its members are called', () => {
  const file = JSON.stringify({ format: 'composite-finality/workflow', version: 1, StartAt: 'a', States: {} });
  expect(JSON.stringify(readWorkflowDocument(Buffer.from(file)))).toContain('Unknown field');
});

test('the journal of an orchestrator is sent from check to saga', () => {
  const result = checked(Buffer.from('{"saga":"S-1","at":5,"entry":"intent"}\n'));
  expect(result).toMatchObject({ problems: [{ remedy: 'Give it to finality saga.' }] });
});
