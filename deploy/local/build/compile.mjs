/** Compiles the given TypeScript files into a folder, each to the same path. swc's own command would add a hundred packages to a first start. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { transformFile } from '@swc/core';

const [built, ...files] = process.argv.slice(2);
await Promise.all(
  files.map(async (file) => {
    const { code } = await transformFile(file, { sourceMaps: false });
    const compiled = join(built, file.replace(/\.ts$/, '.js'));
    mkdirSync(dirname(compiled), { recursive: true });
    writeFileSync(compiled, code);
  }),
);
