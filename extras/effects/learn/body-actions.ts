/**
 * Splits an operation of an OpenAPI document that takes its action in its body, such as `{ "step": "CONFIRM" }`, into one operation for each action.
 * `api-document.ts` calls it. Each resulting operation has an `ActionInBody`: the field and the value that ask for its action, which come from an `enum` or
 * `const` of the schema.
 */
import type { ActionInBody, ApiOperation, OpenApiNode } from './operations.ts';
import { listOf, type Schemas } from './schemas.ts';
import { type Endpoint, isActionInBody, lastWord, MAKES, makesResource, NAMES_STATE } from './words.ts';

/** `media` describes the body. An operation without such actions is returned as it is. */
export function oneForEachAction(
  operation: ApiOperation,
  media: OpenApiNode | undefined,
  schemas: Schemas,
): readonly ApiOperation[] {
  const { method, path } = operation;
  /** A path that ends in a parameter updates a resource that exists. Its word is left empty, so that a new state counts as an action. */
  const endpoint = { method, last: path.endsWith('}') ? '' : lastWord(path), hasId: path.includes('{') };
  const all = choicesIn(media ?? {}, schemas);
  const actions = all.filter(({ field, value }) => isActionInBody(endpoint, field, value));
  if (actions.length === 0) return [operation];
  const others = all.filter((each) => !actions.includes(each) && actions.some(({ field }) => field === each.field));
  return [...makerAmong(others, endpoint), ...actions].map((choice) => ({ ...operation, choice }));
}

/** Returns at most one choice: the action that makes what the others commit or undo, such as `sale` beside `refund`. */
function makerAmong(choices: readonly ActionInBody[], { last }: Endpoint): readonly ActionInBody[] {
  const verbs = choices.filter(({ field }) => !NAMES_STATE.test(field));
  const byValue = verbs.filter(({ value }) => MAKES.test(value));
  const byPath = makesResource(last) ? verbs.map((choice) => ({ ...choice, word: last })) : [];
  return [...byValue, ...byPath].slice(0, 1);
}

/** Returns each value that the document lists for a field which a client may send. */
function choicesIn(media: OpenApiNode, schemas: Schemas): readonly ActionInBody[] {
  const listedIn = (schema: OpenApiNode, body: OpenApiNode) =>
    [schema, ...listOf(schema.allOf).map((each) => schemas.dereferenced(each))]
      .flatMap(({ properties }) => Object.entries(schemas.dereferenced(properties)))
      .flatMap(([field, written]) => {
        const { enum: words, const: only, readOnly } = schemas.dereferenced(written);
        const values = readOnly === true ? [] : [...new Set([...listOf(words), only])];
        return values.flatMap((value) => (typeof value === 'string' ? { field, value, word: value, body } : []));
      });
  const schema = schemas.dereferenced(media.schema);
  const alternatives = listOf(schema.oneOf ?? schema.anyOf).map((each) => schemas.dereferenced(each));
  if (alternatives.length === 0) return listedIn(schema, media);
  const shared = { properties: schema.properties ?? {}, required: schema.required, allOf: schema.allOf };
  return alternatives.flatMap((each) => listedIn(each, { allOf: [shared, each] }));
}
