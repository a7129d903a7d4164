import { coordinator } from '../shared/tcc.mjs';

coordinator([process.env.STOCK_URL, process.env.WALLET_URL]);
