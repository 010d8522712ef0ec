import { Text, Title } from '@mantine/core';
import { directionOf } from '@safeguard/vocabulary/languages';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Language } from '../../shared/app/language.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { UserText } from '../../shared/ui/user-text.js';
import { useEnquiryForm } from './enquiry.js';
import type { AskedQuestion } from './questions.js';

interface Props {
  readonly caseRef: string;
  readonly language: Language;
  readonly questions: readonly AskedQuestion[];
  readonly background: string;
  readonly hasConsent: boolean;
}

/** Shows the enquiry as the partner will read it. The server supplies the wording, in the partner's language. */
export function PartnerPreview({ caseRef, language, questions, background, hasConsent }: Props) {
  const { t } = useTranslation('case-enquiries');
  const heading = useId();
  return (
    <section className="enquiry-preview" aria-labelledby={heading}>
      <Title order={3} size="h5" id={heading}>
        {t('preview')}
      </Title>
      <SideNote>{t('preview.explained')}</SideNote>
      <Loaded query={useEnquiryForm(caseRef, language)}>
        {({ subject, linesWithConsent, questions: standard }) => (
          <div lang={language} dir={directionOf(language)}>
            {(hasConsent ? linesWithConsent : (subject?.lines ?? [])).map((line) => (
              <Text key={line} size="sm">
                {line}
              </Text>
            ))}
            {background !== '' && <UserText text={background} size="sm" />}
            <ol>
              {questions.map(({ topic, text }, index) => (
                <li key={index}>
                  <UserText text={text ?? standard.find((each) => each.topic === topic)?.text ?? ''} size="sm" />
                </li>
              ))}
            </ol>
          </div>
        )}
      </Loaded>
    </section>
  );
}
