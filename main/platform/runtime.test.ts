import { runtimeAcceptance } from '../peer/platform/runtime.acceptance.ts';
import { runtime } from './runtime.ts';

runtimeAcceptance(runtime);
