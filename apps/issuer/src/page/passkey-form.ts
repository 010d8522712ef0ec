import { html } from '@safeguard/pages';
import type { Html } from '@safeguard/pages';
import type { Catalogue } from './catalogues.js';

export interface PasskeyForm {
  readonly kind: 'get' | 'create';
  readonly ceremony: string;
  readonly options: object;
  readonly button: string;
  readonly fields?: Html;
}

/** Renders the passkey form. It is the only form that needs a script, which passes the challenge to the device and submits the response. */
export const passkeyForm = (text: Catalogue, { kind, ceremony, options, button, fields }: PasskeyForm): Html =>
  html`<form method="post" data-passkey="${kind}" data-options="${JSON.stringify(options)}">
      <input type="hidden" name="ceremony" value="${ceremony}" /><input type="hidden" name="answer" />
      ${fields}
      <button disabled>${button}</button>
      <p class="hint">${text.passkeyHint}</p>
      <p class="alert" role="alert" hidden>${text.wrong}</p>
    </form>
    <noscript><p class="hint">${text.needsScript}</p></noscript>`;
