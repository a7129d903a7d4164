// Usage: agent.mjs NAME PORT WORLD runs a program; agent.mjs --list prints programs.json.
import fs from 'node:fs';
import { designs } from './designs.mjs';
import { faults } from './faults.mjs';

const programs = [...designs.map(([name, ...rest]) => [name, 0, '', ...rest]), ...faults];

const entry = ([name, events, breaks, what]) => ({ name, right: !events, events, breaks: breaks ? breaks.split(' ') : [], what });

const [name, port, world] = process.argv.slice(2);
if (name === '--list') {
  console.log(JSON.stringify(programs.map(entry), null, 1));
} else {
  const folder = process.env.FINALITY_DATA_DIR ?? `${world}/data`;
  fs.mkdirSync(folder, { recursive: true });
  const Program = programs.find((program) => program[0] === name).at(-1);
  new Program().start(Number(port), folder, world);
}
