import { Injectable } from '@nestjs/common';
import { chooseLanguage } from '@safeguard/pages';
import type { LanguageRequest } from '@safeguard/pages';
import type { Reader } from './layout.js';
import { signedOutPage, signInOverPage, signOutPage } from './sign-out-pages.js';
import { CATALOGUES } from './catalogues.js';

export function readerOf(request: LanguageRequest): Reader {
  const language = chooseLanguage(request);
  return { language, text: CATALOGUES[language] };
}

/** The pages that the provider itself shows. */
@Injectable()
export class Pages {
  signOut(request: LanguageRequest, form: string): string {
    return signOutPage(readerOf(request), form);
  }

  signedOut(request: LanguageRequest): string {
    return signedOutPage(readerOf(request));
  }

  signInOver(request: LanguageRequest): string {
    return signInOverPage(readerOf(request));
  }
}
