/**
 * Compiles the definition that a user's draft or protocol file exports. Its machines are *closed*: every transition is computed into a table, which is data
 * and can be sent to other threads. This file also turns the errors of the user's code into problems with a line number.
 */

import { type Acts, type CompiledForActs, compileForActs } from '../../../model/family/compile-draft.ts';
import type { InputProblem } from '../../../model/input.ts';
import { NameRefused } from '../../../model/machine/chart-names.ts';
import { NESTED_TOO_DEEPLY_TEXT } from '../../../model/machine/redraw.ts';
import { MachineRefused } from '../../../model/machine/table.ts';
import type { ModelNote } from '../../../model/model-note.ts';
import { isSystem } from '../../../model/system/definition-schema.ts';
import { definitionForms, familyOf } from '../../kinds/definitions.ts';
import {
  type CompiledCompositeDraft,
  compileCompositeDraft,
  type DraftContext,
  type DraftWithFunctions,
} from './composite-draft.ts';

export interface DraftText {
  readonly path: string;
  readonly text: string;
  /** The suffixes after the file's name, such as `M-17` in `./my-draft.ts+M-17`. */
  readonly more: readonly string[];
  /** The tasks or workflows for which the machines of a draft of the delegation gate or of sagas are built. */
  readonly acts?: Acts | undefined;
}

/** The result of compiling: a protocol, a draft with its tables, a request to run the file in the caller's process, or problems. */
export type DraftCompileResult =
  | { readonly protocol: object; readonly warnings: readonly ModelNote[] }
  | CompiledForActs
  | CompiledCompositeDraft
  | DraftWithFunctions
  /** The file defines a system. The generic engine needs its functions, so the caller must run the file itself. */
  | { readonly isOpen: true }
  | { readonly problems: readonly InputProblem[] };

type Context = Omit<DraftText, 'text'> & DraftContext;

/** Throws what the definition's own code throws, and `MachineRefused`. */
export function compileDefinition(value: unknown, context: Context): DraftCompileResult {
  if (isSystem(value)) return { isOpen: true };
  const [form] = isProtocol(value) ? definitionForms() : [];
  if (form !== undefined) {
    context.say('@making the charts of the protocol');
    return form.compileProtocol(value, context.more);
  }
  const family = familyOf(Object(value).extends);
  return family === undefined ? compileCompositeDraft(value, context) : compileForActs(family, value, context);
}

/** One chart is enough, so that a protocol with a missing chart is reported as such, and is not read as a draft. */
export const isProtocol = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && ('participant' in value || 'coordinator' in value);

/** `text` is the file's text, in which the line of an unknown name is looked up. */
export function problemOf(error: MachineRefused, text = ''): InputProblem {
  if (!(error instanceof NameRefused))
    return {
      pointer: '',
      reason: error.message,
      remedy:
        'a machine must close to a finite table: see docs/guides/authors.md. For data and guards, use defineSystem (docs/extras/own-models/own-systems.md)',
    };
  const name = new RegExp(`(?<!\\w)${RegExp.escape(error.unknown)}(?!\\w)`);
  const line = text.split('\n').findIndex((each) => !/^\s*(\/\/|\/?\*|import )/.test(each) && name.test(each));
  return { pointer: line < 0 ? '' : `line ${line + 1}`, reason: error.message, remedy: error.remedy };
}

/** Turns an error that the user's file has thrown into a problem, with the line if the stack has one. */
export function problemOfThrownError(error: unknown, path: string, text: string): InputProblem {
  if (error instanceof MachineRefused) return problemOf(error, text);
  const message = error instanceof Error ? error.message : String(error);
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  /** XState and the harness walk a chart by recursion. */
  const overflowsInChart = /call stack size/.test(message) && /StateNode|statesIn|copyOf/.test(stack);
  if (overflowsInChart) return problemOf(new MachineRefused(NESTED_TOO_DEEPLY_TEXT));
  const at = stack.indexOf(path) < 0 ? undefined : /^:(\d+):/.exec(stack.slice(stack.indexOf(path) + path.length));
  const pointer = at === undefined || at === null ? '' : `line ${at[1]}`;
  return {
    pointer,
    reason: `the file throws: ${message.split('\n').slice(0, 2).join(' ')}`,
    remedy: 'correct it; nothing was judged',
  };
}
