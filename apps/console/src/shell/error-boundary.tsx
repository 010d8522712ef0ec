import { Alert, Button, Text } from '@mantine/core';
import { Component, Suspense } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Page } from '../shared/ui/page.js';

function WhatHelps() {
  const { t } = useTranslation();
  return (
    <>
      <Text>{t('failed.explained')}</Text>
      <Button w="fit-content" onClick={() => location.reload()}>
        {t('failed.reload')}
      </Button>
    </>
  );
}

function Failed() {
  const { t } = useTranslation();
  return (
    <Page title={t('failed.title')}>
      <WhatHelps />
    </Page>
  );
}

function FailedBeside() {
  const { t } = useTranslation();
  return (
    <Alert className="news corner not-on-paper" role="alert" color="red" variant="outline" title={t('failed.title')}>
      <WhatHelps />
    </Alert>
  );
}

interface Props {
  readonly instead?: ReactNode;
  readonly children: ReactNode;
}

/** A screen that broke, or whose module is gone because a newer console was installed: loading anew helps with both. */
export class Boundary extends Component<Props, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false };

  static getDerivedStateFromError(): { hasFailed: boolean } {
    return { hasFailed: true };
  }

  override render(): ReactNode {
    const { instead = <Failed />, children } = this.props;
    return this.state.hasFailed ? instead : children;
  }
}

/** What comes later and stands beside a screen: without it the screen goes on, and says so. */
export const Beside = ({ children }: { readonly children: ReactNode }) => (
  <Boundary instead={<FailedBeside />}>
    <Suspense>{children}</Suspense>
  </Boundary>
);
