import { Body, Controller, Query, Res } from '@nestjs/common';
import type { StreamableFile } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import type { FastifyReply } from 'fastify';
import { ApiDownload, download } from '../../documents/evidence-file/file-routes.decorator.js';
import { AskingService } from './asking.service.js';
import { EnquiryReadingService } from './enquiry-reading.service.js';
import { EnquiriesView, EnquiryFormView, EnquiryResultView } from './enquiry-view.dto.js';
import { AskEnquiryDto, EnquiryLanguageQuery, EnquiryReplyDto } from './enquiry.dto.js';

const SENDING_PROBLEMS = ['not-submitted', 'case-ended', 'enquiry-paused', 'enquiry-limit'];

/** The asker's side of local enquiries (docs/concepts/enquiries.md). */
@Controller('api/returns/:caseRef/enquiries')
export class EnquiryController {
  constructor(
    private readonly asking: AskingService,
    private readonly reading: EnquiryReadingService,
  ) {}

  /** Gives the partners that may be asked, the standard questions, and what else the partner will read. */
  @Read('form', { right: 'enquiry.ask', answer: EnquiryFormView, problems: ['standing-unknown'] })
  form(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Query() query: EnquiryLanguageQuery): Promise<EnquiryFormView> {
    return this.asking.form(caller, caseRef, query.language ?? 'en');
  }

  /** Asks a vetted partner at the destination. Without `consent`, a text that identifies a person is refused (`names-person`). */
  @Action('', { right: 'enquiry.ask', answer: EnquiryResultView, problems: [...SENDING_PROBLEMS, 'standing-unknown'] })
  ask(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: AskEnquiryDto): Promise<EnquiryResultView> {
    return this.asking.ask(caller, caseRef, dto);
  }

  /** Lists the case's enquiries, each with its whole exchange. Monitors get no written text. */
  @Read('', { right: 'enquiry.read', answer: EnquiriesView })
  async list(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Query() query: EnquiryLanguageQuery): Promise<EnquiriesView> {
    return { items: await this.reading.list(caller, caseRef, query.language ?? 'en') };
  }

  /** Replies to the partner, who then has at least three days to answer. */
  @Action(':enquiryId/replies', { right: 'enquiry.ask', answer: EnquiryResultView, problems: [...SENDING_PROBLEMS, 'request-over'] })
  reply(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('enquiryId') enquiryId: string,
    @Body() dto: EnquiryReplyDto,
  ): Promise<EnquiryResultView> {
    return this.asking.reply(caller, { caseRef, enquiryId }, dto.text);
  }

  /** Reminds the partner. One reminder is also sent automatically, the day before the due date. */
  @Action(':enquiryId/reminder', {
    right: 'enquiry.ask',
    status: 200,
    answer: EnquiryResultView,
    problems: ['not-submitted', 'case-ended', 'enquiry-paused', 'request-over'],
  })
  remind(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('enquiryId') enquiryId: string,
  ): Promise<EnquiryResultView> {
    return this.asking.remind(caller, { caseRef, enquiryId });
  }

  /** Ends an enquiry that is no longer needed, or whose consent was withdrawn. The partner loses access, and its answers stay. */
  @Action(':enquiryId/end', {
    right: 'enquiry.ask',
    status: 200,
    answer: EnquiryResultView,
    problems: ['not-submitted', 'case-ended', 'request-over'],
  })
  end(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @UuidParam('enquiryId') enquiryId: string): Promise<EnquiryResultView> {
    return this.asking.end(caller, { caseRef, enquiryId });
  }

  /** Downloads a file that the partner sent. */
  @Read(':enquiryId/files/:fileId', { right: 'enquiry.read-file' })
  @ApiDownload()
  async file(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('enquiryId') enquiryId: string,
    @UuidParam('fileId') fileId: string,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    return download(reply, await this.reading.file(caller, { caseRef, enquiryId }, fileId));
  }
}
