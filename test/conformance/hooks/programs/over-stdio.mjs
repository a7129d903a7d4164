/** `over-stdio.mjs FILE` serves the hooks of a module on stdio, since an effects file takes a command. */
import { createInterface } from 'node:readline';

const hooks = await (await import(process.argv[2])).createHooks({});

createInterface({ input: process.stdin })
  .on('close', () => process.exit())
  .on('line', async (line) => {
    const [number, hook, form] = line.split(' ');
    const { key, act, seconds } = Object.fromEntries(new URLSearchParams(form));
    const response = await hooks[hook]({ key, act: JSON.parse(act), seconds: Number(seconds) }).catch(() => 'unknown');
    process.stdout.write(`${number} ${response}\n`);
  });
