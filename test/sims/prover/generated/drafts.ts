/** A drawn draft: one or two edits, and the faults under which it is judged. */
import * as fc from 'fast-check';
import { type Edit, edit } from './edits.ts';

const FAULTS = [
  ...['coordinator-crash', 'child-crash', 'log-outage', 'reply-loss', 'loss', 'refusal', 'store-down'],
  ...['revocation', 'operator', 'impatience', 'stop', 'attack', 'replica', 'log-restart', 'collect'],
];

/** The faults without which an edit would hardly come up. */
function faultsFor(each: Edit): readonly string[] {
  const text = JSON.stringify(each);
  const role = 'role' in each ? each.role : each.kind === 'forgetful log' ? 'log' : 'child';
  const crash = { child: 'child-crash', log: 'log-restart', head: 'coordinator-crash', leg: 'coordinator-crash' }[role];
  const needs: readonly (readonly [RegExp, string])[] = [
    [/CRASH|RESTART|DOWN|RECOVERING|pause/, crash],
    [/HOLD|unknown|IN_DOUBT/, 'log-outage'],
    [/no_value/, 'reply-loss'],
    [/REVOKED|revoked|refused_handle/, 'revocation'],
    [/IMPATIENT/, 'impatience'],
    [/COLLECT"/, 'collect'],
    [/replica/, 'replica'],
  ];
  return needs.flatMap(([sign, fault]) => (sign.test(text) ? [fault] : []));
}

export interface DrawnDraft {
  readonly edits: readonly Edit[];
  /** As `--allow` takes them. */
  readonly faults: string;
  readonly logAccess: 'atomic' | 'split';
}

export const drawnDraft: fc.Arbitrary<DrawnDraft> = fc
  .record({
    edits: fc.oneof({ weight: 3, arbitrary: fc.tuple(edit) }, fc.tuple(edit, edit)),
    /** Only without a coordinator does it show whether the children can close by themselves. */
    losesCoordinator: fc.boolean(),
    others: fc.subarray(FAULTS, { maxLength: 1 }),
    logAccess: fc.constantFrom<'atomic' | 'split'>('atomic', 'atomic', 'atomic', 'split'),
  })
  .map(({ edits, losesCoordinator, others, logAccess }) => {
    const faults = new Set([
      ...edits.flatMap(faultsFor),
      ...(losesCoordinator ? ['coordinator-crash'] : []),
      ...others,
    ]);
    return { edits, faults: [...faults].join() || 'none', logAccess };
  });
