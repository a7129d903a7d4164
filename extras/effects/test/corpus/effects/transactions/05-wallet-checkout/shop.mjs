import { coordinator } from '../shared/tcc.mjs';

coordinator([process.env.VOUCHER_URL, process.env.CAPITAL_URL]);
