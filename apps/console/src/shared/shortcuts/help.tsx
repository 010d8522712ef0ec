import { Button, Modal, Stack, Switch, Table, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { areShortcutsEnabled, SHORTCUTS, setShortcutsEnabled } from './shortcuts.js';

const PLACES = ['worklist', 'case'] as const;

/** Lists the keyboard shortcuts and where they apply. */
export default function Help({ close }: { readonly close: () => void }) {
  const { t } = useTranslation('shortcuts');
  const [isOn, setOn] = useState(areShortcutsEnabled);
  return (
    <Modal opened onClose={close} title={t('title')} closeButtonProps={{ 'aria-label': t('close') }} transitionProps={{ duration: 0 }}>
      <Stack>
        <Text size="sm">{t('explained')}</Text>
        {PLACES.map((place) => (
          <section key={place} aria-labelledby={`keys ${place}`}>
            <Title order={3} size="md" id={`keys ${place}`}>
              {t(place)}
            </Title>
            <Table>
              <Table.Tbody>
                {SHORTCUTS[place].map(({ key, does }) => (
                  <Table.Tr key={key}>
                    <Table.Th scope="row" w="3rem">
                      <kbd>{key.toUpperCase()}</kbd>
                    </Table.Th>
                    <Table.Td>{t(`${place}.${does}` as 'case.next')}</Table.Td>
                  </Table.Tr>
                ))}
              </Table.Tbody>
            </Table>
          </section>
        ))}
        <section aria-labelledby="keys everywhere">
          <Title order={3} size="md" id="keys everywhere">
            {t('everywhere')}
          </Title>
          <Table>
            <Table.Tbody>
              <Table.Tr>
                <Table.Th scope="row" w="3rem">
                  <kbd>?</kbd>
                </Table.Th>
                <Table.Td>{t('help')}</Table.Td>
              </Table.Tr>
              <Table.Tr>
                <Table.Th scope="row">
                  <kbd>Ctrl+K</kbd>
                </Table.Th>
                <Table.Td>{t('go-to')}</Table.Td>
              </Table.Tr>
            </Table.Tbody>
          </Table>
        </section>
        <Switch
          label={t('on')}
          description={t('on-explained')}
          checked={isOn}
          onChange={({ currentTarget: { checked } }) => {
            setShortcutsEnabled(checked);
            setOn(checked);
          }}
        />
      </Stack>
    </Modal>
  );
}

/** Opens the shortcut help for users who do not know its key. */
export function HelpButton({ open }: { readonly open: () => void }) {
  const { t } = useTranslation('shortcuts');
  return (
    <Button variant="subtle" visibleFrom="sm" onClick={open}>
      {t('title')}
    </Button>
  );
}
