interface OAuthError {
  readonly error?: unknown;
  readonly error_description?: unknown;
  /** Set for a 401, whose error is in the `WWW-Authenticate` header. */
  readonly cause?: readonly ({ readonly parameters?: OAuthError } | undefined)[];
}

/** Returns the issuer's OAuth error code and Entra ID's own code, for the log. The description is omitted, because it may name a person. */
export function issuerErrorOf(thrown: unknown): string | undefined {
  const outer = (thrown ?? {}) as OAuthError;
  const { error, error_description: description } = outer.cause?.[0]?.parameters ?? outer;
  if (typeof error !== 'string' || !/^[a-z_]{1,50}$/.test(error)) return undefined;
  const entraCode = typeof description === 'string' ? /^AADSTS\d{1,10}/.exec(description)?.[0] : undefined;
  return entraCode === undefined ? error : `${error} ${entraCode}`;
}
