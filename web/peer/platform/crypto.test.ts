/** Runs the `Crypto` acceptance suite, with its Ed25519 edge cases, on the browser's implementation. */
import { describeCryptoContract } from '../../../main/peer/platform/crypto.acceptance.ts';
import { crypto } from './crypto.ts';

describeCryptoContract(crypto);
