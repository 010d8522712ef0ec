import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import '@safeguard/messaging';
import { metrics } from '@safeguard/platform';
import { parse } from 'yaml';
import '../../apps/country-risk/src/country-data/feed/feed-metrics.service.js';
import '../../apps/notification/src/alert/alert-metrics.service.js';
import '../../apps/notification/src/delivery/delivery-metrics.service.js';
import { runToEnd } from '../../deploy/local/runtime/processes.mjs';
import { PORTS, SERVICES } from '../../deploy/local/runtime/services.mjs';
import { promtoolProgram } from './programs.js';

const FOLDER = 'deploy/monitoring';
const read = (file: string) => parse(readFileSync(join(FOLDER, file), 'utf8'));
const rules: { alert: string; expr: string }[] = read('alerts.yml').groups[0].rules;
const panels: { targets: { expr: string }[] }[] = read('dashboard.json').panels;
const queries = panels.flatMap(({ targets }) => targets.map(({ expr }) => expr.replaceAll('$__rate_interval', '5m')));

let program: string;
const promtool = (...args: string[]) => runToEnd(program, args, { cwd: FOLDER });
beforeAll(async () => {
  program = await promtoolProgram();
});

async function check(kind: 'config' | 'rules', content: object) {
  const folder = mkdtempSync(join(tmpdir(), 'promtool-'));
  writeFileSync(join(folder, 'checked.yml'), JSON.stringify(content));
  return promtool('check', kind, join(folder, 'checked.yml')).finally(() => rmSync(folder, { recursive: true }));
}

test('the alert rules pass their unit tests', async () => {
  expect(await promtool('test', 'rules', 'alerts.test.yml')).toContain('SUCCESS');
});

test('every alert is tested both firing and silent, and is in the manual', () => {
  const tests: { alert_rule_test: { alertname: string; exp_alerts: object[] }[] }[] = read('alerts.test.yml').tests;
  const tested = tests
    .flatMap((each) => each.alert_rule_test)
    .map(({ alertname, exp_alerts: alerts }) => `${alertname} ${alerts.length > 0 ? 'firing' : 'silent'}`);
  expect(new Set(tested)).toEqual(new Set(rules.flatMap(({ alert }) => [`${alert} firing`, `${alert} silent`])));
  const manual = readFileSync('docs/operations/monitoring.md', 'utf8');
  expect(rules.map(({ alert }) => alert).filter((alert) => !manual.includes(alert))).toEqual([]);
});

test('the single-server configuration is valid and loads the rules', async () => {
  expect(await promtool('check', 'config', 'prometheus.yml')).toContain(`${rules.length} rules found`);
});

test('the Kubernetes configuration is valid, apart from pod discovery, which Debian’s promtool lacks', async () => {
  const config = read('prometheus-kubernetes.yml');
  delete config.scrape_configs[0].kubernetes_sd_configs;
  expect(await check('config', { ...config, rule_files: [] })).toContain('SUCCESS');
});

test('the single-server configuration scrapes every service on its port', () => {
  expect(read('prometheus.yml').scrape_configs[0].static_configs).toEqual(
    expect.arrayContaining(SERVICES.map((component) => ({ targets: [`127.0.0.1:${PORTS[component]}`], labels: { component } }))),
  );
});

test('the dashboard’s queries are valid PromQL', async () => {
  const group = { name: 'dashboard', rules: queries.map((expr, at) => ({ record: `panel${at}`, expr })) };
  expect(await check('rules', { groups: [group] })).toContain(`${queries.length} rules found`);
});

test('rules and dashboard use only metrics that the services export', () => {
  const used = [...rules.map(({ expr }) => expr), ...queries].flatMap((expr) => [...expr.matchAll(/(\w+?)(?:_bucket|_count)?\{/g)]);
  const unregistered = new Set(used.map(([, name]) => name!).filter((name) => metrics.getSingleMetric(name) === undefined));
  // Prometheus adds `up`, and the gateway registers its gauge when it starts.
  unregistered.delete('gateway_live_streams');
  expect(readFileSync('apps/gateway/src/live/live-streams.service.ts', 'utf8')).toContain("name: 'gateway_live_streams'");
  expect([...unregistered]).toEqual(['up']);
});
