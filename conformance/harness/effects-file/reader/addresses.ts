/**
 * Fills in `{env.NAME}` in the `port`, `ports` and `aliases` of services. Other fields get their values in a run, but these are needed
 * before it.
 */
import type { Parsed } from '../../../../model/input.ts';
import { isObject } from '../../../io/values.ts';
import { problemsFoundBy } from '../problem.ts';

const REFERENCE = /\{env\.(\w+)\}/g;

/** The port in `7000`, `wallet:7000` or `http://user:password@wallet:7000/path`. */
export function portOfAddress(text: string): number | undefined {
  const digits = /^(?:(?:.*@|[^@]*\/\/)?[\w.-]+:)?(\d+)(?:[/,?][^@]*)?$/.exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** A message names the variable and never its value, which may have a password. */
export function withFilledAddresses(file: unknown): Parsed<unknown> {
  if (!isObject(file) || !isObject(file.services)) return { ok: true, value: file };
  const passed: readonly unknown[] = Array.isArray(file.passEnv) ? file.passEnv : [];
  const services = structuredClone(file.services);
  const problems = problemsFoundBy((problem) => {
    const filled = (written: unknown, place: readonly string[], isPort: boolean): unknown => {
      if (Array.isArray(written)) return written.map((each) => filled(each, place, isPort));
      if (typeof written !== 'string' || written.search(REFERENCE) < 0) return written;
      let isComplete = true;
      const text = written.replace(REFERENCE, (_, name: string) => {
        const value = passed.includes(name) ? process.env[name] : undefined;
        problem(!value, place, `{env.${name}} has no value.`, `Set ${name}, and name it under "passEnv".`);
        isComplete &&= Boolean(value);
        return value ?? '';
      });
      if (!isPort) return text;
      const port = portOfAddress(text);
      const remedy = 'Set the variable to a number, or to an address with a port.';
      problem(isComplete && port === undefined, place, `${written} has no port.`, remedy);
      return port;
    };
    for (const [name, service] of Object.entries(services))
      for (const field of ['port', 'ports', 'aliases'])
        if (isObject(service) && field in service)
          Object.assign(service, { [field]: filled(service[field], ['services', name, field], field !== 'aliases') });
  });
  return problems.length === 0 ? { ok: true, value: { ...file, services } } : { ok: false, problems };
}
