import { describeCryptoContract } from '../peer/platform/crypto.acceptance.ts';
import { crypto } from './crypto.ts';

describeCryptoContract(crypto);
