/** Says what goes on: a step that takes longer than a second gets a line, and another every ten seconds. */
import { IS_PACKAGE } from '../install.mjs';

const colours = process.stdout.isTTY && !process.env.NO_COLOR;
export const paint = (code, text) => (colours ? `\u001b[${code}m${text}\u001b[0m` : text);

/** A closed terminal or pipe must not end us: stopping in order matters more than the last lines. */
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);

export const say = (text = '') => process.stdout.write(`${text}\n`);

/** Messages name the npm scripts of a clone. An installed package has the command instead. */
export const asTyped = (text) =>
  IS_PACKAGE ? text.replaceAll(/npm (?:run (?:-s )?)?(start|demo|token)(?: --(?= ))?/g, 'npx return-safeguard $1') : text;

const seconds = (since) => `${((Date.now() - since) / 1000).toFixed(1)} s`;

/** Runs one step; `work` gets a function to name what it is just doing. */
export async function step(title, work) {
  const began = Date.now();
  let now = title;
  let shown = false;
  const show = () => {
    shown = true;
    say(`  ${paint(33, '…')} ${now}${Date.now() - began > 1_500 ? ` (${seconds(began)})` : ''}`);
  };
  let timer = setTimeout(function again() {
    show();
    timer = setTimeout(again, 10_000);
  }, 1_000);
  try {
    const result = await work((text) => {
      now = `${title}: ${text}`;
    });
    if (shown) say(`  ${paint(32, '✓')} ${title} ${paint(2, seconds(began))}`);
    return result;
  } catch (error) {
    say(`  ${paint(31, '✗')} ${title} ${paint(2, seconds(began))}`);
    throw error;
  } finally {
    clearTimeout(timer);
  }
}
