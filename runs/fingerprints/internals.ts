/**
 * Uses the V8 inspector to read what JavaScript hides, such as the variables that a closure captures. `closure.ts` and `in-depth.ts` digest those values.
 * Within one thread, the inspector calls its callbacks synchronously, which these functions rely on.
 */
import type * as Inspector from 'node:inspector';
import { createRequire } from 'node:module';
import { realProcess } from '../../conformance/io/real-process.ts';

const HANDOVER = 'composite-finality closure';
const THERE = `process["${HANDOVER}"]`;

interface Property {
  readonly name: string;
  readonly value?: Inspector.Runtime.RemoteObject | undefined;
}

/** Returns a value's private fields, and its slots such as `[[Scopes]]` and `[[BoundThis]]`, by name. It returns undefined if Node.js has no inspector. */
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

/** Opens an inspector session. `handover` is put on `process` meanwhile, so that evaluated code finds it by the expression `THERE`. */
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
