import { Button, Stack, Text, Title } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../shared/app/person.js';
import { Card } from '../../shared/ui/card.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useKindLabel } from '../history/kinds.js';
import type { PlannedReturn } from './planned-return.js';
import { QuotedReasons } from './quoted-reasons.js';

const EnquiryOrigin = lazy(() => import('./enquiry-origin.js'));
const WarningAnswer = lazy(() => import('./warning-answer.js'));

type Warning = PlannedReturn['warnings'][number];

function Said({ title, said: { whose, at, text } }: { readonly title: string; readonly said: Warning['answers'][number] }) {
  const { t } = useTranslation('terms');
  const format = useFormat();
  return (
    <div>
      <Text size="sm" fw={600}>
        {[title, format.time(at), t(`who.${whose as 'officer'}`)].join(' · ')}
      </Text>
      {text !== null && <QuotedReasons reasons={text} size="sm" />}
    </div>
  );
}

function WarningItem({
  planned,
  warning,
  number,
}: {
  readonly planned: PlannedReturn;
  readonly warning: Warning;
  readonly number: number;
}) {
  const { t } = useTranslation(['case', 'history']);
  const format = useFormat();
  const labelOf = useKindLabel();
  const [isAnswering, setAnswering] = useState(false);
  const { warningId, warnedAt, partner, statement, withheld, unreadable, answers, end } = warning;
  const mayAnswer = useMe().may('return.answer-warning') && end === null;
  return (
    <Stack gap="xs">
      <div>
        <Title order={3} fz="sm">
          {t('history:warning-point', { number })}
        </Title>
        <SideNote>
          {format.time(warnedAt)}
          {partner !== null && (
            <>
              {' · '}
              <bdi>{partner}</bdi>
            </>
          )}
        </SideNote>
      </div>
      <Suspense>
        <EnquiryOrigin planned={planned} of="warningId" id={warningId} />
      </Suspense>
      {statement === null ? (
        <Text size="sm">{t(withheld ? 'warning.withheld' : unreadable ? 'warning.unreadable' : 'warning.unwritten')}</Text>
      ) : (
        <QuotedReasons reasons={statement} />
      )}
      {answers.map((answer) => (
        <Said key={answer.at} title={labelOf('answer-warning')} said={answer} />
      ))}
      {end !== null && <Said title={labelOf('end-stop')} said={end} />}
      {mayAnswer && isAnswering && (
        <Suspense>
          <WarningAnswer caseRef={planned.caseRef} warningId={warningId} onDone={() => setAnswering(false)} />
        </Suspense>
      )}
      {mayAnswer && !isAnswering && (
        <Button
          w="fit-content"
          variant={answers.length === 0 ? 'filled' : 'default'}
          className="not-on-paper"
          onClick={() => setAnswering(true)}
        >
          {t('warning.answer')}
        </Button>
      )}
    </Stack>
  );
}

/** Shows the partners' warnings with their answers. They stay after their hold has ended, because the decision must answer them too. */
export function Warnings({ planned }: { readonly planned: PlannedReturn }) {
  const { warnings, halts } = planned;
  const labelOf = useKindLabel();
  if (warnings.length === 0) return null;
  return (
    <Card id="warnings" title={labelOf('warn')} tone={halts.includes('warning') ? 'danger' : undefined}>
      <Stack>
        {warnings.map((warning, index) => (
          <WarningItem key={warning.warningId} planned={planned} warning={warning} number={index + 1} />
        ))}
      </Stack>
    </Card>
  );
}
