import { ROLES } from '@safeguard/contracts';
import type { Role } from '@safeguard/contracts';
import { DEMO_USERS } from '@safeguard/identity';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ALIKE, SCREENS } from './screens.js';

interface Area {
  readonly folder: string;
  readonly roles: readonly Role[];
  readonly screens: readonly { readonly path: string }[];
}

const ALL = [...SCREENS, ...ALIKE];
const rolesOf = (user: (typeof SCREENS)[number][0]): readonly Role[] => DEMO_USERS[user].roles;
const leadsTo = (path: string, address: string): boolean => new RegExp(`^${path.replaceAll(/:\w+/g, '[^/]+')}$`).test(address);

test('every screen of the console is looked at, as somebody who sees it: add a new one to screens.ts', async () => {
  // What the console itself routes by; its types are checked with a configuration of their own.
  const { AREAS } = (await import(pathToFileURL(resolve('apps/console/src/areas.ts')).href)) as { AREAS: readonly Area[] };
  const seen = ALL.flatMap(([user, screens]) =>
    AREAS.filter(({ roles }) => rolesOf(user).some((role) => roles.includes(role))).flatMap((area) =>
      Object.values(screens).map((address) => area.screens.find(({ path }) => leadsTo(path, address))),
    ),
  );
  const forgotten = AREAS.flatMap(({ folder, screens }) =>
    screens.filter((screen) => !seen.includes(screen)).map(({ path }) => `${folder}: ${path}`),
  );
  expect(forgotten).toEqual([]);
  expect(ROLES.filter((role) => !ALL.some(([user]) => rolesOf(user).includes(role)))).toEqual([]);
});

test('the manual shows a picture of every screen: npm run screenshots takes them', () => {
  const manual = readFileSync('docs/reference/screens.md', 'utf8');
  const pictures = ALL.flatMap(([, screens]) => Object.keys(screens).map((name) => `screens/${name}.webp`));
  expect(pictures.filter((picture) => !manual.includes(`(../${picture})`) || !existsSync(`docs/${picture}`))).toEqual([]);
});
