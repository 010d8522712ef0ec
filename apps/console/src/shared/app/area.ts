import type { ComponentType } from 'react';
import type { components, paths } from '../api/schema.js';

export type Role = components['schemas']['SignedInDto']['roles'][number];

/** What one address shows. Its module is fetched when somebody first goes there. */
export interface ScreenAt {
  readonly path: string;
  readonly load: () => Promise<{ readonly Screen: ComponentType }>;
  /** Catalogues beside its area's that it cannot be drawn without: fetched with it, not after it. */
  readonly words?: readonly string[];
  /** What it asks first, with the parameters of its address: asked for while the screen itself is still being fetched. */
  readonly asks?: readonly { readonly path: keyof paths; readonly query?: Readonly<Record<string, unknown>> }[];
  /** Key of the area's catalogue for its entry in the menu; without it the screen is reached from another. */
  readonly menu?: string;
  /** It is a tab of the page "Reports", and all of these share one menu entry. `menu` then names the tab. */
  readonly isReport?: true;
}

/** The screens of some roles: a feature folder with its own strings. */
export interface Area {
  /** Name of the folder, and of its catalogue. */
  readonly folder: string;
  readonly roles: readonly Role[];
  /** Who arrives here although other areas come first. */
  readonly home?: readonly Role[];
  /** It is in the menu only where the installation has a referral mechanism. */
  readonly needsMechanism?: true;
  /** The first one is where these people arrive. */
  readonly screens: readonly ScreenAt[];
  /** Its catalogue says under `guide.…` what to do here, step by step, for whoever comes for the first time. */
  readonly guide?: true;
  /** Steps of it that are not for everybody here, with those for whom they are. */
  readonly guideFor?: Readonly<Record<string, readonly Role[]>>;
  /** Opens without a network too: for people who work from a phone on the road. */
  readonly worksOffline?: true;
  /** What its screens fetch only when somebody needs it: there too before the network is gone. */
  readonly parts?: readonly (() => Promise<unknown>)[];
}

export const openTo = <A extends Area>(roles: readonly Role[], areas: readonly A[]): A[] =>
  areas.filter((area) => area.roles.some((role) => roles.includes(role)));

/** Where people with these roles arrive, of the areas open to them. */
export const homeOf = (areas: readonly Area[], roles: readonly Role[]): string | undefined =>
  (areas.find((area) => area.home?.some((role) => roles.includes(role))) ?? areas[0])?.screens[0]?.path;
