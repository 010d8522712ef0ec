/** Lets Node import the TypeScript sources as they are; see https://nodejs.org/api/module.html#customization-hooks */
import { existsSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { compiled } from './compiled-typescript.mjs';

/** `./case.js` is written where `./case.ts` lies. The program of a forked process has no parent. */
function resolve(specifier, context, next) {
  const isFromSource = context.parentURL === undefined || (specifier.startsWith('.') && context.parentURL.endsWith('.ts'));
  if (isFromSource && specifier.endsWith('.js')) {
    const source = new URL(`${specifier.slice(0, -3)}.ts`, context.parentURL);
    if (existsSync(source)) return { url: source.href, format: 'module', shortCircuit: true };
  }
  return next(specifier, context);
}

function load(url, context, next) {
  if (!url.startsWith('file:') || !url.endsWith('.ts')) return next(url, context);
  return { format: 'module', source: compiled(fileURLToPath(url)), shortCircuit: true };
}

registerHooks({ resolve, load });
