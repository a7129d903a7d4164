/** Which kind of model a command's FILE and `--draft` ask for. */

import { isWorkflow } from '../extras/sagas/workflow-file.ts';
import { familyOf } from '../kinds/definitions.ts';
import { kindOf } from './document-file.ts';
import { isDraftFile, isOwnModel } from './drafts/draft-file.ts';

/** An *own model* is a system or a protocol that the user has written in code. The others are documents. */
export type InputKind = 'own model' | 'saga' | 'delegated task' | 'composite';

export function inputKindOf(file: string, draft: string): InputKind {
  if (isOwnModel(file)) return 'own model';
  if (isSaga(file, draft)) return 'saga';
  return isTask(file, draft) ? 'delegated task' : 'composite';
}

/** A saga is known by the format of its file, or by the draft that is asked for. So is a delegated task. */
export const isSaga = (file: string, draft: string): boolean => isWorkflow(file) || kindOfDraft(draft) === 'saga';

export const isTask = (file: string, draft: string): boolean =>
  kindOfDraft(draft) === 'delegated task' || kindOf(file) === 'task';

/** The name of a built-in draft tells its kind. That of a file does not, even if it begins like one. */
export const kindOfDraft = (draft: string): string | undefined =>
  isDraftFile(draft) ? undefined : familyOf(draft)?.kind;
