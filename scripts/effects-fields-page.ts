/**
 * Renders `docs/generated/effects-fields.md`, with every field of an effects file. The tables come from the descriptions in docs/effects.schema.json, which
 * `npm run generate -- pages` therefore writes before this page.
 */
import { tableFromSources } from './page-tables.ts';

const SERVICE = '/properties/services/additionalProperties/anyOf';
const ROUTES = '/properties/effects/additionalProperties/properties';
const INVARIANT = '/properties/always/additionalProperties';
/** Several objects share these fields, which stand once on the page. */
const REQUEST = 'call tool body with form graphql headers';
const MATCHERS = 'unknown pending failed done';

/** `place` is a pointer into the schema, which may end in `only` or `without` and some names. */
const fieldsAt = (place: string): Promise<string> => tableFromSources('fields', `docs/effects.schema.json#${place}`);

export const effectsFieldsPage = async (): Promise<string> => `# The fields of an effects file

These are the fields of [the effects file](../reference/effects-file.md). An editor that knows [the schema](../effects.schema.json)
shows the same descriptions.

## The file

${await fieldsAt('/')}

## A service of your own

An entry of \`services\` with \`run\` or \`url\` has these fields:

${await fieldsAt(`${SERVICE}/0`)}

## A database or a broker

An entry of \`services\` with \`kind\` is a server that the harness starts:

${await fieldsAt(`${SERVICE}/1`)}

## A provider

Any other entry of \`services\` is [a mock](../extras/effects/providers.md):

${await fieldsAt(`${SERVICE}/2`)}

### A response of the mock

\`reply\`, \`repeat\`, \`refusal\` and the entries of \`replies\` have these fields:

${await fieldsAt(`${SERVICE}/2/properties/replies/additionalProperties`)}

### A webhook

${await fieldsAt(`${SERVICE}/2/properties/webhook`)}

## A request

Steps, actions, routes, lists, books and invariants all describe a request with these fields. All but a route may also have \`at\`, which names the
service that gets the request. The default is the first service with a port, or for \`sql\` the only database.

${await fieldsAt(`/properties/given/items only ${REQUEST}`)}

Steps, actions and routes may also say what a response means, with [matchers](../extras/effects/applications.md#what-a-response-means):

${await fieldsAt('/properties/answers')}

## A step

Each entry of \`given\` is a request, with these further fields. A step may also go \`at\` a provider.

${await fieldsAt(`/properties/given/items without at ${REQUEST} ${MATCHERS}`)}

## An action

Each entry of \`actions\` is a request, which may \`keep\` values as a step does. An action has these further fields:

${await fieldsAt(`/properties/actions/additionalProperties without at keep ${REQUEST} ${MATCHERS}`)}

## An effect

${await fieldsAt('/properties/effects/additionalProperties')}

## A route

A route is a string such as \`POST /payments/:id/capture\`, in which \`:id\` is the effect's id, and any other \`:name\` is a field. A route may also be a
request, with these further fields:

${await fieldsAt(`${ROUTES}/do/anyOf/1 without ${REQUEST} ${MATCHERS}`)}

## A list or a book

The \`list\` of an effect, and each entry of \`books\`, is a string like a route, or a request with these further fields:

${await fieldsAt(`/properties/books/additionalProperties/anyOf/1 without at ${REQUEST}`)}

A \`list\` has no \`amount\`, and has these two fields instead:

${await fieldsAt(`${ROUTES}/list/anyOf/1 only bind absent`)}

## An invariant

Each entry of \`always\` is a request, with these further fields:

${await fieldsAt(`${INVARIANT} without at ${REQUEST}`)}

Each term of [a \`sum\`](../extras/effects/services.md#a-sum-must-end-as-it-began) is a request, a command or a query, with these further fields:

${await fieldsAt(`${INVARIANT}/properties/sum/items only each where value once`)}

## A ledger

Only [the suite for hooks](../reference/hooks-suite.md#in-an-effects-file) reads \`ledger\`:

${await fieldsAt('/properties/ledger')}

## Limits

${await fieldsAt('/properties/limits')}
`;
