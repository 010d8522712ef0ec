/**
 * `npm run -s token -- olga.officer`: a bearer token of a demo user, for curl. `npm run -s token -- ngo-lighthouse-system support`:
 * of the demonstration's machine that signs in with a key (private_key_jwt), with the scopes named.
 */
import { demoToken, machineToken, runningMesh } from './runtime/running-system.mjs';

const [name = 'olga.officer', ...scopes] = process.argv.slice(2);
try {
  const { issuer } = runningMesh();
  process.stdout.write(
    name.endsWith('-system') ? await machineToken(issuer, name, scopes.join(' ') || 'api') : await demoToken(issuer, name),
  );
} catch (error) {
  console.error(error.error_description ?? error.message);
  process.exitCode = 1;
}
