import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { mayRead, recordsOf } from '../../referral/file/referral-file.js';
import type { ReferralRecord } from '../../referral/file/referral-file.js';
import { ReferralFiles } from '../../referral/file/referral-files.service.js';
import type { ReferralReading } from '../../referral/file/referral-files.service.js';
import type { DecryptRecord } from '../../referral/file/encrypted-records.js';
import { finishReceived } from './evidence-file.queries.js';
import { EvidenceFileService } from './evidence-file.service.js';
import type { OpenedFile } from './evidence-file.service.js';
import { fileName } from './file-kind.js';
import type { FileKind } from './file-kind.js';
import type { FilePage, FileView } from './filing.js';
import { ReceivedFiles } from './received-files.service.js';
import type { ReceivedFile } from './received-files.service.js';

type Document = ReferralRecord<'document'>;

export const documentView = (document: Pick<Document, 'facts' | 'recordedAt'>, name: string | undefined): FileView => ({
  fileId: document.facts.fileId,
  state: document.facts.isScanned ? 'clean' : 'not-scanned',
  kind: document.facts.mediaType as FileKind,
  bytes: document.facts.bytes,
  filedAt: document.recordedAt.toISOString(),
  evidenceIds: [],
  name: name ?? null,
});

const keyOf = (document: Document, open: DecryptRecord): Buffer =>
  Buffer.from(open(document, { withSecret: true }).secret?.key ?? '', 'base64');

const readableBy = ({ organisation }: Caller, { file, roles }: ReferralReading): Document[] =>
  recordsOf(file, 'document').filter((document) => mayRead(document, { organisation, roles }));

/**
 * Manages a referral's files, which are checked, encrypted, stored and removed in the same way as a return's files. Each file's key is kept
 * in a referral record.
 */
@Injectable()
export class ReferralDocuments {
  constructor(
    private readonly transactions: Transactions,
    private readonly referrals: ReferralFiles,
    private readonly received: ReceivedFiles,
    private readonly files: EvidenceFileService,
  ) {}

  async upload(caller: Caller, referralId: string, content: () => AsyncIterable<Uint8Array>, name: string | undefined): Promise<FileView> {
    await this.referrals.requireOpen(caller, referralId, 'referral.record'); // Checks access before any of the body is read.
    const file = await this.received.receive(caller, referralId, content(), 'referral.record');
    try {
      const { view, key } = await this.transactions.run(caller, (tx) => this.file(tx, caller, referralId, file, name));
      const { fileId } = view;
      if (key !== undefined)
        await this.received.restore(caller, { fileId, key }, file, (tx) => this.lockAndCheckFile(tx, referralId, fileId));
      return view;
    } finally {
      await this.received.discard(caller, file.fileId);
    }
  }

  list(caller: Caller, referralId: string): Promise<FilePage> {
    return this.referrals.read(caller, referralId, 'referral.read', (reading) => ({
      items: readableBy(caller, reading).map((document) => documentView(document, reading.open(document).name)),
      next: null,
    }));
  }

  /** Throws `not-found` (404) or `file-damaged` (503). */
  async read(caller: Caller, referralId: string, fileId: string, purpose: string | undefined): Promise<OpenedFile> {
    const find = (reading: ReferralReading): { document: Document; open: DecryptRecord } => {
      const document = readableBy(caller, reading).find(({ facts }) => facts.fileId === fileId.toLowerCase());
      if (document === undefined) throw new Problem('not-found', 404, 'There is no such file on this referral, or you may not open it.');
      return { document, open: reading.open };
    };
    const { document, open } = await this.referrals.read(caller, referralId, 'referral.read-file', find, { fileId, purpose });
    return this.openDocument(document, open);
  }

  /** Checks no permissions. Throws `file-damaged` (503). */
  async openDocument(document: Document, open: DecryptRecord): Promise<OpenedFile> {
    const { fileId, kind, bytes, name } = documentView(document, open(document).name);
    return {
      kind,
      bytes,
      name: name ?? fileName(fileId, kind) ?? fileId,
      content: await this.files.contentOf(fileId, keyOf(document, open)),
    };
  }

  /** Returns a `key` if the caller had already filed the same content, which is then not filed again. */
  private async file(
    tx: Tx,
    caller: Caller,
    referralId: string,
    file: ReceivedFile,
    given: string | undefined,
  ): Promise<{ readonly view: FileView; readonly key?: Buffer | undefined }> {
    const filed = await this.referrals.actIn(tx, caller, referralId, 'referral.record', (act) => {
      const { now, open, add } = act;
      const same = readableBy(caller, act).find(
        (each) =>
          each.joined === undefined && each.recordedBy === caller.userId && open(each, { withSecret: true }).secret?.mark === file.mark,
      );
      if (same !== undefined) return { view: documentView(same, open(same).name), key: keyOf(same, open) };
      const facts = { fileId: file.fileId, mediaType: file.kind, bytes: file.bytes, isScanned: file.state === 'clean' };
      const name = fileName(given, file.kind);
      add('document', facts, { ...(name !== undefined && { name }), secret: { key: file.key.toString('base64'), mark: file.mark } });
      return { view: documentView({ facts, recordedAt: now }, name), key: undefined };
    });
    if (filed.key === undefined) await finishReceived(tx, file, referralId);
    return filed;
  }

  private async lockAndCheckFile(tx: Tx, referralId: string, fileId: string): Promise<boolean> {
    const [file] = await this.referrals.load(tx, [referralId], { lock: true });
    return file !== undefined && recordsOf(file, 'document').some(({ facts }) => facts.fileId === fileId);
  }
}
