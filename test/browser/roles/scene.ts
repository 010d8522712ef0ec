import { ConsoleInBrowser } from '../browser.js';
import type { Scene } from './support.js';

/** Starts one system and one browser for all journeys of a spec file, because starting them costs more than most journeys. */
export function sharedScene(): () => Scene {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
  beforeEach(async () => {
    await consoles.tidyUp();
    await consoles.navigateAway();
  });
  return () => ({ consoles });
}
