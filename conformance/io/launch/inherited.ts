/** The variables that a program under test inherits if its file names no others. */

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

/** Those of these variables that this process has. */
export const inheritedVariables = (names: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(process.env).flatMap(([name, value]) =>
      value !== undefined && names.includes(name) ? [[name, value]] : [],
    ),
  );
