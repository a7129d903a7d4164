/** Splits an operation of an OpenAPI document that takes its action in its body, such as `{ "step": "CONFIRM" }`, into one for each action. */
import type { Node, Operation } from './operations.ts';
import { listOf, type Schemas } from './schemas.ts';
import { isActionInBody, lastWord } from './words.ts';

/** `media` describes the body. An operation without such actions is returned as it is. */
export function oneForEachAction(
  operation: Operation,
  media: Node | undefined,
  schemas: Schemas,
): readonly Operation[] {
  /** An update names a thing that exists, so a new state is an action. */
  const last = operation.path.endsWith('}') ? '' : lastWord(operation.path);
  const schema = schemas.node(media?.schema);
  const alternatives = listOf(schema.oneOf ?? schema.anyOf).map((each) => schemas.node(each));
  const choices = (alternatives.length > 0 ? alternatives : [schema]).flatMap((body) => {
    const parts = [body, ...listOf(body.allOf).map((each) => schemas.node(each))];
    const fields = parts.flatMap(({ properties }) => Object.entries(schemas.node(properties)));
    return fields.flatMap(([field, written]) => {
      const { enum: words, const: only } = schemas.node(written);
      const actions = [...listOf(words), only].filter((word) => isActionInBody(last, field, word));
      return actions.map((word) => ({ field, word: String(word), body }));
    });
  });
  return choices.length === 0 ? [operation] : choices.map((choice) => ({ ...operation, choice }));
}
