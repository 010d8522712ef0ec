/**
 * The browser of the browser tests: `$CHROMIUM`, else one on the PATH, else Debian's, unpacked into the cache of this machine. Without a
 * window it draws no frames that nobody sees, which takes a third of the processor time.
 */
import { accessSync, constants, existsSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { librariesIn, unpackedPackages } from './debian-packages.mjs';

const WINDOWLESS = 'chromium-headless-shell';
const NAMES = [WINDOWLESS, 'chromium', 'chromium-browser', 'google-chrome'];
const inside = (root) => join(root, 'usr/lib/chromium', WINDOWLESS);

function onPath(env) {
  for (const file of (env.PATH ?? '').split(delimiter).flatMap((folder) => NAMES.map((name) => join(folder, name)))) {
    try {
      accessSync(file, constants.X_OK);
      return file;
    } catch {
      // not here
    }
  }
  return undefined;
}

/** For a machine without any font: those that came along. Found by FONTCONFIG_SYSROOT, Chromium draws no letter of them. */
function fontSettings(root) {
  const file = join(root, 'fonts.conf');
  const settings = '<dir prefix="relative">usr/share/fonts</dir><cachedir prefix="xdg">fontconfig</cachedir>';
  if (!existsSync(file)) writeFileSync(file, `<fontconfig>${settings}</fontconfig>`);
  return file;
}

/** Program and environment to start Chromium with. */
export async function chromium({ onProgress = () => undefined, env = process.env } = {}) {
  const found = env.CHROMIUM || onPath(env);
  if (found) return { executablePath: found, env: {} };
  const root = await unpackedPackages(
    {
      name: WINDOWLESS,
      title: 'Chromium for the browser tests (about 95 MB)',
      packages: [WINDOWLESS, 'fonts-dejavu-core'],
      withDependencies: true,
      complete: (unpacked) => accessSync(inside(unpacked), constants.X_OK),
    },
    { onProgress, env },
  ).catch((cause) => {
    // Ubuntu has it as a snap only.
    throw new Error(`${cause.message}\nInstall Chrome or Chromium, or name its program in CHROMIUM.`, { cause });
  });
  return {
    executablePath: inside(root),
    env: { LD_LIBRARY_PATH: librariesIn(root), ...(existsSync('/etc/fonts/fonts.conf') ? {} : { FONTCONFIG_FILE: fontSettings(root) }) },
  };
}
