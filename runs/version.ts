/** The package's version; a test keeps it equal to package.json. */
export const VERSION = '0.14.0';
