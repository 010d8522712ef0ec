import { createContext, useContext } from 'react';
import type { components } from '../api/schema.js';

export type Me = components['schemas']['SignedInDto'];

/** The issuer of the demonstration, whose users are fictitious. */
export const DEMONSTRATION = 'demonstration';

export const SignedInUser = createContext<Me | undefined>(undefined);

/** Returns the signed-in user. */
export function useMe(): Me {
  const me = useContext(SignedInUser);
  if (me === undefined) throw new Error('nobody is signed in');
  return me;
}
