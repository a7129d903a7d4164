/** What only the inspector shows of a value. Within one thread it answers at once. */
import type * as Inspector from 'node:inspector';
import { createRequire } from 'node:module';
import { realProcess } from '../../conformance/io/real-process.ts';

const HANDOVER = 'composite-finality closure';
const THERE = `process["${HANDOVER}"]`;

interface Property {
  readonly name: string;
  readonly value?: Inspector.Runtime.RemoteObject | undefined;
}

/** Its private fields, and slots such as `[[Scopes]]` and `[[BoundThis]]`, by their names. Undefined without an inspector. */
export function internalsOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (!process.features.inspector) return undefined;
  const internals = new Map<string, unknown>();
  withSession({ value, internals }, (session) => {
    session.post('Runtime.evaluate', { expression: `${THERE}.value` }, (_, { result: { objectId = '' } }) =>
      session.post('Runtime.getProperties', { objectId, ownProperties: true }, (_error, found) => {
        const { internalProperties = [], privateProperties = [] } = Object(found);
        const properties: readonly Property[] = [...internalProperties, ...privateProperties];
        const functionDeclaration = `function (name, value) { ${THERE}.internals.set(name, value); }`;
        for (const { name, value: remote } of properties)
          session.post('Runtime.callFunctionOn', {
            objectId,
            functionDeclaration,
            arguments: [{ value: name }, argumentOf(remote)],
          });
      }),
    );
  });
  return internals;
}

/** The whole text of each script that one of the functions was written in. */
export function scriptsOf(functions: readonly unknown[]): readonly string[] {
  const ids = functions.flatMap((each) => Object(internalsOf(each)?.get('[[FunctionLocation]]')).scriptId ?? []);
  if (ids.length === 0) return [];
  const scripts: string[] = [];
  withSession({}, (session) => {
    session.post('Debugger.enable');
    for (const scriptId of new Set<string>(ids))
      session.post('Debugger.getScriptSource', { scriptId }, (_, found) => scripts.push(found?.scriptSource));
  });
  return scripts;
}

function argumentOf(remote: Property['value']): Inspector.Runtime.CallArgument {
  const { objectId, unserializableValue, value } = remote ?? {};
  if (objectId !== undefined) return { objectId };
  return unserializableValue === undefined ? { value } : { unserializableValue };
}

/** What the session evaluates finds `handover` at `THERE`. */
function withSession(handover: object, work: (session: Inspector.Session) => void): void {
  const session = new (createRequire(import.meta.url)('node:inspector') as typeof Inspector).Session();
  Reflect.set(realProcess, HANDOVER, handover);
  session.connect();
  try {
    work(session);
  } finally {
    session.disconnect();
    Reflect.deleteProperty(realProcess, HANDOVER);
  }
}
