/** What a person sees once everything is up: where it is, who can sign in, what to try. */
import { DEMO_USERS } from '../../../dist/libs/identity/src/demo-users.js';
import { paint, say } from './progress.mjs';

const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;

function demoUserLines() {
  const groups = new Map();
  for (const user of Object.values(DEMO_USERS)) groups.set(user.organisation, [...(groups.get(user.organisation) ?? []), user]);
  return [...groups].map(
    ([organisation, users]) =>
      `    ${organisation.padEnd(20)} ${users.map(({ sub, roles }) => `${sub} ${paint(2, `(${roles.join(', ')})`)}`).join(' · ')}`,
  );
}

export function printSummary({ ms, address, issuer, layout }) {
  say(`\n${paint(32, '✓ Return Safeguard is running')} after ${seconds(ms)}: ${paint(1, address)}`);
  say(`  data in ${layout.root}; logs in ${layout.logs}; Ctrl-C stops everything`);
  if (issuer) {
    say(`\n  Demonstration users (signed in by ${issuer}; none of them a real person):`);
    for (const line of demoUserLines()) say(line);
  }
  say(`\n  The console, in a browser: ${paint(1, address)}${issuer ? ' (sign in as one of them)' : ''}`);
  if (!process.env.NOTIFICATION_SMTP_URL) say(`  Mails are kept, not sent: open them in a browser from ${layout.mail}`);
  say('\n  Try, in another terminal:');
  if (issuer) say('    npm run demo');
  if (issuer) say(`    curl -s -H "Authorization: Bearer $(npm run -s token -- olga.officer)" ${address}/api/returns`);
  say(`    curl -s ${address}/api/openapi.json | head -c 600      ${paint(2, `every call, to read: ${address}/api/docs`)}`);
  say('');
}
