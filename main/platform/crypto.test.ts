import { cryptoAcceptance } from '../peer/platform/crypto.acceptance.ts';
import { crypto } from './crypto.ts';

cryptoAcceptance(crypto);
