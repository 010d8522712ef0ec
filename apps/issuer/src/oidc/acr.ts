/** How a user authenticated (`acr`). A service may require a certain method before it accepts an approval. */
export const ACR = {
  passkey: 'urn:safeguard:passkey',
  oneTimeCode: 'urn:safeguard:one-time-code',
  /** The user chose a name from the demonstration's list. */
  demonstration: 'urn:safeguard:demonstration',
} as const;

export type Acr = (typeof ACR)[keyof typeof ACR];
