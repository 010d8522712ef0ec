import { Button, Group, List, NativeSelect, Paper, Stack, Text, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { TranslationSelect } from '../../shared/ui/translation-select.js';
import type { Language } from '../../shared/app/language.js';
import { useMe } from '../../shared/app/person.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { Subscribers } from './subscribers.js';

type Duty = components['schemas']['DutyDto']['role'];
type Contact = components['schemas']['DutyContactDto'];
const CHANNELS = ['email', 'sms'] as const satisfies readonly Contact['channel'][];

/**
 * Returns the addresses that were loaded, to send with a change. The list is replaced as a whole, so a change could otherwise remove a
 * contact that a colleague has just added.
 */
const addressesOf = (contacts: readonly Contact[]): string[] => contacts.map(({ address }) => address);

function useDutyName() {
  const { t, i18n } = useTranslation(['alerts', 'terms']);
  return (role: Duty): string =>
    i18n.exists(`alerts:duty.${role}`) ? t(`duty.${role as 'leg-contact'}`) : t(`terms:who.${role as 'officer'}`);
}

interface ContactListProps {
  readonly role: Duty;
  readonly contacts: readonly Contact[];
  readonly mayChange: boolean;
}

/** Lists a duty's contacts in calling order. The first is called at once, and the next whenever the alert stays unacknowledged. */
function ContactList({ role, contacts, mayChange }: ContactListProps) {
  const { t } = useTranslation('alerts');
  const name = api.useMutation('post', '/api/subscriptions/duty');
  const refused = api.useQuery('get', '/api/subscriptions/duty').data?.refused ?? [];
  const titleOf = useDutyName();
  const saveContacts = (next: readonly Contact[]) => (): void =>
    name.mutate({ body: { role, contacts: [...next], replaces: addressesOf(contacts) } });
  return (
    <TitledSection id={`duty-${role}`} title={titleOf(role)}>
      {contacts.length === 0 && <Text c="dimmed">{t('duty.none')}</Text>}
      <List type="ordered" spacing="xs">
        {contacts.map((contact, index) => (
          <List.Item key={`${contact.channel} ${contact.address}`}>
            <Text span style={{ overflowWrap: 'anywhere' }}>
              <bdi>{contact.address}</bdi> · {t(`duty.${contact.channel}`)}
            </Text>
            {refused.includes(contact.address) && (
              <Text size="sm" fw={600}>
                {t('mail.refused')}
              </Text>
            )}
            {mayChange && (
              <Group gap="xs">
                {index > 0 && (
                  <Button
                    size="compact-xs"
                    variant="default"
                    disabled={name.isPending}
                    aria-label={`${t('duty.earlier')}: ${contact.address}`}
                    onClick={saveContacts(contacts.with(index - 1, contact).with(index, contacts[index - 1] ?? contact))}
                  >
                    {t('duty.earlier')}
                  </Button>
                )}
                <Button
                  size="compact-xs"
                  variant="default"
                  disabled={name.isPending}
                  aria-label={`${t('duty.remove')}: ${contact.address}`}
                  onClick={saveContacts(contacts.toSpliced(index, 1))}
                >
                  {t('duty.remove')}
                </Button>
              </Group>
            )}
          </List.Item>
        ))}
      </List>
      {name.error !== null && <ProblemNotice error={name.error} isWrite />}
    </TitledSection>
  );
}

interface AddProps {
  readonly duties: readonly Duty[];
  readonly contactsOf: (role: Duty) => readonly Contact[];
}

function AddContact({ duties, contactsOf }: AddProps) {
  const { t, i18n } = useTranslation('alerts');
  const titleOf = useDutyName();
  const initial = { role: duties[0] ?? '', channel: 'email', address: '', language: i18n.language };
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft('on duty', initial);
  const name = api.useMutation('post', '/api/subscriptions/duty', sendsDraft);
  const field = (key: keyof typeof initial) => ({
    label: t(`duty.${key}`),
    value: draft[key],
    error: fieldError(name.error, key === 'role' ? '#/role' : `#/contacts/${String(contactsOf(draft.role as Duty).length)}/${key}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [key]: currentTarget.value }),
  });
  const send = async (): Promise<void> => {
    const role = draft.role as Duty;
    const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
    const contact = {
      channel: draft.channel as Contact['channel'],
      address: draft.address.trim(),
      language: draft.language as Language,
      timeZone,
    };
    await name.mutateAsync({ body: { role, contacts: [...contactsOf(role), contact], replaces: addressesOf(contactsOf(role)) } });
    clearDraft();
  };
  return (
    <Paper withBorder p="md">
      <CheckedForm
        error={name.error}
        aria-label={t('duty.add')}
        onSubmit={() => {
          send().catch(() => undefined); // The error summary shows the failure.
        }}
      >
        <Stack maw={480}>
          <NativeSelect {...field('role')} data={duties.map((value) => ({ value, label: titleOf(value) }))} />
          <NativeSelect {...field('channel')} data={CHANNELS.map((value) => ({ value, label: t(`duty.${value}`) }))} />
          <TextInput
            {...field('address')}
            type={draft.channel === 'sms' ? 'tel' : 'email'}
            description={draft.channel === 'sms' ? t('duty.address-explained') : undefined}
            required
            maxLength={254}
            autoComplete="off"
          />
          <TranslationSelect {...field('language')} />
          <Button type="submit" w="fit-content" loading={name.isPending}>
            {t('duty.add')}
          </Button>
        </Stack>
      </CheckedForm>
    </Paper>
  );
}

/** Manages the duty contacts, who are called about urgent alerts when no user is at the console. */
export function Screen() {
  const { t } = useTranslation('alerts');
  const { may, namedDuties: own } = useMe();
  const found = api.useQuery('get', '/api/subscriptions/duty');
  return (
    <Page title={t('duty')}>
      <Text>{t('duty.explained')}</Text>
      <Loaded query={found}>
        {({ items }) => {
          const contactsOf = (role: Duty): readonly Contact[] => items.find((each) => each.role === role)?.contacts ?? [];
          const shown = [...new Set([...own, ...items.map(({ role }) => role)])];
          return (
            <>
              {own.length > 0 && <AddContact duties={own} contactsOf={contactsOf} />}
              {shown.length === 0 && <Text c="dimmed">{t('duty.none')}</Text>}
              {shown.map((role) => (
                <ContactList key={role} role={role} contacts={contactsOf(role)} mayChange={own.includes(role)} />
              ))}
            </>
          );
        }}
      </Loaded>
      {may('subscriber.list') && <Subscribers />}
    </Page>
  );
}
