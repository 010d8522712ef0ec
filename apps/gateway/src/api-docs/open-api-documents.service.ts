import { Injectable } from '@nestjs/common';
import type { AnsweringService } from '@safeguard/contracts';
import { Clock } from '@safeguard/platform';
import { Upstreams } from '../proxy/upstreams.client.js';
import { mergeDocuments } from './merge-documents.js';
import type { ApiDocument } from './merge-documents.js';

const CACHE_MS = 60_000;
const TIMEOUT_MS = 3_000;

/** Merges the OpenAPI documents of the running services. Unavailable services are listed in `x-missing`. */
@Injectable()
export class OpenApiDocuments {
  private own: (() => ApiDocument) | undefined;
  private merged: { readonly document: ApiDocument; readonly at: number } | undefined;

  constructor(
    private readonly upstreams: Upstreams,
    private readonly clock: Clock,
  ) {}

  /** Sets the builder of the gateway's own document, which runs on first use. */
  setOwn(build: () => ApiDocument): void {
    this.own = build;
  }

  async read(): Promise<ApiDocument> {
    const now = this.clock.now().getTime();
    if (this.merged !== undefined && Math.abs(now - this.merged.at) < CACHE_MS) return this.merged.document;
    const parts = await Promise.all(this.upstreams.services.map(async (service) => ({ service, document: await this.fetch(service) })));
    const present = parts.flatMap(({ service, document }) => (document === undefined ? [] : [{ service, document }]));
    const missing = parts.filter(({ document }) => document === undefined).map(({ service }) => service);
    const all = this.own === undefined ? present : [{ service: 'gateway', document: this.own() }, ...present];
    const document = { ...mergeDocuments(all), ...(missing.length === 0 ? {} : { 'x-missing': missing }) };
    if (missing.length === 0) this.merged = { document, at: now };
    return document;
  }

  private async fetch(service: AnsweringService): Promise<ApiDocument | undefined> {
    try {
      const { statusCode, body } = await this.upstreams.request(service, {
        path: '/openapi.json',
        method: 'GET',
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      if (statusCode === 200) return (await body.json()) as ApiDocument;
      await body.dump();
      return undefined;
    } catch {
      return undefined;
    }
  }
}
