/** Pictures of `apps/console/public/icon.svg` for phones that want no drawing as an icon: `npm run icons` after it changed. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { chromium as browsers } from 'playwright-core';
import { chromium } from './servers/chromium.mjs';

const FOLDER = fileURLToPath(new URL('../../apps/console/public/', import.meta.url));
const SIZES = [180, 192, 512];
/** Phones cut icons to a circle or a shield of their own: what is drawn stays within it, on a ground that is not seen through. */
const STYLE = 'body { margin: 0; height: 100vh; display: grid; place-content: center; background: #fff } svg { width: 64vw }';

const { executablePath, env } = await chromium({ onProgress: console.error });
const browser = await browsers.launch({ executablePath, env: { ...process.env, ...env } });
try {
  for (const size of SIZES) {
    const page = await browser.newPage({ viewport: { width: size, height: size } });
    await page.setContent(`<style>${STYLE}</style>${readFileSync(`${FOLDER}icon.svg`, 'utf8')}`);
    await page.screenshot({ path: `${FOLDER}icon-${size}.png` });
  }
} finally {
  await browser.close();
}
