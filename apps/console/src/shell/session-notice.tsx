import { Button, Group, Paper, Stack, Text } from '@mantine/core';
import { useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../shared/api/client.js';
import type { Me } from '../shared/app/person.js';
import { everywhere } from './signed-out.js';

/** Time enough to finish a sentence and answer (WCAG 2.2.1). */
const ANNOUNCED_BEFORE_S = 180;

const leftOf = ({ idleSeconds, absoluteSeconds }: Me): number => Math.min(idleSeconds, absoluteSeconds);

interface Props {
  readonly me: Me;
  readonly hasEnded: boolean;
  readonly askAgain: () => void;
}

/**
 * Says that the session is about to end, or has ended. Whatever was typed stays where it is. It is there before it is needed, and weighs
 * next to nothing: the dialog is the browser's own, above every other.
 */
function Notice({ me, hasEnded, askAgain }: Props) {
  const { t, i18n } = useTranslation();
  const dialog = useRef<HTMLDialogElement>(null);
  // First, so that the page can be seen again when the focus returns to it.
  useLayoutEffect(() => {
    document.body.classList.toggle('ended', hasEnded);
    return () => document.body.classList.remove('ended');
  }, [hasEnded]);
  useLayoutEffect(() => {
    const shown = dialog.current;
    shown?.showModal();
    // The focus returns to where it was.
    return () => shown?.close();
  }, []);
  const canStay = me.absoluteSeconds > ANNOUNCED_BEFORE_S && !hasEnded;
  const minutes = Math.max(1, Math.round(leftOf(me) / 60));
  // Any call counts as activity; this is the smallest that everybody may make.
  const stay = async (): Promise<void> => {
    await client.GET('/api/alerts', { params: { query: { limit: 1 } } });
    askAgain();
  };
  return (
    <Paper
      component="dialog"
      ref={dialog}
      className="notice"
      aria-labelledby="session"
      shadow="md"
      onCancel={(event) => {
        event.preventDefault();
        if (canStay) void stay();
        else askAgain();
      }}
      // A browser lets nobody be held by a dialog: it closes when Escape is pressed again.
      onClose={({ currentTarget }) => {
        if (currentTarget.isConnected) currentTarget.showModal();
      }}
    >
      <Stack>
        <Text id="session">
          {hasEnded
            ? t('session.ended')
            : t('session.ending', { when: new Intl.RelativeTimeFormat(i18n.language).format(minutes, 'minute') })}
        </Text>
        {everywhere.isOwed && <Text fw={700}>{t('session.others-stay')}</Text>}
        <Text>{canStay ? t('session.stay-explained') : t('session.sign-in-beside')}</Text>
        <Group>
          {canStay ? (
            <Button onClick={() => void stay()}>{t('session.stay')}</Button>
          ) : (
            <>
              <Button component="a" href="/auth/sign-in?return_to=/signed-in" target="_blank">
                {t('session.sign-in')}
              </Button>
              <Button variant="default" onClick={askAgain}>
                {t('session.continue')}
              </Button>
            </>
          )}
        </Group>
      </Stack>
    </Paper>
  );
}

export const SessionNotice = (props: Props) => (props.hasEnded || leftOf(props.me) < ANNOUNCED_BEFORE_S) && <Notice {...props} />;
