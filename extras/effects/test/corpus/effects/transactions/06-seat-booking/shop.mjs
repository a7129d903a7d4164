import { coordinator } from '../shared/tcc.mjs';

coordinator([process.env.SEATS_URL, process.env.WALLET_URL], { delayCancel: true });
