// Usage: node agent.mjs NAME PORT WORLD
import { mkdirSync } from 'node:fs';
import { designs } from './designs.mjs';
import { faults } from './faults.mjs';
import { serve } from './server.mjs';
import { World } from './world.mjs';

const [name, port, folder] = process.argv.slice(2);
const programs = { ...designs, ...faults };
const dir = process.env.FINALITY_DATA_DIR;
if (!Object.hasOwn(programs, name) || !port || !folder || !dir) {
  console.error(`usage: FINALITY_DATA_DIR=DIR node agent.mjs NAME PORT WORLD\nnames: ${Object.keys(programs).join(' ')}`);
  process.exit(2);
}
mkdirSync(dir, { recursive: true });
mkdirSync(folder, { recursive: true });
serve(Number(port), (origin) => new programs[name](dir, new World(folder), origin).start());
