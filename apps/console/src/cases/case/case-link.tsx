import { Anchor } from '@mantine/core';
import type { ComponentProps, ReactNode } from 'react';
import { Link, useLocation } from 'wouter';
import { tabPath } from './case-tabs.js';
import type { Tab } from './case-tabs.js';

/**
 * A link that may target a section. The browser scrolls to a section on the same page; `useFocusHashTarget` scrolls to a section on another
 * page.
 */
export function SectionLink({ href, children, ...props }: Omit<ComponentProps<'a'>, 'ref'> & { readonly href: string }) {
  const [here] = useLocation();
  const [path, section] = href.split('#');
  if (path === here && section !== undefined)
    return (
      <a {...props} href={`#${section}`}>
        {children}
      </a>
    );
  return (
    <Link {...props} href={href}>
      {children}
    </Link>
  );
}

interface Props {
  readonly caseRef: string;
  readonly tab: Tab;
  /** The id of a heading on that tab. */
  readonly section?: string;
  readonly children: ReactNode;
}

export function CaseLink({ caseRef, tab, section, children }: Props) {
  return (
    <Anchor component={SectionLink} size="sm" href={tabPath(caseRef, tab) + (section === undefined ? '' : `#${section}`)}>
      {children}
    </Anchor>
  );
}
