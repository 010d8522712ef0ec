import { Alert, Button, Group, List, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import encodeQR from 'qr';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { ConfirmButton } from '../../shared/ui/confirm-button.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useZonedTime } from '../../shared/ui/zoned-time.js';
import { Phone } from '../../shared/ui/phone.js';
import { PrintButton } from '../../shared/ui/print-button.js';

/** To be filled in by hand. */
const BLANK = '____________________';

function QrCode({ address, label }: { readonly address: string; readonly label: string }) {
  const rows = encodeQR(address, 'raw', { border: 4 });
  const squares = rows.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : [])));
  return (
    <svg role="img" aria-label={label} viewBox={`0 0 ${rows.length} ${rows.length}`} width={260} height={260} shapeRendering="crispEdges">
      <rect width="100%" height="100%" fill="#fff" />
      <path d={squares.join('')} fill="#000" />
    </svg>
  );
}

interface SheetProps {
  readonly sheet: components['schemas']['GateSheetView'];
  readonly dutyNumber: string | null;
}

/** The sheet crosses the border, so it contains no name, reason or destination. */
function Sheet({ sheet: { path, validFrom, validUntil, timeZone }, dutyNumber }: SheetProps) {
  const { t } = useTranslation('printouts');
  const zoned = useZonedTime();
  const address = new URL(path, window.location.origin).href;
  return (
    <Stack component="article" className="paper handout" gap="xs" maw={640}>
      <a href={address} target="_blank" rel="noreferrer" style={{ width: 'fit-content' }}>
        <QrCode address={address} label={t('gate.code')} />
      </a>
      <List type="ordered" spacing="xs">
        <List.Item>{t('gate.scan')}</List.Item>
        <List.Item fw={700}>{t('gate.only-go')}</List.Item>
        <List.Item>{t('gate.may-stop')}</List.Item>
        <List.Item>{t('gate.keep')}</List.Item>
      </List>
      <Text fw={700} size="lg">
        {t('gate.duty-number')} {dutyNumber === null ? BLANK : <Phone number={dutyNumber} />}
      </Text>
      <Text>
        {t('gate.seat')} {BLANK}
      </Text>
      <Text size="sm">{t('gate.valid', { from: zoned(validFrom, timeZone), until: zoned(validUntil, timeZone) })}</Text>
    </Stack>
  );
}

function Cancellation({ caseRef, reload }: { readonly caseRef: string; readonly reload: () => Promise<unknown> }) {
  const { t } = useTranslation('printouts');
  const cancel = api.useMutation('post', '/api/returns/{caseRef}/gate-sheets/cancellation', { onSuccess: reload });
  return (
    <Stack className="not-on-paper" gap="xs" maw={640}>
      {cancel.isSuccess ? (
        <Alert role="status">{t('gate.cancelled')}</Alert>
      ) : (
        <ConfirmButton
          label={t('gate.cancel')}
          about={caseNumberOf(caseRef)}
          consequence={t('gate.cancel.explained')}
          isSending={cancel.isPending}
          act={() => cancel.mutate({ params: { path: { caseRef } } })}
        />
      )}
      {cancel.error !== null && <ProblemNotice error={cancel.error} isWrite />}
    </Stack>
  );
}

/** The escort's sheet, with the QR code of the gate check. */
export function Screen() {
  const { t } = useTranslation('printouts');
  const { caseRef = '' } = useParams();
  const query = api.useQuery('get', '/api/returns/{caseRef}/gate-sheets', { params: { path: { caseRef } } });
  return (
    <Page title={t('gate.title', { reference: caseNumberOf(caseRef) })}>
      <Loaded query={query}>
        {({ sheets, dutyNumber }) => (
          <>
            <Text className="not-on-paper" maw={640}>
              {t(sheets.length === 0 ? 'gate.none' : 'gate.before')}
            </Text>
            {sheets.length > 0 && dutyNumber === null && (
              <Alert color="yellow" className="not-on-paper" maw={640}>
                {t('gate.no-number')}
              </Alert>
            )}
            <Group className="not-on-paper">
              {sheets.length > 0 && <PrintButton>{t('print')}</PrintButton>}
              <Button variant="default" component={Link} href={`/returns/${caseRef}`}>
                {t('back')}
              </Button>
            </Group>
            {sheets.length > 0 && <Cancellation caseRef={caseRef} reload={query.refetch} />}
            {sheets.map((sheet) => (
              <Sheet key={sheet.journeyId} sheet={sheet} dutyNumber={dutyNumber} />
            ))}
          </>
        )}
      </Loaded>
    </Page>
  );
}
