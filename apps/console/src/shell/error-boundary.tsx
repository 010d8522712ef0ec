import { Alert, Button, Text } from '@mantine/core';
import { Component, Suspense } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Page } from '../shared/ui/page.js';

function ReloadAdvice() {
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

function ScreenFailure() {
  const { t } = useTranslation();
  return (
    <Page title={t('failed.title')}>
      <ReloadAdvice />
    </Page>
  );
}

function PartFailure() {
  const { t } = useTranslation();
  return (
    <Alert className="news corner not-on-paper" role="alert" color="red" variant="outline" title={t('failed.title')}>
      <ReloadAdvice />
    </Alert>
  );
}

interface Props {
  readonly instead?: ReactNode;
  readonly children: ReactNode;
}

/** Catches a screen that crashed, or whose module is missing after a console upgrade. Reloading fixes both. */
export class ErrorBoundary extends Component<Props, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false };

  static getDerivedStateFromError(): { hasFailed: boolean } {
    return { hasFailed: true };
  }

  override render(): ReactNode {
    const { instead = <ScreenFailure />, children } = this.props;
    return this.state.hasFailed ? instead : children;
  }
}

/** Wraps a lazily loaded part that accompanies a screen. If the part fails, a notice is shown and the screen keeps working. */
export const OptionalPart = ({ children }: { readonly children: ReactNode }) => (
  <ErrorBoundary instead={<PartFailure />}>
    <Suspense>{children}</Suspense>
  </ErrorBoundary>
);
