import { execFile, execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { loadConfig } from '@safeguard/platform';
import { getMetadataStorage } from 'class-validator';
import { validate } from 'dockerfile-utils';
import { parse } from 'yaml';
import { startMailSink } from '../local/mail-sink.mjs';
import { DATABASES, environmentOf, NODE_MEMORY_ENV, operatorsSettings, SERVICES } from '../local/runtime/services.mjs';
import { prepareKeys } from './keys.mjs';

// No container engine runs where these tests run: they read the files, they do not build or start anything.

interface ComposeService {
  image: string;
  build?: { dockerfile: string };
  pull_policy?: string;
  command?: string[];
  user?: string;
  read_only?: boolean;
  cap_drop?: string[];
  security_opt?: string[];
  tmpfs?: string[];
  ports?: string[];
  volumes?: string[];
  environment?: Record<string, string>;
  depends_on?: Record<string, { condition: string }>;
  healthcheck?: { test?: string[]; disable?: boolean };
  logging?: { driver: string };
  mem_limit?: string;
  networks?: string[];
}

const read = (file: string): string => readFileSync(file, 'utf8');
const dockerfile = read('deploy/docker/Dockerfile');
const composeText = read('docker-compose.yml');
const compose = parse(composeText, { merge: true }) as {
  services: Record<string, ComposeService>;
  volumes: Record<string, unknown>;
  networks: Record<string, { internal?: boolean }>;
};
const own = Object.entries(compose.services).filter(([, { image }]) => image.startsWith('return-safeguard:'));
const serviceNamed = (name: string): ComposeService => {
  const found = compose.services[name];
  if (found === undefined) throw new Error(`no service ${name}`);
  return found;
};

/** Read by libraries and by Node, not by a service's own configuration class. */
const OF_THE_PROCESS = [
  ...['HTTPS_PROXY', 'HTTP_PROXY', 'NO_PROXY', 'no_proxy', 'NODE_EXTRA_CA_CERTS'],
  ...['ENDPOINT', 'TRACES_ENDPOINT', 'HEADERS'].map((name) => `OTEL_EXPORTER_OTLP_${name}`),
  ...['OTEL_TRACES_SAMPLER', 'OTEL_TRACES_SAMPLER_ARG'],
];

describe('Dockerfile', () => {
  const instructions = dockerfile
    .split('\n')
    .filter((line) => line.trim() !== '' && !line.startsWith('#'))
    .map((line) => line.trim());
  const lastStage = instructions.slice(instructions.findLastIndex((line) => line.startsWith('FROM ')));

  test('is a Dockerfile without a complaint of the parser', () => {
    expect(validate(dockerfile)).toEqual([]);
  });

  test('builds in stages of one pinned Node image', () => {
    const bases = instructions.filter((line) => line.startsWith('FROM ')).map((line) => line.split(' ')[1]);
    expect(bases.length).toBeGreaterThanOrEqual(3);
    expect(new Set(bases).size).toBe(1);
    expect(bases[0]).toMatch(/^node:24\.\d+\.\d+-\w+/);
  });

  test('runs as a user that is not root, named by number so that an engine can check it', () => {
    expect(lastStage.findLast((line) => line.startsWith('USER '))).toBe('USER 1000:1000');
  });

  test('that user reads what is copied from the clone, whatever umask it was made under', () => {
    const opened = lastStage.indexOf('RUN chmod -R a+rX package.json LICENSE deploy dist');
    expect(opened).toBeGreaterThan(lastStage.findLastIndex((line) => line.startsWith('COPY ')));
  });

  test('is asked for its health, and takes signals itself (no shell between)', () => {
    expect(lastStage.find((line) => line.startsWith('HEALTHCHECK'))).toContain('deploy/docker/healthcheck.mjs');
    for (const line of lastStage.filter((each) => /^(ENTRYPOINT|CMD)/.test(each))) expect(line).toMatch(/^(ENTRYPOINT|CMD) \[".*"\]$/);
  });

  test('runs Node as npm start does', () => {
    const set = lastStage.find((line) => line.startsWith('ENV '))?.replaceAll('"', '');
    for (const [name, value] of Object.entries(NODE_MEMORY_ENV)) expect(set).toContain(`${name}=${value}`);
  });

  test('copies only what exists and what .dockerignore lets in', () => {
    const allowed = read('.dockerignore')
      .split('\n')
      .filter((line) => line.startsWith('!'))
      .map((line) => line.slice(1));
    const sources = instructions
      .filter((line) => line.startsWith('COPY ') && !line.includes('--from='))
      .flatMap((line) => line.split(/\s+/).slice(1, -1));
    expect(sources.length).toBeGreaterThan(5);
    for (const source of sources) {
      expect({ source, exists: existsSync(source) }).toEqual({ source, exists: true });
      expect(allowed.some((path) => source === path || source.startsWith(`${path}/`))).toBe(true);
    }
  });

  test('the runtime has no development dependencies', () => {
    expect(dockerfile).toMatch(/npm ci --omit=dev --omit=optional --ignore-scripts/);
  });
});

describe('docker-compose.yml', () => {
  test('brings up the services, their init job, and the official PostgreSQL and RabbitMQ', () => {
    expect(own.map(([name]) => name)).toEqual(expect.arrayContaining([...SERVICES, 'provision', 'mail']));
    expect(serviceNamed('postgres').image).toBe('postgres:18-trixie');
    expect(serviceNamed('rabbitmq').image).toBe('rabbitmq:4.4-management');
  });

  test('one image for all, built by one of them: several builds side by side of one name fail', () => {
    expect(own.flatMap(([name, { build }]) => (build === undefined ? [] : [[name, build.dockerfile]]))).toEqual([
      ['provision', 'deploy/docker/Dockerfile'],
    ]);
    for (const [name, { pull_policy: pull }] of own)
      expect({ name, pull }).toEqual({ name, pull: name === 'provision' ? 'build' : 'never' });
  });

  test.each(own)('%s: read-only root, no capabilities, no new privileges, bounded memory', (_name, service) => {
    expect(service.read_only).toBe(true);
    expect(service.cap_drop).toEqual(['ALL']);
    expect(service.security_opt).toContain('no-new-privileges:true');
    expect(service.tmpfs?.[0]).toMatch(/^\/tmp/);
    expect(service.mem_limit).toBe('512m');
    expect(service.user).toBeUndefined(); // the image's own, which is not root
  });

  test('everything that stays up has a health check; only the job has none', () => {
    const without = Object.entries(compose.services).filter(([, service]) => service.healthcheck?.disable === true);
    expect(without.map(([name]) => name).toSorted()).toEqual(['provision']);
    expect(serviceNamed('postgres').healthcheck?.test?.join(' ')).toContain('pg_isready');
    expect(serviceNamed('rabbitmq').healthcheck?.test?.join(' ')).toContain('gosu rabbitmq rabbitmq-diagnostics');
  });

  test('the mail host is healthy while it greets, and not when it is gone', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'mail-'));
    const { port, stop } = await startMailSink({ port: 0, folder });
    const [, , ...args] = serviceNamed('mail').healthcheck?.test ?? [];
    const check = () => promisify(execFile)(process.execPath, args, { env: { PORT: String(port) } });
    await check();
    await stop();
    await expect(check()).rejects.toThrow('ECONNREFUSED');
    rmSync(folder, { recursive: true });
  });

  test('no log grows without a limit', () => {
    for (const { logging } of Object.values(compose.services)) expect(logging).toEqual({ driver: 'local' });
  });

  test('only the gateway and the issuer are published, on loopback', () => {
    const published = Object.entries(compose.services).filter(([, { ports }]) => ports !== undefined);
    expect(published.map(([name]) => name).toSorted()).toEqual(['gateway', 'issuer']);
    for (const [, { ports = [] }] of published) for (const port of ports) expect(port).toMatch(/^127\.0\.0\.1:/);
    for (const name of ['postgres', 'rabbitmq']) expect(serviceNamed(name).networks).toEqual(['mesh']);
    expect(compose.networks['mesh']?.internal).toBe(true);
  });

  test.each(SERVICES)('%s gets every setting it knows, as under npm start, and starts after the init job', async (name) => {
    const service = serviceNamed(name);
    const local = environmentOf(name, {
      ports: {},
      database: () => '',
      at: () => '',
      amqpUrl: '',
      issuers: [],
      personKeyFile: '',
      sessionKeyFile: '',
      publicUrl: '',
      issuerUrl: '',
      issuerKeyFile: '',
      demoMachineKeyFile: '',
      auditKeyFile: () => '',
      notificationKeys: '',
      smtpUrl: '',
      demonstration: true,
    });
    const classes = Object.values((await import(`../../apps/${name}/src/${name}.config.js`)) as Record<string, () => void>);
    const rules = classes.flatMap((each) => getMetadataStorage().getTargetValidationMetadatas(each, '', true, false));
    const known = [...new Set(['PORT', 'LOG_LEVEL', 'DATABASE_POOL_SIZE', ...rules.map(({ propertyName }) => propertyName)])].toSorted();
    const passedOn = Object.keys(operatorsSettings(name, Object.fromEntries(known.map((key) => [key, 'set']))));
    const { HOST: _fromImage, ...own } = local;
    // One that is dropped on the way is dropped in silence: the law of a State, the proxy in front, a witness.
    expect([...new Set([...Object.keys(own), ...passedOn])].toSorted()).toEqual(known);
    expect(Object.keys(service.environment ?? {}).toSorted()).toEqual([...known, ...OF_THE_PROCESS].toSorted());
    for (const key of passedOn) expect(service.environment?.[key]).toBe(`\${${key}:-}`);
    expect(service.depends_on?.['provision']).toEqual({ condition: 'service_completed_successfully' });
    expect(service.command).toEqual([`dist/apps/${name}/src/main.js`]);
  });

  test('each service has the passwords of its own roles and of no other; the key of persons is intake’s alone', () => {
    for (const name of SERVICES) {
      const roles = DATABASES.filter(({ service }) => service === name || service === `${name}-keys`).flatMap((each) =>
        each.roles.slice(1),
      );
      const broker = name === 'issuer' ? [] : ['BROKER_PASSWORD'];
      const allowed = [...roles.map((role) => `${role.toUpperCase()}_PASSWORD`), ...broker];
      const used = [...JSON.stringify(serviceNamed(name).environment).matchAll(/\$\{(\w+_PASSWORD)/g)].map((match) => match[1]);
      expect([...new Set(used)].toSorted()).toEqual(allowed.toSorted());
    }
    const withKeys = Object.entries(compose.services).filter(([, { volumes = [] }]) =>
      volumes.some((volume) => volume.startsWith('keys:')),
    );
    expect(withKeys.map(([name]) => name).toSorted()).toEqual(['intake', 'provision']);
    expect(serviceNamed('intake').volumes).toEqual(['keys:/keys:ro', 'audit-key-intake:/audit-key/intake:ro', 'files:/files']);
    expect(serviceNamed('gateway').volumes).toEqual(['session-keys:/session-keys:ro']);
  });

  test('no two services share a volume, and each is mounted where the image gives it to the user', () => {
    const mounts = SERVICES.flatMap((name) => serviceNamed(name).volumes ?? []).map((volume) => volume.split(':'));
    expect(new Set(mounts.map(([volume]) => volume)).size).toBe(mounts.length);
    const owned = /install -d -o 1000 -g 1000 -m 700 (.*)/.exec(dockerfile)?.[1]?.split(' ');
    expect(owned).toEqual(expect.arrayContaining(mounts.map(([, path]) => path)));
  });

  test('the init job gives each service its audit key alone, the same each time, and makes none in the place of a lost one', () => {
    const root = mkdtempSync(join(tmpdir(), 'volumes-'));
    const { volumes = [], environment = {} } = serviceNamed('provision');
    for (const volume of volumes) mkdirSync(join(root, volume.split(':')[1] ?? ''), { recursive: true });
    const env = Object.fromEntries(Object.entries(environment).map(([key, path]) => [key, join(root, path)]));
    const keys = () => SERVICES.map((name) => read(join(root, serviceNamed(name).environment?.['AUDIT_KEY_FILE'] ?? '')));
    prepareKeys(env);
    const first = keys();
    prepareKeys(env);
    expect([keys(), new Set(first).size]).toEqual([first, SERVICES.length]);
    expect(readdirSync(join(root, 'audit-key/issuer'))).toEqual(['audit-issuer.key']);
    const [ofIssuer = '', ofGateway = ''] = read('deploy/docker/make-env.sh').match(/[\w/-]+\.secret/g) ?? [];
    expect(read(join(root, ofGateway))).toBe(read(join(root, ofIssuer)));
    rmSync(join(root, 'audit-keys/audit-intake.key'));
    expect(() => prepareKeys(env)).toThrow('audit-intake.key is gone');
    rmSync(root, { recursive: true });
  });

  test('every volume that is mounted is declared', () => {
    const mounted = Object.values(compose.services).flatMap(({ volumes = [] }) => volumes.map((volume) => volume.split(':')[0]));
    expect([...new Set(mounted)].toSorted()).toEqual(Object.keys(compose.volumes).toSorted());
  });
});

describe('make-env.sh', () => {
  const folder = mkdtempSync(join(tmpdir(), 'make-env-'));
  const file = join(folder, 'env');
  const run = (): string => execFileSync('sh', ['deploy/docker/make-env.sh', file], { encoding: 'utf8' });
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  test('sets every variable the compose file insists on, each password its own, for its owner’s eyes only; once', () => {
    run();
    const written = read(file);
    const set = new Map([...written.matchAll(/^(\w+)=(.*)$/gm)].map((match) => [match[1] ?? '', match[2] ?? '']));
    const needed = [...composeText.matchAll(/\$\{(\w+):\?/g)].map((match) => match[1] ?? '');
    expect(needed.length).toBeGreaterThan(10);
    for (const name of needed) expect({ name, set: (set.get(name) ?? '') !== '' }).toEqual({ name, set: true });
    const passwords = [...set].filter(([name]) => name.endsWith('_PASSWORD')).map(([, value]) => value);
    expect(new Set(passwords).size).toBe(passwords.length);
    for (const password of passwords) expect(password).toMatch(/^[0-9a-f]{48}$/);
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(run()).toContain('exists already');
    expect(read(file)).toBe(written);
  });

  test('its role passwords are complete JSON for the init job', () => {
    const values = new Map([...read(file).matchAll(/^(\w+)=(.*)$/gm)].map((match) => [match[1] ?? '', match[2] ?? '']));
    const text = serviceNamed('provision').environment?.['DATABASE_PASSWORDS'] ?? '';
    const passwords = JSON.parse(text.replace(/\$\{(\w+):\?[^}]*\}/g, (_all, name: string) => values.get(name) ?? '')) as object;
    expect(Object.keys(passwords).toSorted()).toEqual(DATABASES.flatMap(({ roles }) => [...roles]).toSorted());
  });
});

test.each(SERVICES)('no pause of 0 switches a worker of %s off in production', async (name) => {
  const classes = Object.values((await import(`../../apps/${name}/src/${name}.config.js`)) as Record<string, new () => object>);
  const pauses = classes.flatMap((each) =>
    Object.keys(new each())
      .filter((key) => key.endsWith('_MS'))
      .map((key) => ({ each, key })),
  );
  expect(pauses).not.toEqual([]);
  process.env['NODE_ENV'] = 'production';
  try {
    for (const { each, key } of pauses) {
      expect(() => loadConfig(each, { [key]: '0' })).toThrow(key);
      expect(() => loadConfig(each, { [key]: '1000' })).not.toThrow(key);
    }
  } finally {
    process.env['NODE_ENV'] = 'test';
  }
});
