/** A body of `POST …/evidence`: records, and what the act says about itself. One record may stand without a list. */
export function evidenceBody(body: unknown): unknown {
  if (typeof body !== 'object' || body === null || Array.isArray(body) || 'evidence' in body) return body;
  const { act, ...record } = body as Record<string, unknown>;
  return { evidence: [record], ...(act === undefined ? {} : { act }) };
}
