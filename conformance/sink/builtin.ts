/**
 * The built-in sinks `reference` and `mail`. A name such as `reference+A+B` adds the mutants A and B, each of which puts one deliberate
 * bug into the sink. A sink is created from a *host*: its connection to the harness's log, provider, clock and storage.
 */

import { type Parsed, refused } from '../../model/input.ts';
import { mutantRows, mutator, withMutants } from '../harness/mutant.ts';
import type { CreateTarget } from '../harness/process/targets/in-process.ts';
import { providerHooks, ReferenceSink } from '../kit/sink/reference-sink.ts';
import { ACTS } from './mutants/acts.ts';
import { ANSWERS } from './mutants/answers.ts';
import { COMPENSATION } from './mutants/compensation.ts';
import { CONCURRENCY } from './mutants/concurrency.ts';
import { DECISIONS } from './mutants/decisions.ts';
import { EFFECTS } from './mutants/effects.ts';
import { LIMITS } from './mutants/limits.ts';
import { MAIL_MUTANTS } from './mutants/mail.ts';
import { MESSAGES } from './mutants/messages.ts';
import { PREPARE } from './mutants/prepare.ts';
import { RESERVATIONS } from './mutants/reservations.ts';
import { STORAGE } from './mutants/storage.ts';
import { VARIANTS } from './mutants/variants.ts';
import { VERIFICATION } from './mutants/verification.ts';

/**
 * Mutants wrap the sink's methods in the order of these keys, whatever order the user has named them in. `VARIANTS` are other correct
 * ways to write a sink. They come first, so that none of them can replace a method that has a mutant's bug.
 */
const MUTANTS = {
  ...VARIANTS,
  ...VERIFICATION,
  ...PREPARE,
  ...MESSAGES,
  ...DECISIONS,
  ...EFFECTS,
  ...RESERVATIONS,
  ...STORAGE,
  ...ACTS,
  ...CONCURRENCY,
  ...ANSWERS,
  ...LIMITS,
  ...COMPENSATION,
};

export type SinkMutant = keyof typeof MUTANTS;
export type MailMutant = keyof typeof MAIL_MUTANTS;

export const SINK_MUTANTS = [...mutantRows('reference+', MUTANTS), ...mutantRows('mail+', MAIL_MUTANTS)];

/** A sink that can prepare. Each instance gets a copy of its host, because some of these mutants wrap the host's methods. */
export function referenceSink(...names: readonly SinkMutant[]): CreateTarget {
  const mutate = mutator<ReferenceSink, SinkMutant>(MUTANTS, names);
  return (host) => mutate(new ReferenceSink({ ...host }));
}

/** Creates a post-only sink, such as one that sends mail: it can only post, and look a post up. None of its mutants changes the host. */
export function mailSink(...names: readonly MailMutant[]): CreateTarget {
  const mutate = mutator<ReferenceSink, MailMutant>(MAIL_MUTANTS, names);
  return (host) => {
    const { post, lookUp } = providerHooks(host);
    return mutate(new ReferenceSink(host, { post, lookUp }, { name: 'mail sink', sinkId: 'mail-sink' }));
  };
}

/** Resolves what follows `builtin:` in a target, such as `reference+releasesByTimer`. An unknown name gives an error for the user. */
export function builtinSink(name: string): Parsed<CreateTarget> {
  const [base, ...names] = name.split('+');
  if (base === 'reference') return withMutants(MUTANTS, names, 'the built-in sink', referenceSink);
  if (base === 'mail') return withMutants(MAIL_MUTANTS, names, 'the mail sink', mailSink);
  return refused(
    '',
    `there is no built-in sink "${base}"`,
    'use builtin:reference, or builtin:mail, which cannot prepare',
  );
}
