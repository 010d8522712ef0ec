import { useTranslation } from 'react-i18next';
import type { Area } from '../shared/app/area.js';

/**
 * Returns a screen's menu label. `menu.plugin.ts` copies each area's labels into the app shell's translations, so the menu needs no others.
 */
export function useMenuLabel(): (area: Area, menu: string) => string {
  const t = useTranslation().t as unknown as (key: string) => string;
  return ({ folder }, menu) => t(`${folder}/${menu}`);
}
