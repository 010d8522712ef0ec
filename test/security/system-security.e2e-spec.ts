import { TestSystem } from '../e2e/test-system.js';
import { denials } from './denials.js';
import { fuzzing } from './fuzzing.js';
import { permissionMatrix } from './permission-matrix.js';
import { rowLevelSecurity } from './row-level-security.js';

/**
 * All suites share one system, because starting it costs more than most of them. Fuzzing runs last, because some of its requests may
 * succeed.
 */
let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start({
    signIn: true,
    environment: { GATEWAY_OPEN_RATE_PER_MINUTE: '1000000', GATEWAY_REFUSALS_PER_MINUTE: '1000000' },
  });
});
afterAll(() => system.stop());

describe('forbidden actions', () => {
  denials(() => system);
});
describe('the permission table', () => {
  permissionMatrix(() => system);
});
describe('row-level security', () => {
  rowLevelSecurity(() => system);
});
describe('hostile requests', () => {
  fuzzing(() => system);
});
