import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { DAY_MS, dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { decodeId, optionalCursor, readPage, recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, newId, Problem, Turns } from '@safeguard/platform';
import { IsNull, LessThan } from 'typeorm';
import { applyUsualCapacity } from '../partner.queries.js';
import { diffPartners } from './diff-partners.js';
import { readHsdsFile } from './hsds-file.loader.js';
import { writePackage } from './hsds-package.loader.js';
import type { Differences } from './diff-partners.js';
import { HSDS } from './exchanged-partner.js';
import { exchangedPartners, readKnown, writeDirectory } from './partner-import.queries.js';
import { MAX_ORGANIZATIONS } from './read-organizations.js';
import { writeOrganization } from './write-organization.js';
import { ReaffirmationService } from '../../../support/support-request/reaffirmation.service.js';
import { PartnerImport } from './partner-import.entity.js';

const EXPORT_PAGE = 100;
/** A preview that nobody applied is deleted after this long. */
const PREVIEW_KEPT_MS = 30 * DAY_MS;

const idsOf = (services: readonly { readonly serviceId: string }[]): string[] => services.map(({ serviceId }) => serviceId);

export interface ImportPreview {
  readonly stored: PartnerImport;
  readonly differences: Differences;
}

/** Imports and exports partners in the format of other directories. An import is previewed first, then applied atomically. */
@Injectable()
export class PartnerImportService {
  private readonly uploads = new Turns('Other directories are being read. Try again later.');

  constructor(
    private readonly transactions: Transactions,
    private readonly reaffirmations: ReaffirmationService,
    private readonly clock: Clock,
  ) {}

  /**
   * Previews an import. Handles one file at a time, from its first byte until it is stored, so that waiting uploads use no memory. If too
   * many are waiting, further uploads get `service-unavailable` (503).
   */
  async preview(caller: Caller, file: AsyncIterable<Uint8Array>, encoding?: string): Promise<ImportPreview> {
    const end = await this.uploads.take();
    return this.previewInTurn(caller, file, encoding).finally(end);
  }

  private async previewInTurn(caller: Caller, file: AsyncIterable<Uint8Array>, encoding?: string): Promise<ImportPreview> {
    const { content, checksum } = await readUpload(file, encoding);
    return this.transactions.run(caller, async (tx) => {
      const at = this.clock.now();
      const stored = {
        importId: newId(),
        checksum,
        content,
        previewedAt: at,
        previewedBy: caller.userId,
        appliedAt: null,
        appliedBy: null,
      };
      const imports = tx.getRepository(PartnerImport);
      await imports.delete({ appliedAt: IsNull(), previewedAt: LessThan(new Date(at.getTime() - PREVIEW_KEPT_MS)) });
      await imports.insert(stored);
      const detail = { checksum, organisations: content.partners.length, refused: content.refused.length };
      await recordAudit(tx, { action: 'partner.preview', caller, subject: stored.importId, detail }, at);
      return this.compared(tx, stored);
    });
  }

  read(caller: Caller, importId: string): Promise<ImportPreview> {
    return this.transactions.run(caller, async (tx) =>
      this.compared(tx, found(await tx.getRepository(PartnerImport).findOneBy({ importId }))),
    );
  }

  /** Compares the file with the current directory and applies it in one commit. Applying it again changes nothing. */
  apply(caller: Caller, importId: string): Promise<{ importId: string; created: number; changed: number }> {
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const imports = tx.getRepository(PartnerImport);
      const stored = found(await imports.findOne({ where: { importId }, lock: { mode: 'pessimistic_write' } }));
      if (stored.appliedAt !== null) return { importId: stored.importId, created: 0, changed: 0 };
      const { partners, write } = await this.differences(tx, stored, true);
      const count = (kind: string): number => partners.filter((partner) => partner.kind === kind).length;
      const done = { importId: stored.importId, created: count('new'), changed: count('changed') };
      if (write.partners.length > 0) {
        await writeDirectory(tx, write, at);
        const lowered = write.services.filter(({ isLowered }) => isLowered === true);
        await applyUsualCapacity(tx, idsOf(write.services), idsOf(lowered), dayOf(at));
        // Asks partners to reaffirm their confirmations for services that the file closes, because the shelter may be gone. When a partner
        // closes a service itself, it only stops taking new people.
        await this.reaffirmations.askHolders(tx, idsOf(write.services.filter(({ isClosing }) => isClosing === true)), at);
      }
      await imports.update({ importId }, { appliedAt: at, appliedBy: caller.userId });
      const detail = { checksum: stored.checksum, created: done.created, changed: done.changed };
      await recordAudit(tx, { action: 'partner.import', caller, subject: stored.importId, detail }, at);
      return done;
    });
  }

  /** Returns a page of the directory as HSDS 3.0 organisations, which can be imported again unchanged. */
  async export(
    caller: Caller,
    { country, cursor, limit = EXPORT_PAGE }: { country?: string; cursor?: string; limit?: number },
  ): Promise<object> {
    const { items, next } = await readPage(
      { limit, cursor },
      {
        decode: decodeId,
        rows: (after, most) => this.transactions.run(caller, (tx) => exchangedPartners(tx, country ?? null, after ?? null, most)),
        positionOf: ({ partnerId }) => [partnerId],
      },
    );
    return { version: HSDS.version, contents: items.map(writeOrganization), ...optionalCursor(next) };
  }

  /**
   * Exports the whole directory, or the partners of one country, as a package. Throws `invalid-fields` (422) if there are more than a file
   * may hold.
   */
  async exportPackage(caller: Caller, country: string | undefined): Promise<Buffer> {
    const partners = await this.transactions.run(caller, (tx) => exchangedPartners(tx, country ?? null, null, MAX_ORGANIZATIONS + 1));
    if (partners.length > MAX_ORGANIZATIONS) {
      const detail = `must leave at most ${String(MAX_ORGANIZATIONS)} organisations for one package; /api/partners/export gives all, page by page`;
      throw invalidField('?country', 'size', detail);
    }
    return writePackage(partners.map(writeOrganization));
  }

  private async compared(tx: Tx, stored: PartnerImport): Promise<ImportPreview> {
    return { stored, differences: await this.differences(tx, stored, false) };
  }

  private async differences(tx: Tx, { content }: PartnerImport, lock: boolean): Promise<Differences> {
    const read = content.partners.map(({ partner }) => partner);
    return diffPartners(content.partners, await readKnown(tx, read, dayOf(this.clock.now()), lock));
  }
}

/** This is a separate function, so that the chunks and bytes are released before the content is stored. */
async function readUpload(file: AsyncIterable<Uint8Array>, encoding?: string): Promise<Pick<PartnerImport, 'content' | 'checksum'>> {
  const chunks: Uint8Array[] = [];
  // The route limits the size.
  for await (const chunk of file) chunks.push(chunk);
  const bytes = Buffer.concat(chunks.splice(0));
  return { content: await readHsdsFile(bytes, encoding), checksum: createHash('sha256').update(bytes).digest('hex') };
}

function found(stored: PartnerImport | null): PartnerImport {
  if (stored === null) throw new Problem('not-found', 404, 'There is no such import.');
  return stored;
}
