import { Button, Text } from '@mantine/core';
import type { ButtonProps } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import './handout.css';

/**
 * Prints the page whole or not at all. While the page has a `Missing` part, `console.css` shows a notice instead of the button, and the
 * browser's own print command prints only that notice.
 */
export function PrintButton(props: ButtonProps) {
  const { t } = useTranslation();
  return (
    <>
      <Button {...props} className="print-button" onClick={() => window.print()} />
      <Text size="sm" className="print-notice">
        {t('print.incomplete')}
      </Text>
    </>
  );
}
