import { Button, Center, Paper, Stack, Text, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { LanguageChoice } from './language-choice.js';

/** The page for users who are not signed in. Signing in returns them to the address they asked for. */
export function Welcome({ children }: { readonly children: ReactNode }) {
  const { t } = useTranslation();
  const here = `${location.pathname}${location.search}`;
  return (
    <Center mih="100dvh" p="md" component="main">
      <Paper withBorder p="xl" maw={480} w="100%">
        <Stack>
          <Title order={1}>Return Safeguard</Title>
          <Text>{t('welcome.purpose')}</Text>
          {children}
          <Button component="a" size="md" href={`/auth/sign-in?${new URLSearchParams({ return_to: here }).toString()}`}>
            {t('session.sign-in')}
          </Button>
          <LanguageChoice />
        </Stack>
      </Paper>
    </Center>
  );
}
