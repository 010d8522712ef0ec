import { Alert, Anchor, Button, Group, NativeSelect, Stack, Text, TextInput, Title } from '@mantine/core';
import { isOutsideEea, TRANSFER_GROUNDS } from '@safeguard/vocabulary/transfers';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { useMe } from '../../../shared/app/person.js';
import { ConflictsOnRecord } from '../../../partners/directory/conflicts.js';
import { ContactDetails } from '../../../partners/offer/contact-details.js';
import { Offer } from '../../../partners/offer/offer.js';
import { SpokenLanguages } from '../../../partners/offer/spoken-languages.js';
import { Suitability } from '../../../partners/offer/suitability.js';
import { CheckedForm } from '../../../shared/form/checked-form.js';
import { today } from '../../../shared/form/fields.js';
import { fieldError } from '../../../shared/refusals/refusal.js';
import { useDraft } from '../../../shared/ui/form-state.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { useOrganisationName } from '../../../shared/ui/organisations.js';
import { Page } from '../../../shared/ui/page.js';
import { ProblemNotice } from '../../../shared/ui/problem-notice.js';
import { TextList } from '../../../shared/ui/text-list.js';
import { statusOf, VETTING_DATES } from './partner-status.js';
import { Places } from './places.js';
import { ProposedChange } from './proposed-change.js';

type Partner = components['schemas']['PartnerViewDto'];
type Change = components['schemas']['PartnerChangeDto'];

const OBSTACLES = [
  'suspended',
  'not-vetted',
  'vetting-expired',
  'registration-expired',
  'no-code-of-conduct',
  'no-data-protection-agreement',
  'conflict-of-interest',
  'conflict-not-declared',
  'no-language',
  'no-service',
] as const;

function BlockingConditions({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('operator');
  const obstacles: readonly string[] = [...partner.obstacles, ...partner.gaps];
  const once = partner.mayVet ? (
    <Anchor href="#vetting" inherit c="var(--mantine-color-text)" underline="always">
      {t('obstacle.vetted-once')}
    </Anchor>
  ) : (
    t('obstacle.vetted-once')
  );
  if (obstacles.length === 0) return <Alert color="green">{t('partner.may-be-asked')}</Alert>;
  return (
    <Alert color="yellow" title={t('partner.not-asked')}>
      <TextList
        size="sm"
        items={OBSTACLES.filter((known) => obstacles.includes(known)).map((code) =>
          code === 'not-vetted' && partner.vettedOnce ? once : t(`obstacle.${code}`),
        )}
      />
    </Alert>
  );
}

const EMPTY_DRAFT: Partial<Record<(typeof VETTING_DATES)[number] | 'registrationNumber' | 'transferGround', string>> = {};

/** A first vetting is proposed for a year. The 28th of February stands in for a leap day. */
const inOneYear = (day: string): string => `${String(Number(day.slice(0, 4)) + 1)}${day.slice(4).replace('02-29', '02-28')}`;

function Vetting({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation(['operator', 'terms']);
  const { partnerId, version, status = 'invited' } = partner;
  const [typed, saveDraft, clearDraft, sendsDraft] = useDraft(`vetting ${partnerId}`, EMPTY_DRAFT);
  const draft = { ...(partner.vettingExpiresOn == null && { vettingExpiresOn: inOneYear(today()) }), ...typed };
  const change = api.useMutation('patch', '/api/partners/{id}', sendsDraft);
  const send = async (body: Change): Promise<void> => {
    await change.mutateAsync({ params: { path: { id: partnerId }, version }, body });
    clearDraft();
  };
  const entered = Object.fromEntries(Object.entries(draft).map(([name, value]) => [name, value === '' ? null : value])) as Change;
  // Save without changing the status if the partner is vetted or a proposal is pending. Sending "vetted" would approve the other person's
  // proposal.
  const savesOnly = status === 'vetted' || partner.proposed !== null;
  return (
    <CheckedForm
      error={change.error}
      aria-labelledby="vetting"
      onSubmit={() => {
        // The error summary shows the failure.
        send({ ...entered, ...(savesOnly ? {} : { status: 'vetted' }) }).catch(() => undefined);
      }}
    >
      <Title order={2} id="vetting" mb="xs">
        {t('vetting')}
      </Title>
      <Stack maw={480}>
        <Anchor component={Link} href="/papers" size="sm">
          {t('vetting.models')}
        </Anchor>
        <TextInput
          label={t('registration-number')}
          maxLength={80}
          value={draft.registrationNumber ?? partner.registrationNumber ?? ''}
          error={fieldError(change.error, '#/registrationNumber')}
          onChange={({ currentTarget }) => saveDraft({ ...draft, registrationNumber: currentTarget.value })}
        />
        {VETTING_DATES.map((name) => (
          <TextInput
            key={name}
            type="date"
            label={t(`day.${name}`)}
            value={draft[name] ?? partner[name] ?? ''}
            error={fieldError(change.error, `#/${name}`)}
            onChange={({ currentTarget }) => saveDraft({ ...draft, [name]: currentTarget.value })}
          />
        ))}
        {partner.places.some(({ country }) => isOutsideEea(country)) && (
          <NativeSelect
            label={t('terms:transfer-ground')}
            description={t('vetting.ground-explained')}
            value={draft.transferGround ?? partner.transferGround ?? ''}
            data={[
              { value: '', label: t('terms:transfer-ground.missing') },
              ...TRANSFER_GROUNDS.map((value) => ({ value, label: t(`terms:transfer-ground.${value}`) })),
            ]}
            onChange={({ currentTarget }) => saveDraft({ ...draft, transferGround: currentTarget.value })}
          />
        )}
        {partner.vettedOnce && <Alert color="yellow">{t('vetting.once')}</Alert>}
        <Group>
          <Button type="submit" loading={change.isPending}>
            {t(savesOnly ? 'vetting.save' : 'vetting.vet')}
          </Button>
          {status !== 'suspended' && (
            <Button variant="outline" color="red" onClick={() => void send({ status: 'suspended' }).catch(() => undefined)}>
              {t('vetting.suspend')}
            </Button>
          )}
        </Group>
      </Stack>
    </CheckedForm>
  );
}

/** Says whom the vetting binds, and lets operators extend an authority's partner to all. */
function Scope({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('operator');
  const me = useMe();
  const organisationName = useOrganisationName();
  const change = api.useMutation('patch', '/api/partners/{id}');
  const { partnerId, version, addedBy, forAllAuthorities } = partner;
  if (forAllAuthorities || addedBy === null) return partner.mayVet ? null : <Text>{t('scope.all')}</Text>;
  const extend = (): void => change.mutate({ params: { path: { id: partnerId }, version }, body: { forAllAuthorities: true } });
  return (
    <Group>
      <Text>{t('scope.one', { authority: organisationName(addedBy) })}</Text>
      {me.may('partner.exchange') && (
        <Button variant="default" size="compact-sm" loading={change.isPending} onClick={extend}>
          {t('scope.extend')}
        </Button>
      )}
      {change.error !== null && <ProblemNotice error={change.error} isWrite />}
    </Group>
  );
}

/** Any change cancels a first vetting, so a partner that is not vetted yet has that form last. */
function Forms({ partner }: { readonly partner: Partner }) {
  const vetting = <Vetting key={partner.version} partner={partner} />;
  const isVetted = partner.status === 'vetted';
  return (
    <>
      {isVetted && vetting}
      <ContactDetails partner={partner} />
      <SpokenLanguages partner={partner} />
      <ConflictsOnRecord partner={partner} />
      <Suitability partner={partner} />
      <Places partner={partner} />
      <Offer partner={partner} />
      {!isVetted && vetting}
    </>
  );
}

/** Shows one partner: whether it can receive requests, what its vetting lacks, and the actions that change the partner. */
export function Screen() {
  const { t } = useTranslation('operator');
  const me = useMe();
  const { id = '' } = useParams();
  const params = { path: { id } };
  const found = api.useQuery('get', '/api/partners/{id}', { params });
  return (
    <Page title={found.data?.name ?? t('menu.partners')}>
      <Loaded query={found}>
        {(partner) => (
          <Stack gap="lg">
            <Text>
              {t(`status.${statusOf(partner)}`)}
              {me.may('partner.exchange') && <code> {partner.organisation}</code>}
            </Text>
            <Scope partner={partner} />
            <BlockingConditions partner={partner} />
            {partner.proposed && <ProposedChange partner={partner} wish={partner.proposed} />}
            {partner.mayVet && <Forms partner={partner} />}
          </Stack>
        )}
      </Loaded>
    </Page>
  );
}
