// Loaded into a party before its program: `Date.now()` is off by the ms in the file that CLOCK_FILE names.
const { existsSync, readFileSync } = require('node:fs');

const file = process.env.CLOCK_FILE;
const trueTime = Date.now;
Date.now = () => trueTime() + (existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0);
