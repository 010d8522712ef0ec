/** The reasons why the gateway refuses to start a session from an issuer's response. */
export const SIGN_IN_REFUSALS = {
  'not-confirmed': 'Your identity provider did not confirm your identity.',
  'not-one-person': 'Your identity provider returned tokens for different users.',
  'unknown-account': 'Your account has no organisation or role here, or your identity provider sends them in unrecognised claims.',
  'somebody-else': 'A different user signed in. Sign out first.',
  'not-proved-now': 'Your identity provider did not confirm a recent sign-in of the required strength.',
  'signed-out-since': 'Your identity provider did not confirm that you signed in after signing out on all devices.',
} as const;
export type SignInRefusal = keyof typeof SIGN_IN_REFUSALS;

export const isSignInRefusal = (value: unknown): value is SignInRefusal =>
  typeof value === 'string' && Object.hasOwn(SIGN_IN_REFUSALS, value);
