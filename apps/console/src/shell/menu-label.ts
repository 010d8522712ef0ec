import { useTranslation } from 'react-i18next';
import type { Area } from '../shared/app/area.js';

/**
 * What the menu calls a screen. Each area says it in a catalogue of its own; `menu.plugin.ts` puts these few words into that of the frame,
 * so that nobody waits for the words of screens they only see by name.
 */
export function useMenuLabel(): (area: Area, menu: string) => string {
  const t = useTranslation().t as unknown as (key: string) => string;
  return ({ folder }, menu) => t(`${folder}/${menu}`);
}
