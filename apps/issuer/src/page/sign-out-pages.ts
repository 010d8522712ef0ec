import { html, Html } from '@safeguard/pages';
import { layout } from './layout.js';
import type { Reader } from './layout.js';

/** `form` is the provider's own form, which the button refers to by its id. */
export const signOutPage = (reader: Reader, form: string): string =>
  layout(
    reader,
    { title: reader.text.signOutQuestion },
    html`${new Html(form)}<button autofocus type="submit" form="op.logoutForm" value="yes" name="logout">${reader.text.signOut}</button>`,
  );

export const signedOutPage = (reader: Reader): string => layout(reader, { title: reader.text.signedOut }, html``);

/** Shown for any failed sign-in flow: an unknown one, an expired one, or one from another browser. */
export const signInOverPage = (reader: Reader): string => layout(reader, { title: reader.text.over }, html`<p>${reader.text.overHint}</p>`);
