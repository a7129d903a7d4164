/** The hooks for `wallet-service.mjs`, which is at WALLET_URL. */
import { connect } from '../one-verdict/wallet/books/inside.mjs';

export const createHooks = () => connect({ providerUrl: process.env.WALLET_URL }).hooks;
