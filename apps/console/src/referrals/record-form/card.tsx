import { Title } from '@mantine/core';
import { useId } from 'react';
import type { ReactNode } from 'react';
import '../../cases/case-page/case-page.css';

/** A section of a referral. Put it into a `case-cards` grid. */
export function Card({ title, badge, children }: { readonly title: string; readonly badge?: ReactNode; readonly children: ReactNode }) {
  const id = useId();
  return (
    <section aria-labelledby={id}>
      <div className="case-card-head">
        <Title order={2} id={id}>
          {title}
        </Title>
        {badge}
      </div>
      {children}
    </section>
  );
}
