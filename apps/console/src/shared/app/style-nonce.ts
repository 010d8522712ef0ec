/** The gateway's content security policy allows only style elements that carry this page's nonce. */
export const STYLE_NONCE = document.querySelector<HTMLElement>('meta[property="csp-nonce"]')?.nonce ?? '';
