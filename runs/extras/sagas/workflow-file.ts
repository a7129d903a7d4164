/** How every command reads a workflow document, the plan of a saga: parsed, and held to the lint. */
import { readWorkflowDocument, type WorkflowDocument } from '../../../model/saga/workflow-document.ts';
import { kindOf } from '../../inputs/document-file.ts';
import { readFrom } from '../../inputs/documents.ts';

export const isWorkflow = (file: string): boolean => kindOf(file) === 'workflow';

export const workflowDocumentFrom = (file: string, value?: object): WorkflowDocument =>
  readFrom(file, readWorkflowDocument, value);
