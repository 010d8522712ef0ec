const UUID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** Accepts any UUID version, in lower or upper case. */
export const isUuid = (value: unknown): value is string => typeof value === 'string' && UUID.test(value);

/**
 * Whether the value is a UUID with a valid version and variant (RFC 9562), as paths and messages require. Data stored under any other id
 * could never be addressed again.
 */
export const isStandardUuid = (value: unknown): value is string => isUuid(value) && /^.{14}[1-8].{4}[89ab]/i.test(value);

/** The nil UUID, which sorts before all others (RFC 9562). */
export const NIL_UUID = '00000000-0000-0000-0000-000000000000';
