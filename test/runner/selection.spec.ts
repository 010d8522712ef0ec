import { quickSpecs } from './changes.mjs';
import { projectOf, specFiles, suiteOf } from './projects.mjs';

const specs = specFiles(false);
const serviceSpecsFor = (...changed) => quickSpecs(changed, specs).filter((spec) => projectOf(spec) !== 'unit');

test.each([
  ['libs/platform/src/new-id.spec.ts', 'unit'],
  ['apps/intake/src/decision/approval/decision.service.spec.ts', 'service'],
  ['test/browser/simple-return.spec.ts', 'system'],
  ['test/faults/npm-start.spec.ts', 'system'],
])('%s belongs to the %s project', (spec, project) => {
  expect(projectOf(spec)).toBe(project);
});

test('the core suite holds the unit tests, the guards, the main job, the canary and one browser journey', () => {
  const core = specs.filter((spec) => suiteOf(spec) === 'core');
  expect(core).toEqual(
    expect.arrayContaining([
      'libs/platform/src/new-id.spec.ts',
      'apps/intake/src/database/guard-departure.spec.ts',
      'apps/intake/src/decision/approval/decision.service.spec.ts',
      'apps/intake/src/travel/departure/departure.service.spec.ts',
      'test/e2e/approval-flow.e2e-spec.ts',
      'test/security/canary.spec.ts',
    ]),
  );
  expect(core.filter((spec) => spec.startsWith('test/browser/') && projectOf(spec) !== 'unit')).toEqual([
    'test/browser/simple-return.spec.ts',
  ]);
});

test('only the full run lists the full specs', () => {
  const onlyInFullRun = specFiles(true).filter((spec) => !specs.includes(spec));
  expect(onlyInFullRun).toContain('test/installation/init.full.spec.ts');
  expect(onlyInFullRun.filter((spec) => !/\.full\.(e2e-)?spec\.ts$/.test(spec))).toEqual([]);
});

test('a changed source file selects the service specs of its folder only', () => {
  const selected = serviceSpecsFor('apps/intake/src/decision/approval/decision.service.ts');
  expect(selected).toContain('apps/intake/src/decision/approval/second-signature.spec.ts');
  expect(selected.filter((spec) => !spec.startsWith('apps/intake/src/decision/approval/'))).toEqual([]);
});

test("a change to intake's SQL selects the guard specs", () => {
  expect(serviceSpecsFor('apps/intake/src/database/functions/approval/refuse_uncleared_approval.sql')).toEqual(
    expect.arrayContaining(['apps/intake/src/database/guard-approval.spec.ts', 'apps/intake/src/database/guard-departure.spec.ts']),
  );
});

test('a changed helper selects the specs that import it', () => {
  expect(serviceSpecsFor('apps/intake/test/link-setup.ts')).toContain('apps/intake/src/registration/referral-link/referral-link.spec.ts');
});

test('unit specs of another application run only after a change to a library', () => {
  const other = 'apps/country-risk/src/rulebook/load-rulebook.spec.ts';
  const afterIntake = quickSpecs(['apps/intake/src/decision/approval/decision.service.ts'], specs);
  expect(afterIntake).toEqual(expect.arrayContaining(['apps/intake/src/case/state/whose-turn.spec.ts', 'test/openapi/openapi.spec.ts']));
  expect(afterIntake).not.toContain(other);
  expect(quickSpecs(['libs/contracts/src/vocabulary/facts.ts'], specs)).toContain(other);
});

test('a changed page of the manual selects unit specs only', () => {
  expect(quickSpecs(['docs/limits.md'], specs)).toContain('test/docs/links.spec.ts');
  expect(serviceSpecsFor('docs/limits.md')).toEqual([]);
});
