import { Injectable } from '@nestjs/common';
import { PAGE_STYLE } from '@safeguard/pages';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

export interface Asset {
  readonly type: string;
  readonly content: string;
}

const SCRIPT = 'text/javascript; charset=utf-8';
const own = (name: string): string => readFileSync(new URL(`./assets/${name}`, import.meta.url), 'utf8');

/** The library's browser bundle lies next to the module that Node resolves. */
function webauthn(): string {
  const module = createRequire(import.meta.url).resolve('@simplewebauthn/browser');
  return readFileSync(new URL('../dist/bundle/index.umd.min.js', pathToFileURL(module)), 'utf8');
}

/** The assets, which are read once at startup. */
@Injectable()
export class Assets {
  private readonly files = new Map<string, Asset>([
    ['page.css', { type: 'text/css; charset=utf-8', content: PAGE_STYLE }],
    ['passkey.js', { type: SCRIPT, content: own('passkey.js') }],
    ['webauthn.js', { type: SCRIPT, content: webauthn() }],
  ]);

  named(name: string): Asset | undefined {
    return this.files.get(name);
  }
}
