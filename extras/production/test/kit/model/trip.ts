/** One composite, as an auditor knows it: the kit's child `pay`, and a faultless child `book` at another sink. */
import { actDigest } from '../../../../../model/composite/digest.ts';
import { signHandle } from '../../../../../model/composite/handle.ts';
import { REFERENCE_SWITCHES } from '../../../../../model/composite/switches.ts';
import type { Decision, Role } from '../../../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../../../model/observation.ts';
import { CompositeJudge } from '../../../../../properties/judge.ts';
import { monitorSettingsFor } from '../../../../../properties/property.ts';
import { property } from '../../../../../properties/registry.ts';
import { TTL_MS, VALID_MS } from './stories.ts';

export const KEY = { kty: 'oct', alg: 'HS256', kid: 'ped', use: 'ped', k: 'A'.repeat(43) } as const;
const JUDGEMENT = monitorSettingsFor(REFERENCE_SWITCHES, 'harness');
const OF_ANY_SINK = ['DUP', 'BIND', 'CUR', 'RCPT'].map(property);
export const MONITORS = [...OF_ANY_SINK, ...['T1', 'T2', 'TB', 'I1', 'I2', 'I3', 'LIFE'].map(property)];

function signed(compositeId: string, handleId: string, generation: number, more: object = {}) {
  const [act, names] = [{ to: compositeId }, { compositeId, compositeDigest: 'digest', childId: 'pay' }];
  const terms = { issuer: 'ped', sinkId: 'bank', reusePolicy: 'SINGLE_USE', expiresAt: Date.now() + VALID_MS };
  const handle = signHandle({ ...names, ...terms, ...more, handleId, generation, actDigest: actDigest(act) }, KEY);
  return { ...names, act, handle, ttlMs: TTL_MS };
}

export class Trip {
  readonly id: string;
  readonly message: ReturnType<typeof signed>;
  readonly judge: CompositeJudge;
  /** What the monitors were told about `pay`. */
  readonly seen = new Set<ObservationBody['type']>();
  readonly lines: string[] = [];
  decision: Decision | undefined;
  /** The log that was first asked about it. What another one says is no evidence. */
  log: object | undefined;
  /** The reservation of its latest promise. */
  hold: string | undefined;
  hasVote = false;

  constructor(id: string, handleId: string, generation: number, isPostOnly: boolean) {
    this.id = id;
    this.message = signed(id, handleId, generation);
    this.judge = new CompositeJudge(isPostOnly ? OF_ANY_SINK : MONITORS, JUDGEMENT);
    const children = ['pay', 'book'].map((child) => ({ child, required: true }));
    this.say({ type: 'composite.issued', children, joinRule: 'ALL_REQUIRED' }, 'coordinator');
    this.say({ type: 'reserved' }, 'book');
    this.say({ type: 'prepared' }, 'book');
  }

  refund(attempt: number, generation: number): ReturnType<typeof signed> {
    const id = `refund ${attempt} of ${this.id}`;
    return signed(id, id, generation, { parent: this.id });
  }

  say(body: ObservationBody, party: 'pay' | 'book' | Role = 'pay'): void {
    const role = party === 'pay' || party === 'book' ? 'child' : party;
    if (party === 'pay') this.seen.add(body.type);
    const envelope = { seq: this.lines.length, at: performance.now(), composite: this.id, party, role };
    this.judge.observe({ ...envelope, ...body } as Observation);
    this.lines.push(`${envelope.at} ${party} ${Object.values(body).join(' ')}`);
  }

  decided(value: Decision): void {
    this.decision = value;
    this.say({ type: 'log.effective', value }, 'log');
    this.say({ type: 'log.answered', operation: 'read', outcome: 'value', value }, 'book');
    this.say({ type: value === 'COMMIT' ? 'posted' : 'dropped' }, 'book');
  }

  /** The coordinator believes what the kit answers after COMMIT, so its receipt is true only if that answer is. */
  answered(decision: string): void {
    if (decision === 'EFFECTUATED') this.say({ type: 'receipt', state: decision }, 'coordinator');
    else if (['REJECTED', 'RELEASED', 'NEVER_PREPARED', 'CANNOT_POST'].includes(decision))
      this.say({ type: 'receipt', state: 'COMPENSATING', code: decision }, 'coordinator');
  }
}
