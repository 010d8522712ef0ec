import { createContext, useContext } from 'react';
import type { components } from '../api/schema.js';

export type Me = components['schemas']['SignedInDto'];

/** Who signs in there tries the system out, with people who do not exist. */
export const DEMONSTRATION = 'demonstration';

export const Person = createContext<Me | undefined>(undefined);

/** Who is signed in. */
export function useMe(): Me {
  const me = useContext(Person);
  if (me === undefined) throw new Error('nobody is signed in');
  return me;
}
