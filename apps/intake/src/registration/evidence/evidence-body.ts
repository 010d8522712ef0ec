/** Normalises the body of `POST …/evidence` to a list of records plus the action's details. A single record may be sent without a list. */
export function evidenceBody(body: unknown): unknown {
  if (typeof body !== 'object' || body === null || Array.isArray(body) || 'evidence' in body) return body;
  const { act, ...record } = body as Record<string, unknown>;
  return { evidence: [record], ...(act === undefined ? {} : { act }) };
}
