import { createContext } from 'react';

/** The screens with `isReport` that the user may open. */
export const Reports = createContext<readonly { readonly path: string; readonly label: string }[]>([]);
