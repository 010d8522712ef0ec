const RIGHT_TO_LEFT = /[\p{Script=Arabic}\p{Script=Hebrew}]/u;
/** Two or more groups of digits, as telephone numbers are written. */
const DIGIT_GROUPS = /\+?\(?\d+\)?(?:[ \u00a0-]\(?\d+\)?)+|\+\d+/g;

/** Keeps the digit groups of telephone numbers in order within right-to-left text. Other text is returned unchanged. `label` is the text that precedes it on the same line. */
export const phoneText = (text: string, label = ''): string =>
  RIGHT_TO_LEFT.test(label + text) ? text.replace(DIGIT_GROUPS, '\u2066$&\u2069') : text;
