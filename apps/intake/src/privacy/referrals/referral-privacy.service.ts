import { Readable } from 'node:stream';
import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { decodeSerial, encodeCursor } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import type { PageQuery } from '@safeguard/platform';
import { personOf } from '../../referral/file/person.js';
import { closingOf } from '../../referral/file/referral-file.js';
import { ReferralFiles } from '../../referral/file/referral-files.service.js';
import type { ReferralAnswer } from '../../referral/file/referral-files.service.js';
import type { SubjectExport } from '../subject-export/export-parts.js';
import { exportedReferral } from './exported-referral.js';
import type { ReferralAccessLogView } from './referral-privacy.dto.js';
import { accessesTo } from './referral-privacy.queries.js';

/** What the keeper's data protection officer does for a referred person. */
@Injectable()
export class ReferralPrivacy {
  constructor(private readonly files: ReferralFiles) {}

  accesses(caller: Caller, referralId: string, { limit = 50, cursor }: PageQuery): Promise<ReferralAccessLogView> {
    const before = decodeSerial(cursor);
    return this.files.read(caller, referralId, 'referral.read-access', async ({ tx }) => {
      const found = await accessesTo(tx, referralId, before, limit + 1);
      const last = found.length > limit ? found[limit - 1] : undefined;
      return { items: found.slice(0, limit), nextCursor: last === undefined ? null : encodeCursor([last.entry]) };
    });
  }

  export(caller: Caller, referralId: string): Promise<SubjectExport> {
    return this.files.read(caller, referralId, 'referral.export', async ({ tx, file, open, now }) => {
      const accesses = (await accessesTo(tx, referralId, null, null)).map(({ entry: _, actor: user, ...access }) => ({ ...access, user }));
      const lists = { documents: () => Readable.from([]), accesses: () => Readable.from([accesses]) };
      const { language } = personOf(file);
      return {
        exportedAt: now.toISOString(),
        spoken: language === null ? [] : [language],
        files: [{ caseRef: referralId, record: exportedReferral(file, open, now), lists }],
      };
    });
  }

  /** An open file protects the person, so it must be closed first. */
  requestErasure(caller: Caller, referralId: string, reasons: string): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.erase', ({ file, add }) => {
      if (closingOf(file) === undefined)
        throw new Problem('referral-not-closed', 409, 'Only a closed referral can be erased. Ask an identifier to close it.');
      add('erasure-request', {}, { reasons });
    });
  }
}
