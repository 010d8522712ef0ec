import type { ReactNode } from 'react';
import { Link } from 'wouter';

/** Draws a border around `WorkRow`s, in the style of the returns table. An empty list gets no border. */
export function WorkList({ headings, children }: { readonly headings?: readonly [string, string, string]; readonly children: ReactNode }) {
  return (
    <div className="work-list">
      {headings !== undefined && (
        <div className="work-head" aria-hidden>
          {headings.map((heading) => (
            <span key={heading}>{heading}</span>
          ))}
        </div>
      )}
      {children}
    </div>
  );
}

interface RowProps {
  readonly href: string;
  readonly title: ReactNode;
  readonly details?: ReactNode;
  /** Status badges. */
  readonly status?: ReactNode;
  /** The next step and its deadline. */
  readonly children?: ReactNode;
}

/** One referral, request or follow-up. The whole row is the link, so that it is easy to tap. */
export function WorkRow({ href, title, details, status, children }: RowProps) {
  return (
    <Link href={href} className="work-row">
      <div>
        <div className="work-title">{title}</div>
        <div className="dimmed">{details}</div>
      </div>
      <div className="work-status">{status}</div>
      <div>{children}</div>
    </Link>
  );
}
