import { readFile } from 'node:fs/promises';
import { Inject, Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { invalidField, Problem } from '@safeguard/platform';
import { mayReadContent, recordsOf } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import { setAsideAt } from '../identification/steps.js';
import { decisionLetter } from './decision-letter.js';
import type { PrintoutLanguageListView, PrintoutView } from './printout.dto.js';
import { RIGHTS_SHEET_VERSION, rightsSheet } from './rights-sheet.js';
import type { Translation, Translations } from './translation.js';
import { TEMPLATE_FILE } from './translations.loader.js';

export const TRANSLATIONS = Symbol('Translations');

/** Builds the printouts that a referred person receives in their own language. */
@Injectable()
export class Printouts {
  constructor(
    @Inject(TRANSLATIONS) private readonly translations: Translations,
    private readonly files: ReferralFiles,
  ) {}

  languages(): PrintoutLanguageListView {
    return { sheetVersion: RIGHTS_SHEET_VERSION, items: [...this.translations.values()].map(({ language, name }) => ({ language, name })) };
  }

  template(): Promise<string> {
    return readFile(TEMPLATE_FILE, 'utf8');
  }

  rightsSheet(language: string): PrintoutView {
    return rightsSheet(this.translation(language));
  }

  /** Builds the letter on a decision or a review's outcome, for users who may read its reasons. Throws `not-found` (404). */
  decisionLetter(caller: Caller, referralId: string, recordId: string, language: string): Promise<PrintoutView> {
    const translation = this.translation(language);
    return this.files.read(caller, referralId, 'referral.read', async ({ tx, file, roles, open, now }) => {
      const reviewed = recordsOf(file, 'challenge-outcome').find((each) => each.recordId === recordId && each.facts.body !== undefined);
      const review = recordsOf(file, 'challenge').find((each) => each.recordId === reviewed?.facts.challengeId);
      const decision = recordsOf(file, 'decision').find((each) => each.recordId === (review?.facts.decisionId ?? recordId));
      if (decision === undefined || !mayReadContent(reviewed ?? decision, roles))
        throw new Problem('not-found', 404, 'This referral has no such decision, or your role may not read its reasons.');
      const [first] = (await this.files.identitiesOf(file))[0]?.names ?? [];
      const name = first && (first.full ?? [first.given, first.family].join(' ').trim());
      // An attached referral's refusal is challenged in the referral in which it continues.
      const current = (await this.files.loadCurrent(tx, file.referralId)) ?? file;
      const setAside = setAsideAt(file, decision.recordId) ?? setAsideAt(current, decision.recordId);
      const { reasons } = reviewed === undefined ? open(decision) : open(reviewed);
      const outdatedAt = reviewed?.facts.outcome === 'allowed' ? undefined : setAside;
      return decisionLetter({ file, decision, reviewed, name, reasons, setAsideAt: outdatedAt, now }, translation);
    });
  }

  private translation(language: string): Translation {
    const found = this.translations.get(language);
    if (found !== undefined) return found;
    const detail = `must be one of ${[...this.translations.keys()].join(', ')}; an operator can add a language with one translation file`;
    throw invalidField('#/language', 'is-in', detail);
  }
}
