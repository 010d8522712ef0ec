import { Button, Checkbox, Group, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation, useSearch } from 'wouter';
import { api } from '../../shared/api/client.js';
import { previewReturns } from '../../shared/api/send-file.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { asksForEncoding, EncodingSelect } from '../../shared/refusals/encoding-select.js';
import { ColumnMapping } from '../import-mapping/column-mapping.js';
import { mappingQuery } from '../import-mapping/mapping.js';
import { TemplateButton } from '../import-mapping/template-button.js';
import { chosenFileOf, storeChosenFile } from './chosen-files.js';
import { ACCEPTED, contentTypeOf, formatOf, isTable, isTooLarge } from './formats.js';

/**
 * Lets the user choose a file, review its column mapping and have its rows validated. A mapping is saved under the source system's name.
 */
export function Upload({ lastSource = 'file' }: { readonly lastSource: string | undefined }) {
  const { t } = useTranslation(['imports', 'import-mapping']);
  const [, navigate] = useLocation();
  const before = chosenFileOf(new URLSearchParams(useSearch()).get('again') ?? '');
  const [file, setFile] = useState(before?.file);
  const [typedSource, setSource] = useState(before?.source);
  const source = typedSource ?? lastSource;
  // Inspecting uploads the file, so it waits until the source name is typed in full.
  const [inspectedSource, setInspectedSource] = useState(typedSource);
  const [edited, setEdited] = useState(Object.keys(before?.mapping ?? {}).length > 0 ? before?.mapping : undefined);
  const [isUpdate, setUpdate] = useState(before?.isUpdate === true);
  const [isToSave, setToSave] = useState(true);
  const [error, setError] = useState<unknown>(null);
  const [isReading, setReading] = useState(false);
  const mappings = api.useQuery('get', '/api/returns/imports/mappings').data?.items ?? [];
  const save = api.useMutation('put', '/api/returns/imports/mappings/{name}');
  const remove = api.useMutation('delete', '/api/returns/imports/mappings/{name}');
  const saved = mappings.find(({ name }) => name === source)?.mapping;
  const mapping = edited ?? saved;
  const format = file === undefined ? undefined : formatOf(file);
  const fault =
    file === undefined
      ? undefined
      : format === undefined
        ? t('wrong-kind')
        : isTooLarge(file, format)
          ? t('import-mapping:too-large')
          : undefined;
  const table =
    file !== undefined && format !== undefined && fault === undefined && isTable(format)
      ? { file, contentType: contentTypeOf(format) }
      : undefined;
  const params = { path: { name: source } };
  const read = async (): Promise<void> => {
    if (file === undefined || format === undefined || fault !== undefined) return;
    setReading(true);
    setError(null);
    try {
      const query = {
        source,
        ...(isUpdate && { mode: 'update' as const }),
        ...mappingQuery(table === undefined ? edited : mapping),
      };
      const { jobId } = await previewReturns(file, contentTypeOf(format), query);
      if (isToSave && table !== undefined && edited !== undefined) await save.mutateAsync({ params, body: edited });
      storeChosenFile(jobId, { file, source, isUpdate, mapping: mapping ?? {} });
      navigate(`/imports/${jobId}`);
    } catch (problem) {
      setError(problem);
      setReading(false);
    }
  };
  return (
    <CheckedForm error={error ?? remove.error} onSubmit={() => void read()}>
      <Stack maw={760}>
        <Text>{t('explained')}</Text>
        <TemplateButton />
        <TextInput
          type="file"
          label={t('file')}
          description={`${t('file-explained')}. ${t('import-mapping:limits')}`}
          required={file === undefined}
          accept={ACCEPTED}
          error={fault}
          onChange={({ currentTarget }) => {
            setFile(currentTarget.files?.[0]);
            setEdited(undefined);
          }}
        />
        {file !== undefined && file === before?.file && <Text size="sm">{t('import-mapping:same-file', { name: file.name })}</Text>}
        <TextInput
          label={t('source')}
          description={t('source-explained')}
          required
          pattern="[a-z0-9][a-z0-9._\-]{0,40}"
          list="saved-mappings"
          value={source}
          onChange={({ currentTarget }) => setSource(currentTarget.value)}
          onBlur={({ currentTarget }) => currentTarget.validity.valid && setInspectedSource(source)}
        />
        <datalist id="saved-mappings">
          {mappings.map(({ name }) => (
            <option key={name} value={name} />
          ))}
        </datalist>
        <Checkbox
          label={t('update')}
          description={t('update.explained')}
          checked={isUpdate}
          onChange={({ currentTarget }) => setUpdate(currentTarget.checked)}
        />
        {saved !== undefined && edited === undefined && (
          <Group gap="xs">
            <Text size="sm">{t('import-mapping:saved')}</Text>
            <Button size="xs" variant="default" loading={remove.isPending} onClick={() => remove.mutate({ params })}>
              {t('import-mapping:delete')}
            </Button>
          </Group>
        )}
        {table !== undefined && <ColumnMapping {...table} source={inspectedSource ?? lastSource} mapping={mapping} onChange={setEdited} />}
        {table === undefined && (asksForEncoding(error) || edited?.encoding !== undefined) && (
          <EncodingSelect value={edited?.encoding} onChange={(encoding) => setEdited({ encoding })} />
        )}
        {table !== undefined && edited !== undefined && (
          <Checkbox
            label={t('import-mapping:save')}
            checked={isToSave}
            onChange={({ currentTarget }) => setToSave(currentTarget.checked)}
          />
        )}
        <Button type="submit" w="fit-content" loading={isReading}>
          {t('read')}
        </Button>
      </Stack>
    </CheckedForm>
  );
}
