/** How every command reads a workflow document, the plan of a saga: parsed, and held to the lint. */
import { kindOf } from '../../inputs/document-file.ts';

export const isWorkflow = (file: string): boolean => kindOf(file) === 'workflow';
