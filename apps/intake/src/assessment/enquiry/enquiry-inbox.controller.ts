import { Body, Controller, Headers, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { parseFileName } from '../../documents/evidence-file/file-kind.js';
import { ApiUpload } from '../../documents/evidence-file/file-routes.decorator.js';
import { EnquiryReadingService } from './enquiry-reading.service.js';
import { AskedEnquiriesView, EnquiryResultView, PartnerEnquiriesView, PartnerEnquiryView } from './enquiry-view.dto.js';
import { EnquiryAnswerDto, EnquiryLanguageQuery } from './enquiry.dto.js';
import { PartnerEnquiryService } from './partner-enquiry.service.js';

/** Local enquiries across cases: each side's to-do list, and the partner's answers (docs/concepts/enquiries.md). */
@Controller('api/enquiries')
export class EnquiryInboxController {
  constructor(
    private readonly partners: PartnerEnquiryService,
    private readonly reading: EnquiryReadingService,
  ) {}

  /** Lists the enquiries to your organisation. */
  @Read('', { right: 'enquiry.answer', answer: PartnerEnquiriesView })
  async list(@CurrentCaller() caller: Caller, @Query() query: EnquiryLanguageQuery): Promise<PartnerEnquiriesView> {
    return { items: await this.reading.toPartner(caller, query.language ?? 'en') };
  }

  /** Lists your open enquiries, and those that were answered since you last opened their case. */
  @Read('asked', { right: 'enquiry.ask', answer: AskedEnquiriesView })
  async asked(@CurrentCaller() caller: Caller, @Query() query: EnquiryLanguageQuery): Promise<AskedEnquiriesView> {
    return { items: await this.reading.askedBy(caller, query.language ?? 'en') };
  }

  /** Reads an enquiry to your organisation, with its whole exchange. */
  @Read(':enquiryId', { right: 'enquiry.answer', answer: PartnerEnquiryView, problems: ['request-over', 'standing-unknown'] })
  read(
    @CurrentCaller() caller: Caller,
    @UuidParam('enquiryId') enquiryId: string,
    @Query() query: EnquiryLanguageQuery,
  ): Promise<PartnerEnquiryView> {
    return this.partners.read(caller, enquiryId, query.language ?? 'en');
  }

  /** Answers questions, or asks back. A danger holds the return, and an answer on protection is filed as evidence (EV-03). */
  @Action(':enquiryId/answers', {
    right: 'enquiry.answer',
    answer: EnquiryResultView,
    problems: ['request-over', 'request-outdated', 'enquiry-limit', 'standing-unknown'],
  })
  answer(
    @CurrentCaller() caller: Caller,
    @UuidParam('enquiryId') enquiryId: string,
    @Body() dto: EnquiryAnswerDto,
  ): Promise<EnquiryResultView> {
    return this.partners.answer(caller, enquiryId, dto);
  }

  /** Adds a file to the exchange, sent as the request body: a PDF, DOCX, ODT, EML or photo of up to 32 MB. */
  @Action(':enquiryId/files', { right: 'enquiry.answer', idempotent: false, problems: ['enquiry-limit', 'standing-unknown'] })
  @ApiUpload('request-over', EnquiryResultView)
  upload(
    @CurrentCaller() caller: Caller,
    @UuidParam('enquiryId') enquiryId: string,
    @Headers('content-disposition') named: string | undefined,
    @Body() file: unknown,
  ): Promise<EnquiryResultView> {
    return this.partners.upload(caller, enquiryId, file, parseFileName(named));
  }
}
