/**
 * Two rules about what an idempotency key is made of, which a document gives as a template or in prose. `pay/{attempt}` changes with each try, and
 * `pay/{amount}` does not tell sagas apart, whereas `pay/{saga}` is right. The rules guess from the words, so both only warn.
 */
import type { WorkflowDocument } from '../../../model/saga/workflow-document.ts';
import type { LintMistake } from '../../../properties/lint/finding.ts';
import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

type Words = readonly string[];

/** ATTEMPT and FRESH match words for a value that changes, KEPT for one that is stored, and SAGA for a saga's id. FILLER words are ignored. */
const ATTEMPT = /^(attempts?|try|tries|retry|retries|random|rand)$/;
const FRESH = /^(uuid|uuidv|guid|ulid|nonce|timestamp|now|time|date|today|clock)$/;
const KEPT = /^(same|stored|saved|persisted|journal|journaled|recorded|once|reused|kept)$/;
const SAGA = /^(saga|sagaid|execution|instance|run|process|correlation|business)$/;
const FILLER = /^(a|an|the|of|and|for|each|every|per|call|request|id|no|number|key|new|fresh|current|unix|ms|v)$/;

const wordsOf = (text: string): Words =>
  text
    .replaceAll(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .match(/\p{L}+/gu) ?? [];
const has = (words: Words, pattern: RegExp): boolean => words.some((word) => pattern.test(word));
const significant = (words: Words): Words => words.filter((word) => !FILLER.test(word));

/** Returns the words of each variable part of a key: its placeholders, or else the terms of a sentence. A single token is a constant. */
function partsOf(recipe: string): readonly Words[] {
  const placeholders = recipe.match(/\{[^{}]*\}|<[^<>]*>|\$\w+|\w+\(\)/g);
  return (placeholders ?? (/\s/.test(recipe) ? recipe.split(/\+|\band\b/) : [])).map(wordsOf);
}

function changesPerAttempt(part: Words): boolean {
  const words = significant(part);
  return !has(part, KEPT) && (has(part, ATTEMPT) || (words.length > 0 && words.every((word) => FRESH.test(word))));
}

/** Says whether a part identifies the saga. The business key does, and so does a value that is made once and kept with the saga. */
function identifies(part: Words, businessKey: Words): boolean {
  const words = significant(part);
  const isBusinessKey = words.length > 0 && words.every((word) => businessKey.includes(word));
  /** `{workflow}` alone is the name that all sagas of the workflow share. */
  const isWorkflowId = part.includes('workflow') && part.includes('id');
  return has(part, SAGA) || has(part, KEPT) || isWorkflowId || isBusinessKey;
}

interface Key {
  readonly parts: readonly Words[];
  readonly businessKey: Words;
  readonly subject: string;
}

const perKey = (
  workflow: WorkflowDocument,
  judge: (key: Key) => Omit<LintMistake, 'pointer'> | false,
): readonly LintMistake[] =>
  perStep(workflow, (step, index) =>
    (['forward', 'compensation'] as const).flatMap((action) => {
      const { idempotency_key: recipe, business_key: own = '', result = '' } = step[action] ?? {};
      if (recipe === undefined || step.class === 'read-only') return [];
      /** A compensation may also be keyed by the id of the effect that it undoes. */
      const effect = action === 'compensation' ? `${result} ${step.step} forward result` : '';
      const fault = judge({
        parts: partsOf(recipe),
        businessKey: wordsOf(`${own} ${workflow.business_key ?? ''} ${effect}`),
        subject: `The key "${recipe}" of ${action === 'forward' ? '' : 'the compensation of '}"${step.step}"`,
      });
      return fault ? [{ pointer: stepPointer(index, action, 'idempotency_key'), ...fault }] : [];
    }),
  );

export const keyStable: WorkflowRule = {
  id: 'key-stable',
  level: 'SHOULD',
  clauses: ['SAGA-33', 'SAGA-54'],
  check: (workflow) =>
    perKey(
      workflow,
      ({ parts, subject }) =>
        parts.some(changesPerAttempt) && {
          message: `${subject} changes with each attempt, so a retry acts again.`,
          remedy: 'Make it of the action and {saga} alone, or say that the value is made once and stored.',
        },
    ),
};

export const keyOfSaga: WorkflowRule = {
  id: 'key-of-saga',
  level: 'SHOULD',
  clauses: ['SAGA-33', 'SAGA-54'],
  check: (workflow) =>
    perKey(
      workflow,
      ({ parts, businessKey, subject }) =>
        !parts.some((part) => changesPerAttempt(part) || identifies(part, businessKey)) && {
          message: `${subject} names neither the saga nor its business key. Another saga may get the answer, or the error, that is stored under it, and have no effect.`,
          remedy: 'Add {saga} to it.',
        },
    ),
};
