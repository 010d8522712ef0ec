const UUID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** Of any version, in small or capital letters. */
export const isUuid = (value: unknown): value is string => typeof value === 'string' && UUID.test(value);

/** With version and variant (RFC 9562), as paths and messages demand: what is kept under another could never be named again. */
export const isStandardUuid = (value: unknown): value is string => isUuid(value) && /^.{14}[1-8].{4}[89ab]/i.test(value);

/** That of nothing, and before every other in order (RFC 9562). */
export const NIL_UUID = '00000000-0000-0000-0000-000000000000';
