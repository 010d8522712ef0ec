import { createContext } from 'react';
import type { ScreenRoute } from './area.js';

/** The screens with `isReport` that the user may open. */
export const Reports = createContext<readonly (Pick<ScreenRoute, 'path' | 'feature'> & { readonly label: string })[]>([]);
