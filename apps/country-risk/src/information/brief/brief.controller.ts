import { Body, Controller, Param, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { IfMatch, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { BriefCheckingService } from './brief-checking.service.js';
import { BriefEditingService } from './brief-editing.service.js';
import { BriefExchangeService } from './brief-exchange.service.js';
import {
  BriefEntryDto,
  BriefEntryView,
  BriefFileDto,
  BriefImportView,
  BriefView,
  CheckedEntriesDto,
  TopicQuery,
  UncheckedEntriesView,
} from './brief.dto.js';
import { BriefService } from './brief.service.js';

@Controller('api/countries/:code/brief')
export class BriefController {
  constructor(
    private readonly brief: BriefService,
    private readonly editing: BriefEditingService,
    private readonly checking: BriefCheckingService,
    private readonly exchange: BriefExchangeService,
  ) {}

  /** Lists the analysts' entries on a country, each with its sources. */
  @Read('', { right: 'country.read', answer: BriefView })
  read(@CurrentCaller() caller: Caller, @Param('code') code: string): Promise<BriefView> {
    return this.brief.read(caller, code);
  }

  /** Adds an entry to a country's brief. It changes no risk level. */
  @Action('', { right: 'country-information.write', answer: BriefEntryView })
  add(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() entry: BriefEntryDto): Promise<BriefEntryView> {
    return this.editing.add(caller, code, entry);
  }

  /** Lists a topic's unchecked entries, each with the paragraphs that it cites if their report is loaded. */
  @Read('unchecked', { right: 'country-information.write', answer: UncheckedEntriesView })
  unchecked(@CurrentCaller() caller: Caller, @Param('code') code: string, @Query() { topic }: TopicQuery): Promise<UncheckedEntriesView> {
    return this.checking.unchecked(caller, code, topic);
  }

  /** Records that the analyst has checked these entries against their sources. If one has changed since it was read, none is checked. */
  @Action('checks', { right: 'country-information.write', status: 204, problems: ['revision-changed'] })
  checkAll(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() checked: CheckedEntriesDto): Promise<void> {
    return this.editing.checkAll(caller, code, checked);
  }

  /** Exports the brief for another office. It leaves out unchecked entries, and those with an outside source that has no address. */
  @Read('export', { right: 'country-information.write', answer: BriefFileDto })
  export(@CurrentCaller() caller: Caller, @Param('code') code: string): Promise<BriefFileDto> {
    return this.exchange.export(caller, code);
  }

  /** Adds the entries of another office's export, of at most 1 MB, as unchecked. Importing a file again changes nothing. */
  @Action('imports', { right: 'country-information.write', status: 200, answer: BriefImportView })
  import(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() file: BriefFileDto): Promise<BriefImportView> {
    return this.exchange.import(caller, code, file);
  }

  /** Replaces the content of an entry in a country's brief. Assessments keep the words that they cited. */
  @Action(':entryId', { method: 'put', right: 'country-information.write', answer: BriefEntryView, idempotent: true })
  edit(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @UuidParam('entryId') entryId: string,
    @IfMatch() revision: number,
    @Body() entry: BriefEntryDto,
  ): Promise<BriefEntryView> {
    return this.editing.edit(caller, { code, entryId, revision }, entry);
  }

  /** Records that the analyst has checked an entry against its source. A starter or imported entry can then be cited. */
  @Action(':entryId/check', { right: 'country-information.write', status: 200, answer: BriefEntryView })
  check(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @UuidParam('entryId') entryId: string,
    @IfMatch() revision: number,
  ): Promise<BriefEntryView> {
    return this.editing.check(caller, { code, entryId, revision });
  }

  /** Removes an entry from a country's brief. An upgrade does not restore a removed starter entry. */
  @Action(':entryId', { method: 'delete', right: 'country-information.write', status: 204, idempotent: true })
  remove(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @UuidParam('entryId') entryId: string,
    @IfMatch() revision: number,
  ): Promise<void> {
    return this.editing.remove(caller, { code, entryId, revision });
  }
}
