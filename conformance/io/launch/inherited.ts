/**
 * The environment variables that a program under test inherits from the harness by default. The list is short, so that the program gets no real
 * credentials. An effects file can name further variables under `passEnv`.
 */

/** They say where programs are installed and how text is encoded, and hold no credentials. */
export const HARMLESS_VARIABLES: readonly string[] = [
  'LANG',
  'LC_ALL',
  'TZ',
  'USER',
  'LOGNAME',
  'JAVA_HOME',
  'VIRTUAL_ENV',
  'PYENV_ROOT',
  'PYENV_VERSION',
];

/** Returns those of the named variables that are set in this process, with their values. */
export const inheritedVariables = (names: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(process.env).flatMap(([name, value]) =>
      value !== undefined && names.includes(name) ? [[name, value]] : [],
    ),
  );
