import { relative } from 'node:path';
import { Option } from 'commander';
import type { Command } from 'commander';
import { REPOSITORY } from '#local/install.mjs';

interface Options {
  readonly repository: string;
}

/** Loaded on demand, because the workbook libraries would slow down every other command. */
const workbooks = () => import('./workbook.service.js');

const repositoryOption = (): Option =>
  new Option('--repository <folder>', 'the source code that holds the texts').default(REPOSITORY, 'this checkout');

export function addTranslationCommands(program: Command): void {
  const translations = program.command('translations').description('let a translator review a language in a workbook');
  translations
    .command('export')
    .description("write a language's texts beside the English ones")
    .argument('<language>', 'its code, such as de or vi')
    .argument('[file]', 'the new workbook (default: translations-<language>.xlsx)')
    .addOption(repositoryOption())
    .action(async (language: string, named: string | undefined, { repository }: Options) => {
      const file = named ?? `translations-${language}.xlsx`;
      const count = await (await workbooks()).exportTranslations(repository, language.toLowerCase(), file);
      console.log(`Wrote ${String(count)} texts to ${file}.`);
    });
  translations
    .command('import')
    .description("check a workbook's corrections and write them into the source files")
    .argument('<file>', 'the corrected workbook (XLSX, at most 20 MB)')
    .addOption(repositoryOption())
    .action(async (file: string, { repository }: Options) => {
      const written = await (await workbooks()).importTranslations(repository, file);
      for (const [path, count] of written) console.log(`${relative(repository, path)}: ${String(count)} corrected`);
      console.log(written.size === 0 ? 'The workbook has no new corrections.' : 'Run "npm run build" and restart to use the corrections.');
    });
}
