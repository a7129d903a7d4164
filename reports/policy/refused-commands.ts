/**
 * Makes the gate object to a command that was refused, or that died before it ran anything. Without that, the gate would accept an earlier
 * run's record in place of today's. Such a command leaves a record of the kind `command` with three facts: `command` is its name, `makes` the
 * kind of run that it would have made, and `subject` what it was to test.
 */
import { isSameJob, type Job, type RecordWithPath, type RunRecord } from '../run/index.ts';
import type { PolicyEntry } from './policy.ts';
import type { GateReason } from './reason.ts';

export const isRefusedCommand = ({ record }: RecordWithPath): boolean => record.header.kind === 'command';

/** Objects only to a command of this job whose run the policy (`evidence`) asks for, or for which an older record was given. */
export function refusedCommands(
  given: readonly RecordWithPath[],
  evidence: readonly PolicyEntry[],
  job: Job | null,
): readonly GateReason[] {
  const runs = given.filter((run) => !isRefusedCommand(run)).map(({ record }) => record);
  return given
    .filter((each) => isRefusedCommand(each) && (job === null || isSameJob(each.record.header.job, job)))
    .flatMap(({ path, record }) => {
      const [command = '', makes = '', subject = ''] = ['command', 'makes', 'subject'].map((name) =>
        factOf(record, name),
      );
      const isAsked = evidence.some(
        ({ kind, facts }) => isKind(kind, makes) && isSubject(subject, Object.values(facts)),
      );
      const isThere = runs.some(({ header, about }) => {
        const names = [header.artifact ?? '', ...about.map(({ value }) => value)];
        return isKind(header.kind, makes) && isSubject(subject, names);
      });
      if (!isAsked && !isThere) return [];
      const why = `\`finality ${command}\` was refused or ended before it judged ${subject === '' ? 'anything' : subject}: run it again, or remove ${path}`;
      return [{ about: command, run: path, answer: 'missing', why } as const];
    });
}

const factOf = ({ about }: RunRecord, name: string): string =>
  String(about.find((fact) => fact.name === name)?.value ?? '');

/** `makes` is empty for a command that merges shards, which may be of any kind. */
const isKind = (kind: string, makes: string): boolean => makes === '' || makes === kind;

/** Shards are named by their files, which do not say what they test. */
const isSubject = (subject: string, names: readonly (string | number)[]): boolean =>
  subject === '' || names.some((name) => String(name) === subject);
