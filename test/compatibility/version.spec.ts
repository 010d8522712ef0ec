import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const json = (path: string) => JSON.parse(read(path));

test('every file that states a version matches the version in package.json', () => {
  const [lock, chart] = [json('package-lock.json'), parse(read('deploy/helm/return-safeguard/Chart.yaml'))];
  const stated = {
    lock: lock.version,
    lockedPackage: lock.packages[''].version,
    chart: chart.version,
    chartApplication: chart.appVersion,
    exampleImage: parse(read('deploy/helm/example-values.yaml')).image.tag.split('-')[0],
    image: /image\.version="(.*?)"/.exec(read('deploy/docker/Dockerfile'))?.[1],
    openApi: json('docs/openapi.json').info.version,
    asyncApi: json('docs/asyncapi.json').info.version,
    installationPage: /return-safeguard-(\S+)\.tgz/.exec(read('docs/operations/install.md'))?.[1],
    changelog: /^## (\d\S+)/m.exec(read('CHANGELOG.md'))?.[1],
  };
  const { version } = json('package.json');
  expect(stated).toEqual(Object.fromEntries(Object.keys(stated).map((place) => [place, version])));
});
