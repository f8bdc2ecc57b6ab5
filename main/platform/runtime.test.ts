import { describeRuntimeContract } from '../peer/platform/runtime.acceptance.ts';
import { runtime } from './runtime.ts';

describeRuntimeContract(runtime);
