/** The vocabulary of faults, and schedules of them. A role says which faults apply at a call, and carries them out. */
import * as z from 'zod';

interface Fault {
  /** Where pruning keeps it as the second fault, at a call that the run without faults makes too. */
  readonly inPairs?: 'always' | 'at a retry';
  readonly text: string;
}

/** What happens to a call that the program under test makes. */
export interface CallFault extends Fault {
  /** When the request takes effect. A `refusal` is a definite answer without an effect. */
  readonly effect: 'now' | 'late' | 'never' | 'refusal';
  /** What the caller gets: a number is a status in place of the true answer. */
  readonly reply: 'true' | 'slow' | 'cut' | 'reset' | 'kill' | 'kill later' | number;
  /** It strikes every retry too, and counts as one fault. */
  readonly lasts?: true;
  /** It is tried at calls that only read, too. */
  readonly atReads?: true;
}

interface ClientFault extends Fault {
  /** The program has two requests open at once. */
  readonly isConcurrent?: true;
}

/** In the order in which they are tried: the faults that break most programs come first. */
export const CALL_FAULTS = {
  'kill-after': { effect: 'now', reply: 'kill', inPairs: 'always', text: 'the caller was killed before the reply' },
  'reply-cut': { effect: 'now', reply: 'cut', atReads: true, text: 'the reply was cut after its headers' },
  deaf: {
    effect: 'now',
    reply: 'reset',
    lasts: true,
    inPairs: 'always',
    text: 'the reply was lost, as on every retry',
  },
  'reply-lost': { effect: 'now', reply: 'reset', text: 'the reply was lost' },
  'error-after': { effect: 'now', reply: 500, text: 'the reply was 500' },
  'gateway-timeout': { effect: 'now', reply: 504, text: 'the reply was 504' },
  refused: { effect: 'refusal', reply: 'true', inPairs: 'always', text: 'it was declined' },
  late: { effect: 'late', reply: 'reset', text: 'the connection broke, and the request is still on its way' },
  down: {
    effect: 'never',
    reply: 503,
    lasts: true,
    atReads: true,
    inPairs: 'always',
    text: 'the reply was 503, as on every retry',
  },
  'kill-before': {
    effect: 'never',
    reply: 'kill',
    atReads: true,
    text: 'the caller was killed before the request arrived',
  },
  'kill-later': { effect: 'now', reply: 'kill later', text: 'the caller was killed while it waited for the reply' },
  'request-lost': { effect: 'never', reply: 'reset', atReads: true, text: 'the request was lost' },
  'error-before': { effect: 'never', reply: 503, atReads: true, text: 'the reply was 503' },
  /** A definite "not now" for a retry says nothing about the try before it, which programs get wrong. */
  throttled: { inPairs: 'at a retry', effect: 'never', reply: 429, atReads: true, text: 'the reply was 429' },
  'reply-slow': { effect: 'now', reply: 'slow', text: 'the reply was slow' },
} as const satisfies Readonly<Record<string, CallFault>>;

/** What a client, or its supervisor, does to the program under test. */
export const CLIENT_FAULTS = {
  overlap: { inPairs: 'always', isConcurrent: true, text: 'the same request is sent several times at once' },
  repeat: { text: 'the request is repeated after its answer' },
  'overlap-other': { isConcurrent: true, text: 'a request for another order is sent at the same time' },
  race: { isConcurrent: true, text: 'commit and abort are sent at the same time' },
  opposite: { text: 'commit is followed by abort, or abort by commit' },
  'other-payload': { text: 'the key is used again with another payload' },
  'new-key': { text: 'the request is repeated under a new key' },
  'repeat-late': { text: 'the first request arrives again after the last one' },
  'hang-up': { text: 'the client gives up on the request, and repeats it' },
  restart: { inPairs: 'always', text: 'the program is killed after its answer, and the request is repeated' },
  'kill-during': { text: 'the program is killed during the request, and the request is repeated' },
  'kill-at-exit': { text: 'the program is killed just before it exits' },
} as const satisfies Readonly<Record<string, ClientFault>>;

export type CallFaultName = keyof typeof CALL_FAULTS;
export type ClientFaultName = keyof typeof CLIENT_FAULTS;
export type FaultName = CallFaultName | ClientFaultName;

export const CALL_FAULT_NAMES = Object.keys(CALL_FAULTS) as readonly CallFaultName[];
export const FAULT_NAMES: readonly FaultName[] = [
  ...(Object.keys(CLIENT_FAULTS) as ClientFaultName[]).filter((name) => name !== 'kill-at-exit'),
  ...CALL_FAULT_NAMES,
  'kill-at-exit',
];

const ROWS: Readonly<Record<FaultName, Partial<CallFault> & ClientFault>> = { ...CALL_FAULTS, ...CLIENT_FAULTS };
export const faultNamed = (name: FaultName): (typeof ROWS)[FaultName] => ROWS[name];

export const faultNameSchema = z.enum(FAULT_NAMES);

export const injectionSchema = z.strictObject({
  at: z.string().max(1_024).describe('The call, and after # which time it is made, counted from 1.'),
  fault: faultNameSchema,
});

/** `Name`: a role with a generator has fault names of its own. */
export interface Injection<Name extends string = FaultName> {
  readonly at: string;
  readonly fault: Name;
}
export type FaultSchedule<Name extends string = FaultName> = readonly Injection<Name>[];

/** Also identifies the schedule. */
export const scheduleText = (schedule: FaultSchedule<string>): string =>
  schedule.length === 0 ? 'no fault' : schedule.map(({ at, fault }) => `${fault} at ${at}`).join(', then ');
