/** npm's `prepare` script: builds before the package is packed, which npm also does to install it from a git URL. */
import { bringUpToDate } from '../install.mjs';

// npm also runs this after a plain install in a clone, which needs no build. It sets npm_package_resolved only when it packs.
const isPlainInstall = ['ci', 'install'].includes(process.env.npm_command) && !process.env.npm_package_resolved;
if (!isPlainInstall) await bringUpToDate(console.error);
