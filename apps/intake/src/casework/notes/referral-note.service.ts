import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { mayRead, recordsOf } from '../../referral/file/referral-file.js';
import { ReferralFiles } from '../../referral/file/referral-files.service.js';
import type { ReferralAnswer } from '../../referral/file/referral-files.service.js';
import { unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseNotesView, NewCaseNoteDto } from './case-note.dto.js';
import { dayOfNote } from './note-day.service.js';

/** Stores a note as a record of the referral, so that it is encrypted, joined, exported and erased with it. */
@Injectable()
export class ReferralNoteService {
  constructor(private readonly files: ReferralFiles) {}

  add(caller: Caller, referralId: string, { kind, text, happenedOn }: NewCaseNoteDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.record', ({ now, add }) =>
      add('note', { noteKind: kind, happenedOn: dayOfNote(happenedOn, now) }, { text }),
    );
  }

  list(caller: Caller, referralId: string): Promise<CaseNotesView> {
    return this.files.read(caller, referralId, 'referral.read', ({ file, roles, open }) => ({
      items: recordsOf(file, 'note')
        .filter((note) => mayRead(note, { organisation: caller.organisation, roles }))
        .toSorted((a, b) => b.facts.happenedOn.localeCompare(a.facts.happenedOn) || b.position - a.position)
        .map((note) => ({
          noteId: note.recordId,
          kind: note.facts.noteKind,
          happenedOn: note.facts.happenedOn,
          recordedAt: note.recordedAt.toISOString(),
          writtenBy: note.recordedBy,
          text: unlessLost(() => open(note).text) ?? null,
        })),
    }));
  }
}
