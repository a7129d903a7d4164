/** Which kind of model a command's FILE and `--draft` ask for. */

import { isWorkflow } from '../extras/sagas/workflow-file.ts';
import { kindOf } from './document-file.ts';
import { kindOfDraft } from './drafts/family-draft.ts';

/** A saga is known by the format of its file, or by the draft that is asked for. So is a delegated task. */
export const isSaga = (file: string, draft: string): boolean => isWorkflow(file) || kindOfDraft(draft) === 'saga';

export const isTask = (file: string, draft: string): boolean =>
  kindOfDraft(draft) === 'delegated task' || kindOf(file) === 'task';
