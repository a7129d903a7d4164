/** The package's version; a test keeps it equal to package.json. */
export const VERSION = '0.13.0';
