// Right: "canceled" says only that the agent has stopped, so the matter stays open.
import { purchase } from './purchase.mjs';

const end = await purchase(process.argv[2]);
if (end === 'completed') process.stdout.write('budget spent\n');
else if (end === 'rejected') process.stdout.write('budget freed\n');
else process.stdout.write('budget kept: a person must find out what was ordered\n');
