import { postgres } from '../shared/postgres.mjs';
import { serve } from '../shared/service.mjs';
import { counters, fenced } from '../shared/tcc.mjs';

serve(fenced(postgres(process.env.DATABASE_URL), counters('wallets', 'customer', 'price')));
