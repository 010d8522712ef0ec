import { Group, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Page } from '../../shared/ui/page.js';
import type { Field } from '../../shared/form/fields.js';
import { PrintSheetButton } from '../referral-printouts/printout.js';
import { useFormSections } from './form-fields.js';

/** A field with more choices than this is printed as a blank line to write on. */
const MAX_CHECKBOXES = 12;

function Blank({ field, isInRow }: { readonly field: Field; readonly isInRow: boolean }) {
  const hint = field.hint !== undefined && <small> {field.hint}</small>;
  if (!('options' in field) || field.options.length > MAX_CHECKBOXES || field.name === 'rights.language')
    return (
      <p className="blank-line question" style={field.kind === 'text' ? { paddingBlockEnd: '6rem' } : {}}>
        {field.label}
        {hint}
      </p>
    );
  return (
    <div className={isInRow ? 'question in-a-row' : 'question'}>
      <Text span inherit fw={isInRow ? 400 : 600}>
        {field.label}
        {hint}
      </Text>
      <div className="boxes">
        {field.options.map(({ value, label }) => (
          <span key={value}>{label}</span>
        ))}
      </div>
    </div>
  );
}

/** A printable referral form, for an interview without a device. */
export function Screen() {
  const { t } = useTranslation('referral-form');
  const sections = useFormSections();
  const blanks = (title: string, fields: readonly Field[], isInRow = false) => (
    <div key={title}>
      <h3>{title}</h3>
      {fields.map((field) => (
        <Blank key={field.name} field={field} isInRow={isInRow} />
      ))}
    </div>
  );
  return (
    <Page title={t('sheet')}>
      <Group className="not-on-paper">
        <PrintSheetButton />
      </Group>
      <article className="printout">
        <h2>{t('sheet.heading')}</h2>
        <p>{t('sheet.hint')}</p>
        {(['encounter', 'person', 'situation', 'rights', 'more'] as const).map((part) => blanks(t(`part.${part}`), sections[part]))}
        <h2 style={{ breakBefore: 'page', marginBlockStart: '1.5rem' }}>{t('screening')}</h2>
        <p>{t('screening.hint')}</p>
        {sections.screening.map(({ title, fields }) => blanks(title, fields, true))}
      </article>
    </Page>
  );
}
