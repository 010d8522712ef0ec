/** `story.command.js <gateway> <issuer>`: tells the referral story. `npm run demo` runs it. */
import { PublicApi } from './public-api.client.js';
import { ReferralStory } from './referral-story.loader.js';
import { hasDemonstrationMechanism } from './referrals.loader.js';

const [address = '', issuer = ''] = process.argv.slice(2);
const api = new PublicApi(address, issuer);
const tell = (line: string): void => void process.stdout.write(`  ${line}\n`);

try {
  // eslint-disable-next-line no-restricted-syntax -- a client of the API, with no service's clock
  if (await hasDemonstrationMechanism(api)) await new ReferralStory(api, new Date(), tell).play();
  else tell('This system does not use the demonstration’s referral mechanism, so the story is left out.');
} catch (error) {
  tell((error as Error).message);
  process.exitCode = 1;
}
