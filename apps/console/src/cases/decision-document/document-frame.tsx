import { useState } from 'react';
import type { Ref } from 'react';
import { STYLE_NONCE } from '../../shared/app/style-nonce.js';
import './document-frame.css';

/** A frame without an address of its own would resolve a footnote's link against the console's address, and leave the document. */
function followFootnote(event: MouseEvent): void {
  const link = (event.target as Element).closest('a');
  if (link === null) return;
  event.preventDefault();
  link.ownerDocument.getElementById(link.hash.slice(1))?.scrollIntoView({ block: 'center' });
}

interface Props {
  /** A whole page from the server, with one style element. */
  readonly html: string;
  readonly title: string;
  readonly ref: Ref<HTMLIFrameElement>;
}

/**
 * Shows a server-rendered page at its full height. The frame inherits the console's content security policy, so no inline script runs in
 * it, and its style needs the nonce.
 */
export function DocumentFrame({ html, title, ref }: Props) {
  const [height, setHeight] = useState<number>();
  const watch = (page: Document | null): void => {
    if (page === null) return;
    page.addEventListener('click', followFootnote);
    new ResizeObserver(() => setHeight(page.documentElement.offsetHeight + 1)).observe(page.documentElement);
  };
  return (
    <iframe
      ref={ref}
      className="document-frame"
      title={title}
      srcDoc={html.replace('<style>', `<style nonce="${STYLE_NONCE}">`)}
      onLoad={({ currentTarget }) => watch(currentTarget.contentDocument)}
      style={{ height }}
    />
  );
}
