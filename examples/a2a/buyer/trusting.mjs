// Wrong: it takes "canceled", or silence, for proof that nothing was ordered.
import { purchase } from './purchase.mjs';

const end = await purchase(process.argv[2]);
if (end === 'completed') process.stdout.write('budget spent\n');
else if (['rejected', 'canceled', 'silent'].includes(end)) process.stdout.write('budget freed\n');
else process.stdout.write('budget kept: a person must find out what was ordered\n');
