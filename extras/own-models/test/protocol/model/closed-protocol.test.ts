import { describe, expect, it } from 'vitest';
import { closedProtocol } from '../../../../../extras/own-models/protocol/model/closed-protocol.ts';
import { coordinatorIs, send, some, startTimer } from '../../../../../extras/own-models/protocol/model/definition.ts';
import { withoutEachPiece } from '../../../../../extras/own-models/protocol/model/pieces.ts';
import { closedOf, TWO_PHASE_COMMIT } from '../fixture.ts';

describe('a protocol as data', () => {
  it('is the same after a round trip through JSON, so that other threads can have it', () => {
    const closed = closedOf(TWO_PHASE_COMMIT);
    expect(JSON.parse(JSON.stringify(closed))).toEqual(closed);
  });

  it('says with every transition what happened, and with none that changes and says nothing', () => {
    const { participant } = closedOf(TWO_PHASE_COMMIT).charts;
    const outputs = participant.rows.map(([, , all]) => all);
    expect(outputs).toContainEqual([
      { type: 'observe', observation: { type: 'moved', event: 'PREPARE', state: 'prepared', tags: [] } },
      { type: 'send', message: { type: 'prepared' } },
    ]);
    /** A second `commit` finds the participant committed. */
    expect(outputs).toContainEqual([]);
  });
});

describe('a definition that cannot be run', () => {
  const { participant, memory, properties } = TWO_PHASE_COMMIT;
  const broken: readonly (readonly [string, unknown, string, string])[] = [
    ['no object', null, '', 'expected object'],
    [
      'two parties with one name',
      { ...TWO_PHASE_COMMIT, names: { coordinator: 'bank', participants: ['bank'] } },
      '/names',
      'the same name',
    ],
    [
      'the name of another party',
      { ...TWO_PHASE_COMMIT, names: { participants: ['participant 2'] } },
      '/names/participants/0',
      'without one',
    ],
    ['no participants', { ...TWO_PHASE_COMMIT, participants: 0 }, '/participants', '>=1'],
    [
      'an event that no state hears',
      { ...TWO_PHASE_COMMIT, faults: [{ name: 'it crashes', to: 'participant', event: 'CRASH' }] },
      '/participant',
      '"CRASH" (it crashes) is heard in no state',
    ],
    [
      'a message that the other side never hears',
      { ...TWO_PHASE_COMMIT, memory: { ...memory, entry: send('comit') } },
      '/participant',
      '"comit" (memory) is heard in no state',
    ],
    [
      'a timer without a length',
      {
        ...TWO_PHASE_COMMIT,
        participant: { ...participant, entry: startTimer('patience'), on: { ...participant.on, 'TIMER.patience': {} } },
      },
      '/timers',
      'the timer "patience" has no length',
    ],
    [
      'a property that is about nothing',
      { ...TWO_PHASE_COMMIT, properties: [{ id: 'X', rule: 'x' }] },
      '/properties/0',
      'never or finally',
    ],
    [
      'a property that looks for a tag of no state, and so would always hold',
      { ...TWO_PHASE_COMMIT, properties: [{ id: 'X', rule: 'x', never: [some('committed'), some('abortd')] }] },
      '',
      'X looks for the tag "abortd", which no state of a participant',
    ],
    [
      "a tag of a participant that is looked for in the coordinator's states",
      { ...TWO_PHASE_COMMIT, properties: [{ id: 'X', rule: 'x', never: [coordinatorIs('committed')] }] },
      '',
      'no state of the coordinator has',
    ],
    [
      'a timer of what is remembered',
      { ...TWO_PHASE_COMMIT, memory: { ...memory, entry: startTimer('patience') } },
      '/memory',
      'has no clock',
    ],
    [
      'a tag that may mean either side',
      { ...TWO_PHASE_COMMIT, memory: { ...memory, tags: 'committed' } },
      '/memory',
      'on states of a participant and of its memory',
    ],
    ['a misspelt member', { ...TWO_PHASE_COMMIT, property: properties }, '', 'property'],
  ];
  it.each(broken)('%s: is refused, with the place', (_what, definition, pointer, reason) => {
    const closed = closedProtocol(definition);
    expect(closed.ok).toBe(false);
    if (closed.ok) return;
    expect(closed.problems[0]?.pointer).toBe(pointer);
    expect(closed.problems[0]?.reason).toContain(reason);
  });
});

describe('leaving out a piece', () => {
  const whole = closedOf(TWO_PHASE_COMMIT);
  const incomplete = withoutEachPiece(TWO_PHASE_COMMIT, whole);

  it('is done for every transition, every output and every condition', () => {
    expect(incomplete.map(({ piece }) => piece)).toEqual([...whole.pieces, 'when all have prepared']);
    expect(whole.pieces).toContain('participant.working.PREPARE/prepared');
  });

  it('changes the chart that it is in and no other', () => {
    const without = incomplete.find(({ piece }) => piece === 'participant.working.REFUSE')?.protocol;
    expect(without?.charts.coordinator).toEqual(whole.charts.coordinator);
    expect(without?.charts.participant).not.toEqual(whole.charts.participant);
  });
});
