import { compareOpenApi } from 'api-smart-diff';
import type { Diff } from 'api-smart-diff';
import { isDeepStrictEqual } from 'node:util';

export type Json = ReturnType<typeof JSON.parse>;

/** Replaces each `$ref` by what it points to, so that an operation can be compared on its own. The documents have no recursive schema. */
function inlined(node: unknown, document: Json): Json {
  if (Array.isArray(node)) return node.map((each) => inlined(each, document));
  if (typeof node !== 'object' || node === null) return node;
  const { $ref, ...rest } = node as Record<string, unknown>;
  const own = Object.fromEntries(Object.entries(rest).map(([key, value]) => [key, inlined(value, document)]));
  if (typeof $ref !== 'string') return own;
  const keys = $ref.split('/').slice(1);
  const target = keys.reduce((parent, key) => parent[key], document);
  return { ...inlined(target, document), ...own };
}

function routesOf(document: Json): Map<string, Json> {
  return new Map(
    Object.entries<Json>(inlined(document.paths, document)).flatMap(([path, item]) =>
      Object.entries<Json>(item).map(([method, operation]) => [`${method.toUpperCase()} ${path}`, operation] as const),
    ),
  );
}

/**
 * The library does not read AsyncAPI 3, so each message becomes an operation that both takes and returns it:
 * released consumers must read new messages, and new consumers must read those that were queued before an upgrade.
 */
function messagesOf(document: Json): Map<string, Json> {
  return new Map(
    Object.values<Json>(inlined(document.channels, document)).flatMap(({ address, bindings, messages }) =>
      Object.values<Json>(messages).map(({ name, headers = {}, payload }) => {
        const body = { content: { 'application/json': { schema: { type: 'object', properties: { headers, payload } } } } };
        const channel = [bindings?.amqp.exchange?.name, address].filter(Boolean).join('/') || 'replies';
        return [`${name} on ${channel}`, { requestBody: body, responses: { 200: body } }] as const;
      }),
    ),
  );
}

/** The library's verdict, except where the project promises otherwise: anything may be added, nothing removed or renamed. */
function isBreaking({ action, path, type, after }: Diff): boolean {
  const [parent, key] = path.slice(-2);
  const inResponse = path[3] === 'responses';
  if (parent === 'properties') return action === 'remove' || type === 'breaking';
  if (parent === 'enum') return action !== 'add' || (!inResponse && type === 'breaking');
  if (parent === 'required') return inResponse === (action === 'remove');
  if (key === 'nullable') return inResponse === (after === true);
  if (action === 'replace' && ['type', 'const', 'operationId'].includes(String(key))) return true;
  return type === 'breaking';
}

function breakingChanges(released: Map<string, Json>, current: Map<string, Json>): string[] {
  const documentOf = (operation: Json): Json => ({ openapi: '3.0.0', paths: { '/': { post: operation } } });
  return [...released].flatMap(([name, before]) => {
    const after = current.get(name);
    if (after === undefined) return [`${name}: removed`];
    // The library needs many seconds for the whole API, so it sees only the operations that changed.
    if (isDeepStrictEqual(before, after)) return [];
    return compareOpenApi(documentOf(before), documentOf(after))
      .diffs.filter(isBreaking)
      .map(({ action, path, before: was, after: is }) => {
        const value: unknown = is ?? was;
        return `${name}: ${action} ${path.slice(3).join('.')}${typeof value === 'object' ? '' : ` (${JSON.stringify(value)})`}`;
      });
  });
}

/** Changes between two OpenAPI documents that would break a client of the first, one line each. */
export const breakingApiChanges = (released: Json, current: Json): string[] => breakingChanges(routesOf(released), routesOf(current));

/** The same for two AsyncAPI 3 documents. */
export const breakingMessageChanges = (released: Json, current: Json): string[] =>
  breakingChanges(messagesOf(released), messagesOf(current));
