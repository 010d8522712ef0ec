import { PAGE_STYLE } from '@safeguard/pages';
import { styleSource } from '@safeguard/platform';
import type { FastifyReply } from 'fastify';

/** Forbids scripts, external resources and framing. */
export const PAGE_POLICY = `default-src 'none'; style-src '${styleSource(PAGE_STYLE)}'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'`;

export function showPage(reply: FastifyReply, status: number, page: string): void {
  reply
    .code(status)
    .headers({ 'content-type': 'text/html; charset=utf-8', 'content-security-policy': PAGE_POLICY, 'cache-control': 'no-store' })
    .send(page);
}
