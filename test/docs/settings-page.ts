import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { table } from './markdown.js';
import { filesIn } from './repository-files.js';

/** Connection settings, which each service declares in its own class. They are described once here. */
const CONNECTIONS: Readonly<Record<string, string>> = {
  DATABASE_URL:
    'Connection as the service’s own role: `intake_acts`, `country_risk_app`, `reintegration_partner_app`, `notification_app`, `gateway_app` or `issuer_app`.',
  AMQP_URL:
    'Connection to RabbitMQ. `?failover=host:port,host:port` names further cluster nodes, and `?declare=false` marks a limited account. The issuer does not use it.',
  OIDC_ISSUERS: 'JSON list of [trusted issuers](../../operations/sign-in.md).',
};

const LAUNCHER = [
  ['`SAFEGUARD_DATA`', '`.data`', 'The data folder. A global installation uses `~/.local/share/return-safeguard`.'],
  ['`SAFEGUARD_GATEWAY_PORT`, `SAFEGUARD_ISSUER_PORT`', 'a free port', 'If set, the start fails instead of taking another port.'],
  ['`SAFEGUARD_CACHE`', '`~/.cache/return-safeguard`', 'Where PostgreSQL, RabbitMQ and Chromium are unpacked. Follows `XDG_CACHE_HOME`.'],
  ['`SAFEGUARD_DEMO_CASES`', '`true`', 'With `false`, a new demonstration starts without invented cases.'],
  ['`DATABASE_URL`', 'bundled server', 'Your PostgreSQL, as a role that may create roles and databases.'],
  ['`AMQP_URL`', 'bundled server', 'Your RabbitMQ, with an existing virtual host as its path.'],
  ['`OIDC_ISSUERS`', 'demonstration', 'Without it, anybody on the machine can sign in as an invented user.'],
];

function defaultOf({ initializer, questionToken }: ts.PropertyDeclaration): string {
  if (initializer === undefined) return questionToken === undefined ? 'required' : '';
  // A conditional default names the value for tests first.
  const value = ts.isConditionalExpression(initializer) ? initializer.whenFalse : initializer;
  return `\`${ts.isLiteralExpression(value) ? value.text : value.getText()}\``;
}

/** One row per variable that the file's configuration class declares, described by its comment. */
function settingsIn(file: string): string[][] {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true);
  return source.statements
    .filter(ts.isClassDeclaration)
    .flatMap(({ members }) => members.filter(ts.isPropertyDeclaration))
    .filter(({ name }) => /^[A-Z][A-Z0-9_]+$/.test(name.getText()) && !(name.getText() in CONNECTIONS))
    .map((property) => {
      const meaning = ts.getTextOfJSDocComment(ts.getJSDocCommentsAndTags(property).find(ts.isJSDoc)?.comment);
      if (meaning === undefined) throw new Error(`${file}: describe ${property.name.getText()} in a /** comment */`);
      return [`\`${property.name.getText()}\``, defaultOf(property), meaning];
    });
}

const settingsUnder = (folder: string): string[][] => filesIn([folder], /\.config\.ts$/).flatMap(settingsIn);
const settingsTable = (rows: readonly string[][]): string => table(['Variable', 'Default', 'Meaning'], rows);

export function settingsPage(): string {
  const services = filesIn(['apps'], /^apps\/[^/]+\/src\/main\.ts$/).map((file) => file.split('/')[1] ?? '');
  const connections = Object.entries(CONNECTIONS).map(([name, meaning]) => [`\`${name}\``, 'required', meaning]);
  return `# Settings

\`npm run reference\` generates this page from the \`*.config.ts\` files. All settings are environment variables. \`npm start\` and \`return-safeguard\` also read them from \`settings.env\` in the data folder; the environment wins. An empty value counts as unset, and an invalid one stops the start.

\`npm start\` and Compose set the internal addresses, database roles and key files themselves, along with \`STOP_GRACE_SECONDS\` and \`ISSUER_TOKEN_SECONDS\`. They pass on the other settings. See [what production needs](../../operations/install.md#production).

## npm start

${settingsTable(LAUNCHER)}

## All services

${settingsTable([...connections, ...settingsUnder('libs')])}

A service's \`migrate.js\` reads \`MIGRATION_DATABASE_URL\`, a connection as the database owner.

${services.map((service) => `## ${service}\n\n${settingsTable(settingsUnder(`apps/${service}/src`))}`).join('\n\n')}
`;
}
